export * from '#contract/directory/maps'
