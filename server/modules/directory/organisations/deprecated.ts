/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `ancestorsOf`. */
export { ancestorsOf as trailOf } from './nodes.ts'
/** @deprecated Use `listAlternateApprovers`. */
export { listAlternateApprovers as whoElse } from './alternateApprovers.ts'
