export * from '#modules/public-services/services'
