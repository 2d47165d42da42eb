export * from '#contract/core/procedures'
