/** `#contract/passes`, with the exports that it had in release 0.1.0. */
export * from '#contract/party-life/passes'
export * from '#contract/legacy/passes'
