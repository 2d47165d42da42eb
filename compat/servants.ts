export * from '#modules/intranet/servants'
