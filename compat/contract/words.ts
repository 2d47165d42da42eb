export * from '#contract/schemas'
