export * from '#contract/intranet/dossier'
