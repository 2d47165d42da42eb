export * from '#contract/directory/groups'
