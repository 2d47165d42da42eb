/**
 * Entry point for the types, labels and functions of service items. The phone app can import it. The items themselves are in
 * `#procedures/definitions`.
 */
export { categories } from './catalogue/categories.ts'
export { deliveries, holderOf, type Item, itemLevels, itemStatuses, itemTypes, type Paper, procedureCodeOf, specialLinks } from './item.ts'
export { daysOf, type Life, papersOf, type Part } from './life.ts'
export { faultAt, pastCodeOf, pastColumns, type PastFault, pastIn, type PastRow, plainFormer, repeatedIn } from './pastCase.ts'
export { cited } from './application.ts'
export { additionOf, differenceOf } from './itemDifference.ts'
export { codeElement, entriesOf, factsOf, inOneLine, limitInWords, nameOf, partNames, parts, saidOf } from './itemElements.ts'
export {
  byItem,
  columnsOf,
  type Fault,
  faultInWords,
  itemIn,
  type ItemRow,
  itemsInParts,
  placeOf,
  rowsIn,
  rowsOf,
  rowsOfPart,
  whatMayStand,
} from './itemSheet.ts'
export { applyChanges, type ItemChanges, summaryOf } from './itemSummary.ts'
export { mendingSteps } from './mending.ts'
