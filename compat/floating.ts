export * from '#modules/party-life/floating'
