/** The names that these exports had in earlier releases, for code outside this repository. */

/** @deprecated Import it from `#contract/roles`. */
export { rolesWith } from '#contract/roles'
