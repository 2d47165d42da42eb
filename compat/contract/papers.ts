export * from '#contract/portal/papers'
