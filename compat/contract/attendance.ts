export * from '#contract/party-life/attendance'
