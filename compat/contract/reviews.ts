/** `#contract/reviews`, with the exports that it had in release 148b933. */
export * from '#contract/party-life/reviews'
export * from '#contract/legacy/reviews'
