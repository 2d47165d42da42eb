export * from '#modules/intranet/cadres'
