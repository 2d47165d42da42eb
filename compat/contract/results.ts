export * from '#contract/appraisal/results'
