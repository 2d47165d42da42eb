export * from '#contract/portal/files'
