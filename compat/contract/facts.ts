export * from '#contract/appraisal/facts'
