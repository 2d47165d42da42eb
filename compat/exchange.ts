export * from '#modules/core/exchange'
