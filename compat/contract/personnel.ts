export * from '#contract/intranet/personnel'
