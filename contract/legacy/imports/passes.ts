/** `#contract/passes`, with the exports that it had in release 148b933. */
export * from '../../party-life/passes.ts'
export * from '../passes.ts'
