/** `#contract/reviews`, with the exports that it had in release 0.1.0. */
export * from '#contract/party-life/reviews'
export * from '#contract/legacy/reviews'
