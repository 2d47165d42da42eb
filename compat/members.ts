export * from '#modules/directory/members'
