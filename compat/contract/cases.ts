export * from '#contract/core/cases'
