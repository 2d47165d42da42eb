export * from '#contract/core/counter'
