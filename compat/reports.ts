export * from '#modules/public-services/reports'
