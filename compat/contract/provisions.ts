export * from '#contract/directory/provisions'
