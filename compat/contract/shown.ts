export * from '#contract/core/publicCases'
