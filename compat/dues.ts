export * from '#modules/membership/dues'
