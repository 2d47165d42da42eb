export * from '#modules/portal/sync'
