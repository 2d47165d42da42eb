export * from '#contract/party-life/participations'
