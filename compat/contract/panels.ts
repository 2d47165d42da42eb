export * from '#contract/appraisal/panels'
