export * from '#contract/portal/sync'
