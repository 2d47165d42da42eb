export * from '#contract/party-life/hybrid'
