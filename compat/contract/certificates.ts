export * from '#contract/core/certificates'
