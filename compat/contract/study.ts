export * from '#contract/party-life/study'
