export * from '#contract'
