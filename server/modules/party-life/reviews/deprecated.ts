/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `findOpenRating`. */
export { findOpenRating as ratingNow } from './closed.ts'
