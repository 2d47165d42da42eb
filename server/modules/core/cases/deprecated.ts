/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `StepHooks`. */
export type { StepHooks as Consequences } from './workflow/stepHooks.ts'
/** @deprecated Use `stepHooks`. */
export { stepHooks as consequences } from './workflow/stepHooks.ts'
/** @deprecated Use `readCaseDetail`. */
export { readCaseDetail as readWhole } from './caseDetail.ts'
/** @deprecated Use `CaseDetail`. */
export type { CaseDetail as Whole } from './caseDetail.ts'
