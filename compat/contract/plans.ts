export * from '#contract/party-life/plans'
