export * from '#contract/directory/particulars'
