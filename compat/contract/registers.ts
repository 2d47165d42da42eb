export * from '#contract/directory/registers'
