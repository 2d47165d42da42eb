export * from '#modules/portal/identity'
