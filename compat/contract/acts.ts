export * from '#contract/portal/auditActions'
