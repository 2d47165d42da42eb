export * from '#modules/directory/provisions'
