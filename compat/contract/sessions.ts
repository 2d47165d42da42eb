export * from '#contract/appraisal/sessions'
