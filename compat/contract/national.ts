export * from '#contract/membership/national'
