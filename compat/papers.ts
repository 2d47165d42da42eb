export * from '#modules/portal/papers'
