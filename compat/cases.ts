export * from '#modules/core/cases'
