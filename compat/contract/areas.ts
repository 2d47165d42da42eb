export * from '#contract/directory/areas'
