export * from '#contract/public-services/dispatch'
