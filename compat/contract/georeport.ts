export * from '#contract/public-services/georeport'
