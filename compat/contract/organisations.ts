export * from '#contract/directory/organisations'
