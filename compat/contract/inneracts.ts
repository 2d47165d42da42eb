export * from '#contract/portal/intranetAuditActions'
