export * from '#contract/public-services/talents'
