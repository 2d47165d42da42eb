export * from '#contract/membership/elections'
