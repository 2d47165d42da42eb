export * from '#contract/directory/agencies'
