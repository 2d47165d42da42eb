export * from '#contract/appraisal/assessments'
