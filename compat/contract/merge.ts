export * from '#contract/portal/merge'
