export * from '#contract/party-life/hosts'
