export * from '#contract/public-services/queue'
