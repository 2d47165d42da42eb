export * from '#contract/party-life/meetingLabels'
