export * from '#contract/intranet/cadres'
