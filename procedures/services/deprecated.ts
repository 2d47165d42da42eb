/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `RequiredDocument`. */
export type { RequiredDocument as Paper } from './item.ts'
/** @deprecated Use `formatLegalBasis`. */
export { formatLegalBasis as cited } from './application.ts'
/** @deprecated Use `LifeEvent`. */
export type { LifeEvent as Life } from './lifeEvent.ts'
/** @deprecated Use `pastProcedureCodeOf`. */
export { pastProcedureCodeOf as pastCodeOf } from './pastCase.ts'
/** @deprecated Use `getDocumentHolderName`. */
export { getDocumentHolderName as holderOf } from './item.ts'
/** @deprecated Use `calculateLifeEventDays`. */
export { calculateLifeEventDays as daysOf } from './lifeEvent.ts'
/** @deprecated Use `mergeRequiredDocuments`. */
export { mergeRequiredDocuments as papersOf } from './lifeEvent.ts'
/** @deprecated Use `LifeEventPart`. */
export type { LifeEventPart as Part } from './lifeEvent.ts'
/** @deprecated Use `pastCaseError`. */
export { pastCaseError as faultAt } from './pastCase.ts'
/** @deprecated Use `pastCaseColumns`. */
export { pastCaseColumns as pastColumns } from './pastCase.ts'
/** @deprecated Use `PastCaseError`. */
export type { PastCaseError as PastFault } from './pastCase.ts'
/** @deprecated Use `parsePastCaseRow`. */
export { parsePastCaseRow as pastIn } from './pastCase.ts'
/** @deprecated Use `PastCaseRow`. */
export type { PastCaseRow as PastRow } from './pastCase.ts'
/** @deprecated Use `normalizeFormerNumber`. */
export { normalizeFormerNumber as plainFormer } from './pastCase.ts'
/** @deprecated Use `findDuplicateFormerNumbers`. */
export { findDuplicateFormerNumbers as repeatedIn } from './pastCase.ts'
/** @deprecated Use `describeNewItem`. */
export { describeNewItem as additionOf } from './itemDifference.ts'
/** @deprecated Use `describeItemChanges`. */
export { describeItemChanges as differenceOf } from './itemDifference.ts'
/** @deprecated Use `getSectionEntries`. */
export { getSectionEntries as entriesOf } from './itemElements.ts'
/** @deprecated Use `describeItemEntry`. */
export { describeItemEntry as factsOf } from './itemElements.ts'
/** @deprecated Use `toSingleLine`. */
export { toSingleLine as inOneLine } from './itemElements.ts'
/** @deprecated Use `formatItemLimit`. */
export { formatItemLimit as limitInWords } from './itemElements.ts'
/** @deprecated Use `getItemEntryName`. */
export { getItemEntryName as nameOf } from './itemElements.ts'
/** @deprecated Use `itemSectionNames`. */
export { itemSectionNames as partNames } from './itemElements.ts'
/** @deprecated Use `itemSections`. */
export { itemSections as parts } from './itemElements.ts'
/** @deprecated Use `formatItemElement`. */
export { formatItemElement as saidOf } from './itemElements.ts'
/** @deprecated Use `groupRowsByItem`. */
export { groupRowsByItem as byItem } from './itemWorkbook.ts'
/** @deprecated Use `getItemSheetColumns`. */
export { getItemSheetColumns as columnsOf } from './itemWorkbook.ts'
/** @deprecated Use `WorkbookError`. */
export type { WorkbookError as Fault } from './itemWorkbook.ts'
/** @deprecated Use `formatWorkbookError`. */
export { formatWorkbookError as faultInWords } from './itemWorkbook.ts'
/** @deprecated Use `parseItemRows`. */
export { parseItemRows as itemIn } from './itemWorkbook.ts'
/** @deprecated Use `splitItemsIntoBatches`. */
export { splitItemsIntoBatches as itemsInParts } from './itemWorkbook.ts'
/** @deprecated Use `locateItemField`. */
export { locateItemField as placeOf } from './itemWorkbook.ts'
/** @deprecated Use `parseItemSheets`. */
export { parseItemSheets as rowsIn } from './itemWorkbook.ts'
/** @deprecated Use `itemToRows`. */
export { itemToRows as rowsOf } from './itemWorkbook.ts'
/** @deprecated Use `itemSectionToRows`. */
export { itemSectionToRows as rowsOfPart } from './itemWorkbook.ts'
/** @deprecated Use `describeAllowedValues`. */
export { describeAllowedValues as whatMayStand } from './itemWorkbook.ts'
/** @deprecated Use `toItemSummary`. */
export { toItemSummary as summaryOf } from './itemSummary.ts'
/** @deprecated Use `typoCorrectionSteps`. */
export { typoCorrectionSteps as mendingSteps } from './typoCorrection.ts'
