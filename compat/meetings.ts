export * from '#modules/party-life/meetings'
