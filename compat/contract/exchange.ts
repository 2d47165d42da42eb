export * from '#contract/core/exchange'
