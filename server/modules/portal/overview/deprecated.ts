/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `registerMeasures`. */
export { registerMeasures as countAll } from './records.ts'
