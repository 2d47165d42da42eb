export * from '#modules/portal/overview'
