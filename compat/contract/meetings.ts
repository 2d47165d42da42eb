/** `#contract/meetings`, with the exports that it had in release 0.1.0. */
export * from '#contract/party-life/meetings'
export { Sentence } from '#contract/schemas'
