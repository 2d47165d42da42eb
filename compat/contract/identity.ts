/** `#contract/identity`, with the exports that it had in release 0.1.0. */
export * from '#contract/portal/identity'
export { grantPost } from '#contract/portal/posts'
