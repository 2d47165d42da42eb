/** `#contract/reviews`, with the exports that it had in release 148b933. */
export * from '../../party-life/reviews.ts'
export * from '../reviews.ts'
