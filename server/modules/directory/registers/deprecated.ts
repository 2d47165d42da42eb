/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `SelectableEntry`. */
export type { SelectableEntry as Offered } from './read.ts'
/** @deprecated Use `findSelectableEntry`. */
export { findSelectableEntry as findOffered } from './read.ts'
/** @deprecated Use `listSelectableEntries`. */
export { listSelectableEntries as listOffered } from './read.ts'
/** @deprecated Use `listMapEntries`. */
export { listMapEntries as listDrawn } from './spatialQueries.ts'
