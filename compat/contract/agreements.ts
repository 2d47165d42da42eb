export * from '#contract/portal/agreements'
