/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookMap } from '#platform'
import { choicesHook } from './choiceProviders.ts'
import { caseStepsHook } from './workflow/stepHooks.ts'

/** @deprecated Use `StepHooks`. */
export type { StepHooks as Consequences } from './workflow/stepHooks.ts'
/** @deprecated Use `readCaseDetail`. */
export { readCaseDetail as readWhole } from './caseDetail.ts'
/** @deprecated Use `CaseDetail`. */
export type { CaseDetail as Whole } from './caseDetail.ts'
/** @deprecated Use `choicesHook` in `Module.hooks`. */
export const finders = legacyHookMap(choicesHook)
/** @deprecated Use `caseStepsHook` in `Module.hooks`. */
export const stepHooks = legacyHookMap(caseStepsHook)
/** @deprecated Use `caseStepsHook` in `Module.hooks`. */
export const consequences = legacyHookMap(caseStepsHook)
