export * from '#modules/party-life/plans'
