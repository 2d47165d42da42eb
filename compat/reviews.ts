export * from '#modules/party-life/reviews'
