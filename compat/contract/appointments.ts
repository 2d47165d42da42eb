export * from '#contract/intranet/appointments'
