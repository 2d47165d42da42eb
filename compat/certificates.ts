export * from '#modules/core/certificates'
