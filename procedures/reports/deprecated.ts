/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `isOnNegativeList`. */
export { isOnNegativeList as isBarred } from './routing.ts'
/** @deprecated Use `suggestHandlingUnit`. */
export { suggestHandlingUnit as route } from './routing.ts'
/** @deprecated Use `HandlingUnit`. */
export type { HandlingUnit as Unit } from './catalogue.ts'
/** @deprecated Use `handlingUnits`. */
export { handlingUnits as units } from './catalogue.ts'
/** @deprecated Use `defaultRoutingRules`. */
export { defaultRoutingRules as usualBook } from './routing.ts'
/** @deprecated Use `categoryGroups`. */
export { categoryGroups as groups } from './catalogue.ts'
/** @deprecated Use `fallbackCategoryCode`. */
export { fallbackCategoryCode as other } from './catalogue.ts'
/** @deprecated Use `personComplaintCode`. */
export { personComplaintCode as aboutPerson } from './catalogue.ts'
/** @deprecated Use `accusesOfficial`. */
export { accusesOfficial as accuses } from './textAnalysis.ts'
/** @deprecated Use `mentionsMisconduct`. */
export { mentionsMisconduct as blames } from './textAnalysis.ts'
/** @deprecated Use `redactForPublic`. */
export { redactForPublic as forPublic } from './textAnalysis.ts'
/** @deprecated Use `allegesCorruption`. */
export { allegesCorruption as isAboutPerson } from './textAnalysis.ts'
/** @deprecated Use `suggestCategory`. */
export { suggestCategory as propose } from './textAnalysis.ts'
/** @deprecated Use `redactPersonalNumbers`. */
export { redactPersonalNumbers as withoutNumbers } from './textAnalysis.ts'
/** @deprecated Use `ReportRoutingRules`. */
export type { ReportRoutingRules as Book } from './routing.ts'
/** @deprecated Use `ReportRoute`. */
export type { ReportRoute as Route } from './routing.ts'
/** @deprecated Use `CategorySettings`. */
export type { CategorySettings as Term } from './routing.ts'
/** @deprecated Use `getCategorySettings`. */
export { getCategorySettings as termOf } from './routing.ts'
