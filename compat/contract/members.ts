export * from '#contract/directory/members'
