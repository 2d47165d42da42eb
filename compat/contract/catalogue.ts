export * from '#contract/public-services/catalogue'
