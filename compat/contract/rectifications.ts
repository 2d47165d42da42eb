export * from '#contract/legacy/rectifications'
