/** `#contract/meetings`, with the exports that it had in release 148b933. */
export * from '../../party-life/meetings.ts'
export { Sentence } from '../../schemas.ts'
