export * from '#contract/public-services/pastCases'
