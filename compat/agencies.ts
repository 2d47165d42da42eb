export * from '#modules/directory/agencies'
