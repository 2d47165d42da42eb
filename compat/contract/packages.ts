export * from '#contract/portal/packages'
