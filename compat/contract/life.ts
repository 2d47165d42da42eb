export * from '#contract/party-life/anniversaries'
