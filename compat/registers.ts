export * from '#modules/directory/registers'
