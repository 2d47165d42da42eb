export * from '#modules/directory/persons'
