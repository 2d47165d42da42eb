export * from '#modules/party-life/study'
