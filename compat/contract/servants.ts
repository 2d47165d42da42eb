export * from '#contract/intranet/servants'
