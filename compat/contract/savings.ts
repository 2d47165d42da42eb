export * from '#contract/public-services/savings'
