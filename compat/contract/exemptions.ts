export * from '#contract/party-life/exemptions'
