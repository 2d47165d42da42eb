export * from '#contract/membership/statistics'
