export * from '#contract/public-services/services'
