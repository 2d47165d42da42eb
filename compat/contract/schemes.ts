export * from '#contract/appraisal/schemes'
