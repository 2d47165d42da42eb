/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `formatDay`. */
export { formatDay as dayInWords } from './dates.ts'
/** @deprecated Use `SeededRandom`. */
export { SeededRandom as Dice } from './seededRandom.ts'
/** @deprecated Use `nationalDefault`. */
export { nationalDefault as everywhere } from './rule.ts'
/** @deprecated Use `formatPoints`. */
export { formatPoints as inPoints } from './appraisal/scoring.ts'
/** @deprecated Use `Violation`. */
export type { Violation as Misfit } from './party-life/violations.ts'
/** @deprecated Use `LocalizedText`. */
export type { LocalizedText as Sentence } from './rule.ts'
/** @deprecated Use `RuleContext`. */
export type { RuleContext as When } from './rule.ts'
