export * from '#contract/core/caseDocuments'
