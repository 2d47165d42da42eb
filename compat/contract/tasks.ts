export * from '#contract/portal/tasks'
