/** `#contract/identity`, with the exports that it had in release 148b933. */
export * from '#contract/portal/identity'
export { grantPost } from '#contract/portal/posts'
