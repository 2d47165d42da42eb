export * from '#contract/appraisal/appraisals'
