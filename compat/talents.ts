export * from '#modules/public-services/talents'
