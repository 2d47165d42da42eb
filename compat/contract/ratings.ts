export * from '#contract/public-services/ratings'
