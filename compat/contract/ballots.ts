export * from '#contract/party-life/ballots'
