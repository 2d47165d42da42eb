/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `searchLatestItems`. */
export { searchLatestItems as latestOf } from './find.ts'
