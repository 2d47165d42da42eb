/** `#contract/passes`, with the exports that it had in release 148b933. */
export * from '#contract/party-life/passes'
export * from '#contract/legacy/passes'
