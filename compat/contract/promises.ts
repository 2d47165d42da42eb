export * from '#contract/legacy/promises'
