export * from '#modules/party-life/duties'
