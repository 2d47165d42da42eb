export * from '#contract/membership/transfers'
