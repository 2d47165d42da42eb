export * from '#contract/portal/posts'
