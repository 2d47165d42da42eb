export * from '#contract/public-services/stations'
