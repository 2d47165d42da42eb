export * from '#contract/membership/admission'
