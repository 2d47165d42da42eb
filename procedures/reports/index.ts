/**
 * Entry point for residents' reports (随手拍): categories, classification, routing and redaction. The functions are pure, so phones can run
 * them offline.
 */
export {
  personComplaintCode,
  categories,
  type Category,
  categoryOf,
  categoryGroups,
  fallbackCategoryCode,
  ownerships,
  timeUnits,
  type HandlingUnit,
  handlingUnits,
} from './catalogue.ts'
export {
  accusesOfficial,
  mentionsMisconduct,
  redactForPublic,
  allegesCorruption,
  isEmergency,
  mayBeAboutPerson,
  suggestCategory,
  redactPersonalNumbers,
} from './textAnalysis.ts'
export {
  type ReportRoutingRules,
  isOnNegativeList,
  type ReportRoute,
  suggestHandlingUnit,
  type CategorySettings,
  getCategorySettings,
  defaultRoutingRules,
} from './routing.ts'
export * from './deprecated.ts'
