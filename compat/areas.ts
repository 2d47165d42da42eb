export * from '#modules/directory/areas'
