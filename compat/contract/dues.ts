export * from '#contract/membership/dues'
