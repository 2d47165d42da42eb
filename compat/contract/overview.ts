export * from '#contract/portal/overview'
