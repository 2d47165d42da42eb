/** Entry point of the workflow engine, for the server and all front ends. It works on compiled definitions. */
export { type CompiledCondition, isConditionTrue, evaluateExpression } from './engine/compiledCondition.ts'
export {
  type DueDate,
  calculateDueDate,
  calculateDueTime,
  endsAtExactTime,
  nextWorkingDay,
  getReminderDays,
  citeTimeLimit,
  type ClockPause,
  type TimeLimit,
  formatTimeLimit,
  resolveTimeLimit,
} from './engine/clock.ts'
export {
  ageOn,
  findViolation,
  validateAnswer,
  type Answers,
  getVisibleFields,
  getCaseTitle,
  withDerivedAnswers,
  pickVisibleAnswers,
  isEmpty,
  mergeSubmissions,
  isDerivedField,
  getChosenRecords,
  getAttachedFiles,
  isChosen,
  getMaxTextLength,
  attachmentLimits,
  maxTableRows,
  isMember,
  isLocalizedText,
  getMemberAnswers,
} from './engine/form.ts'
export { getChildAnswer, isPerson, getPersonAnswers, findCaseSubject } from './engine/person.ts'
export {
  type StepAttempt,
  after,
  type CaseClock,
  calculateCaseClocks,
  getEarliestDueDate,
  isScheduledState,
  isSideActive,
  getEarliestDueTime,
  type HistoryEntry,
  type CaseHistory,
  getMachineSide,
  findDueMachineStep,
  validateStep,
  entriesInCurrentState,
  getPendingActionLabel,
  getCaseState,
  getAwaitedSteps,
  type PendingAction,
  getPendingAction,
  getAwaitedSides,
  listJointStepActors,
} from './engine/machine.ts'
export {
  type Attached,
  belongsTo,
  type Chosen,
  type Field,
  fieldTypes,
  type Form,
  type Found,
  isHandled,
  isOffice,
  isOfOrganisation,
  kindOf,
  list,
  type Member,
  partsOf,
  permissionOf,
  type Person,
  type Procedure,
  type Side,
  type State,
  type Step,
  waysOf,
  correctionStep,
} from './engine/procedure.ts'
export { findVoidingRemedy, isEffective, parseVoidedName, toVoidedName, voidingStep } from './engine/voiding.ts'
export { type SearchKeys, buildSearchKeys, searchByKeys, serviceShortNames } from './engine/search.ts'
export { convertCoordinates, toCgcs2000 } from './engine/coordinateSystems.ts'
export { parseGeoJsonBoundaries } from './engine/geojson.ts'
export {
  metresPerDegree,
  formatCoordinates,
  parseCoordinates,
  isOutline,
  isSpot,
  metresBetween,
  type Outline,
  roundSpot,
  type Spot,
  extractSpots,
} from './engine/geometry.ts'
export { nameField, type Register } from './engine/register.ts'
export {
  parseCellAnswer,
  parseSheetAnswers,
  type Cell,
  answerToCell,
  getColumnHeader,
  splitRowsIntoBatches,
  toHalfWidth,
  noEndDatePattern,
  normalizeHeader,
  type SheetRow,
  cellToText,
  unitHeader,
  untilHeader,
  versionHeader,
} from './engine/spreadsheet.ts'
/** @public */
export { parseDateText } from './engine/spreadsheet.ts'
export * from './deprecated.ts'
export { languages } from './engine/languages.ts'
export { findWaiverStep } from './engine/waiver.ts'
export {
  compileDesign,
  conditionTestsOf,
  designLimits,
  type DesignColumn,
  type DesignField,
  type FormDesign,
  prefillSourcesOf,
} from './forms/design.ts'
export { checkDesign, type DesignFault } from './forms/checkDesign.ts'
export { listRewordings, type Rewording, wordingOf } from './forms/rewording.ts'
export { listFormTemplates } from './forms/templates.ts'
