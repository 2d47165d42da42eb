export * from '#contract/portal/audit'
