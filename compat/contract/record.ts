export * from '#contract/party-life/record'
