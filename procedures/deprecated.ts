/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `findViolation`. */
export { findViolation as amiss } from './engine/form.ts'
/** @deprecated Use `CompiledCondition`. */
export type { CompiledCondition as Carried } from './engine/compiledCondition.ts'
/** @deprecated Use `CaseHistory`. */
export type { CaseHistory as Life } from './engine/machine.ts'
/** @deprecated Use `findDueMachineStep`. */
export { findDueMachineStep as machineStep } from './engine/machine.ts'
/** @deprecated Use `validateStep`. */
export { validateStep as refusalOf } from './engine/machine.ts'
/** @deprecated Use `getCaseState`. */
export { getCaseState as stateOf } from './engine/machine.ts'
/** @deprecated Use `getAwaitedSides`. */
export { getAwaitedSides as waitsFor } from './engine/machine.ts'
/** @deprecated Use `calculateDueDate`. */
export { calculateDueDate as dueAfter } from './engine/clock.ts'
/** @deprecated Use `HistoryEntry`. */
export type { HistoryEntry as Entry } from './engine/machine.ts'
/** @deprecated Use `calculateCaseClocks`. */
export { calculateCaseClocks as clocksOf } from './engine/machine.ts'
/** @deprecated Use `TimeLimit`. */
export type { TimeLimit as Time } from './engine/clock.ts'
/** @deprecated Use `ClockPause`. */
export type { ClockPause as Stop } from './engine/clock.ts'
/** @deprecated Use `DueDate`. */
export type { DueDate as Due } from './engine/clock.ts'
/** @deprecated Use `resolveTimeLimit`. */
export { resolveTimeLimit as timeOf } from './engine/clock.ts'
/** @deprecated Use `getReminderDays`. */
export { getReminderDays as remindDaysOf } from './engine/clock.ts'
/** @deprecated Use `formatTimeLimit`. */
export { formatTimeLimit as timeInWords } from './engine/clock.ts'
/** @deprecated Use `citeTimeLimit`. */
export { citeTimeLimit as sourceOf } from './engine/clock.ts'
/** @deprecated Use `endsAtExactTime`. */
export { endsAtExactTime as isExact } from './engine/clock.ts'
/** @deprecated Use `evaluateExpression`. */
export { evaluateExpression as run } from './engine/compiledCondition.ts'
/** @deprecated Use `isConditionTrue`. */
export { isConditionTrue as holds } from './engine/compiledCondition.ts'
/** @deprecated Use `isDerivedField`. */
export { isDerivedField as isKnown } from './engine/form.ts'
/** @deprecated Use `getVisibleFields`. */
export { getVisibleFields as asked } from './engine/form.ts'
/** @deprecated Use `isLocalizedText`. */
export { isLocalizedText as isSentence } from './engine/form.ts'
/** @deprecated Use `getMemberAnswers`. */
export { getMemberAnswers as membersIn } from './engine/form.ts'
/** @deprecated Use `attachmentLimits`. */
export { attachmentLimits as mostOf } from './engine/form.ts'
/** @deprecated Use `getAttachedFiles`. */
export { getAttachedFiles as filesIn } from './engine/form.ts'
/** @deprecated Use `getChosenRecords`. */
export { getChosenRecords as chosenIn } from './engine/form.ts'
/** @deprecated Use `getCaseTitle`. */
export { getCaseTitle as calledIn } from './engine/form.ts'
/** @deprecated Use `mergeSubmissions`. */
export { mergeSubmissions as latestOf } from './engine/form.ts'
/** @deprecated Use `pickVisibleAnswers`. */
export { pickVisibleAnswers as given } from './engine/form.ts'
/** @deprecated Use `withDerivedAnswers`. */
export { withDerivedAnswers as filled } from './engine/form.ts'
/** @deprecated Use `validateAnswer`. */
export { validateAnswer as amissIn } from './engine/form.ts'
/** @deprecated Use `getMaxTextLength`. */
export { getMaxTextLength as longestOf } from './engine/form.ts'
/** @deprecated Use `roundSpot`. */
export { roundSpot as rounded } from './engine/geometry.ts'
/** @deprecated Use `parseGeoJsonBoundaries`. */
export { parseGeoJsonBoundaries as boundariesIn } from './engine/geojson.ts'
/** @deprecated Use `metresPerDegree`. */
export { metresPerDegree as degreeMetres } from './engine/geometry.ts'
/** @deprecated Use `extractSpots`. */
export { extractSpots as spotsIn } from './engine/geometry.ts'
/** @deprecated Use `formatCoordinates`. */
export { formatCoordinates as groundAsText } from './engine/geometry.ts'
/** @deprecated Use `parseCoordinates`. */
export { parseCoordinates as groundIn } from './engine/geometry.ts'
/** @deprecated Use `StepAttempt`. */
export type { StepAttempt as Act } from './engine/machine.ts'
/** @deprecated Use `getAwaitedSteps`. */
export { getAwaitedSteps as stepsAt } from './engine/machine.ts'
/** @deprecated Use `entriesInCurrentState`. */
export { entriesInCurrentState as sinceHere } from './engine/machine.ts'
/** @deprecated Use `isSideActive`. */
export { isSideActive as isThere } from './engine/machine.ts'
/** @deprecated Use `isScheduledState`. */
export { isScheduledState as isAgreed } from './engine/machine.ts'
/** @deprecated Use `PendingAction`. */
export type { PendingAction as Wait } from './engine/machine.ts'
/** @deprecated Use `getPendingActionLabel`. */
export { getPendingActionLabel as standsInWords } from './engine/machine.ts'
/** @deprecated Use `getPendingAction`. */
export { getPendingAction as waitOf } from './engine/machine.ts'
/** @deprecated Use `getEarliestDueDate`. */
export { getEarliestDueDate as dueHere } from './engine/machine.ts'
/** @deprecated Use `getEarliestDueTime`. */
export { getEarliestDueTime as momentHere } from './engine/machine.ts'
/** @deprecated Use `getMachineSide`. */
export { getMachineSide as machineSide } from './engine/machine.ts'
/** @deprecated Use `CaseClock`. */
export type { CaseClock as Clock } from './engine/machine.ts'
/** @deprecated Use `getPersonAnswers`. */
export { getPersonAnswers as peopleIn } from './engine/person.ts'
/** @deprecated Use `getChildAnswer`. */
export { getChildAnswer as childIn } from './engine/person.ts'
/** @deprecated Use `findCaseSubject`. */
export { findCaseSubject as subjectOf } from './engine/person.ts'
/** @deprecated Use `SearchKeys`. */
export type { SearchKeys as Findable } from './engine/search.ts'
/** @deprecated Use `buildSearchKeys`. */
export { buildSearchKeys as findable } from './engine/search.ts'
/** @deprecated Use `searchByKeys`. */
export { searchByKeys as findAmong } from './engine/search.ts'
/** @deprecated Use `parseSheetAnswers`. */
export { parseSheetAnswers as answersIn } from './engine/spreadsheet.ts'
/** @deprecated Use `answerToCell`. */
export { answerToCell as cellOf } from './engine/spreadsheet.ts'
/** @deprecated Use `getColumnHeader`. */
export { getColumnHeader as headOf } from './engine/spreadsheet.ts'
/** @deprecated Use `splitRowsIntoBatches`. */
export { splitRowsIntoBatches as inParts } from './engine/spreadsheet.ts'
/** @deprecated Use `versionHeader`. */
export { versionHeader as versionHead } from './engine/spreadsheet.ts'
/** @deprecated Use `unitHeader`. */
export { unitHeader as unitHead } from './engine/spreadsheet.ts'
/** @deprecated Use `untilHeader`. */
export { untilHeader as untilHead } from './engine/spreadsheet.ts'
/** @deprecated Use `cellToText`. */
export { cellToText as textIn } from './engine/spreadsheet.ts'
/** @deprecated Use `toHalfWidth`. */
export { toHalfWidth as narrow } from './engine/spreadsheet.ts'
/** @deprecated Use `parseDateText`. */
export { parseDateText as dayIn } from './engine/spreadsheet.ts'
/** @deprecated Use `normalizeHeader`. */
export { normalizeHeader as plainHead } from './engine/spreadsheet.ts'
