/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `sumDutiesForYear`. */
export { sumDutiesForYear as sumYear } from './read.ts'
/** @deprecated Use `YearlyDutyTotal`. */
export type { YearlyDutyTotal as YearBelow } from './read.ts'
