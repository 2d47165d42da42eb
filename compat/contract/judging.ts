export * from '#contract/intranet/judging'
