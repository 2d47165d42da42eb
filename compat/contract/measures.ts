export * from '#contract/portal/measures'
