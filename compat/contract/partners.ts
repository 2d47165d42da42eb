export * from '#contract/public-services/partners'
