export * from '#modules/directory/organisations'
