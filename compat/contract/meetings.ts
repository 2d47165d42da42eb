/** `#contract/meetings`, with the exports that it had in release 148b933. */
export * from '#contract/party-life/meetings'
export { Sentence } from '#contract/schemas'
