export * from '#contract/party-life/talks'
