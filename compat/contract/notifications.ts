export * from '#contract/portal/notifications'
