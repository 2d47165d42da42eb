/** Chooses the column of units among several columns of places, such as 村 and 所属乡镇. */
import type { FormColumn, FormNotice } from '#contract/data/reporting'
import { compact } from '#modules/administration/imports'
import { levelOf } from './formLayout.ts'
import { notice } from './notes.ts'

/** A finer level has a higher number. It is -1 for a heading such as 单位, which fits any level. */
const depthOf = (heading: string) =>
  heading.includes('支部') ? 4 : ['prefecture', 'county', 'township', 'village'].indexOf(levelOf(heading) ?? '')

/** Checks that a heading to the right of the units' heading names what they belong to. */
export function isParentHeading(heading: string, unitHeading: string): boolean {
  if (!levelOf(heading)) return false
  const [text, unit] = [compact(heading), compact(unitHeading)]
  const [depth, unitDepth] = [depthOf(text), depthOf(unit)]
  if (unitDepth < 0) return !/^所[属在]/.test(unit) && (/^所[属在]/.test(text) || (depth >= 0 && depth < 3 && /党组织|名称/.test(unit)))
  return depth < 0 ? unitDepth >= 3 && /^所[属在]|委/.test(text) : depth < unitDepth
}

/** Lists the columns of places: those among the first four, and areas that directly follow them. */
export function listPlaceColumns(headings: readonly string[]): number[] {
  const places: number[] = []
  for (const [column, text] of headings.entries()) {
    const level = levelOf(text)
    if (level && text !== headings[column - 1] && (column < 4 || (level !== 'unit' && places.at(-1) === column - 1))) places.push(column)
  }
  return places
}

/** Returns the column of the finest level. */
export function findUnitColumn(headings: readonly string[]): number | undefined {
  let finest: number | undefined
  for (const column of listPlaceColumns(headings))
    if (finest === undefined || !isParentHeading(headings[column] ?? '', headings[finest] ?? '')) finest = column
  return finest
}

/** Warns of a saved form whose unit column is not its finest level. */
export function checkUnitColumn(columns: readonly FormColumn[]): FormNotice[] {
  const unit = columns.find(({ kind }) => kind === 'UNIT')
  const finest = columns[findUnitColumn(columns.map(({ heading }) => heading)) ?? -1]
  if (!unit || !finest || finest.kind === 'METRIC' || finest === unit || !isParentHeading(unit.heading, finest.heading)) return []
  return [
    notice(
      `各行填写的是“${unit.heading}”的数字，不是“${finest.heading}”的数字。如需按“${finest.heading}”填写，请重新上传表样。`,
      `Each row has the figures of “${unit.heading}”, not of “${finest.heading}”. To fill it by “${finest.heading}”, upload the form again.`,
    ),
  ]
}
