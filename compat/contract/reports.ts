export * from '#contract/public-services/reports'
