/** `#contract/identity`, with the exports that it had in release 148b933. */
export * from '../../portal/identity.ts'
export { grantPost } from '../../portal/posts.ts'
