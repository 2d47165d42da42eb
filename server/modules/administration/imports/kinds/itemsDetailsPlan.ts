/** Plans the items of the detailed workbook. An empty cell, column or sheet keeps the stored value, and 无 removes it. */
import { matters } from '#contract/directory/agencies'
import type { Words } from '#contract/vocabulary'
import { nextVersion, validateItems } from '#modules/public-services/services'
import type { Context } from '#platform'
import {
  formatWorkbookError,
  getItemSheetColumns,
  type Item,
  type ItemRow,
  itemSectionNames,
  itemSections,
  itemSectionToRows,
  toItemSummary,
  type WorkbookError,
} from '#procedures/services'
import { dayOf, isPoorerValue } from '#rules'
import type { RowResult } from '../definition.ts'
import { isBlank, rowWarning } from '../spreadsheet/cells.ts'
import { detailsFieldOf, flatFieldKeys } from './itemsDetails.ts'
import type { DetailedItem } from './itemsDetailsFormat.ts'
import { displayItem } from './itemsFormat.ts'

export interface RowPlan {
  result: RowResult<never>
  /** The version to write. */
  item?: Item
}

/** Removing one of these elements removes the others of its group. */
const groupLeaders: Readonly<Record<string, string>> = { fee: 'fee.fen', result: 'result.name' }

/** Fills the empty cells of an entry from the stored one, and adds their headings to `kept`. */
function completeEntry(row: ItemRow, stored: ItemRow['cells'], kept: Set<Words>): ItemRow {
  const cells = { ...row.cells }
  const isRemoved = (key = '') => /^(无|没有)$/.test(row.cells[key] ?? '') && row.cells[key] !== stored[key]
  for (const { key, head } of itemSections[row.part].elements) {
    if (isRemoved(key) || isRemoved(groupLeaders[key.split('.')[0] ?? ''])) {
      cells[key] = cells[`${key}.en`] = ''
      continue
    }
    // An exported text may be shortened on purpose, so only a placeholder counts as poorer.
    const text = cells[key] ?? ''
    if ((isBlank(text) || isPoorerValue(text, stored[key] ?? '', 'name')) && cells[key] !== stored[key]) {
      cells[key] = stored[key] ?? ''
      if (key in stored) kept.add(head)
    }
    if (cells[key] === stored[key]) cells[`${key}.en`] ??= stored[`${key}.en`] ?? ''
  }
  // Without a version, the name shows that the code is not a new item's.
  if (row.part === 'item' && row.cells.name === stored.name) cells.version ??= stored.version ?? ''
  return { ...row, cells: Object.fromEntries(Object.entries(cells).filter(([, text]) => text !== '')) }
}

function completeItem({ rows, emptied }: DetailedItem, latest: Item | undefined): { rows: ItemRow[]; kept: Words[] } {
  const kept = new Set<Words>()
  const completed = itemSectionNames.flatMap((part) => {
    const given = rows.filter((row) => row.part === part)
    const stored = latest === undefined || emptied.includes(part) ? [] : itemSectionToRows(latest, part)
    if (given.length === 0 && stored.length > 0) {
      kept.add(itemSections[part].name)
      return stored
    }
    const id = part === 'item' ? 'code' : itemSections[part].elements[0].key
    return given.map((row) => completeEntry(row, stored.find(({ cells }) => cells[id] === row.cells[id])?.cells ?? {}, kept))
  })
  return { rows: completed, kept: [...kept] }
}

function fieldOf({ part, column }: WorkbookError): string {
  const element = part === 'item' ? getItemSheetColumns(part).find(({ head }) => head === column) : undefined
  return flatFieldKeys[element?.key ?? ''] ?? detailsFieldOf(part).key
}

const keptWarning = (kept: readonly Words[]) =>
  rowWarning(
    null,
    `${kept.map(({ zh }) => zh).join('、')}未填写，保留原值。如需删除，请填写“无”。`,
    `Empty, so the stored value stays: ${kept.map(({ en }) => en).join(', ')}. Enter 无 to remove it.`,
  )

/** Validates the items and lists their changes. @param catalogue the latest versions, with the examples */
export async function planDetailedItems(
  ctx: Context,
  catalogue: ReadonlyMap<string, Item>,
  items: readonly DetailedItem[],
): Promise<RowPlan[]> {
  const today = dayOf(ctx.now)
  const completed = items.map((item) => completeItem(item, catalogue.get(item.code)))
  const validated = await validateItems(
    ctx,
    completed.map(({ rows }) => rows),
    today,
  )
  return validated.map(({ code, faults, difference, next }, index): RowPlan => {
    const latest = catalogue.get(code)
    const { kept = [] } = completed[index] ?? {}
    const problems = [
      ...faults.map((fault) => ({
        severity: 'error' as const,
        field: fieldOf(fault),
        message: fault.line === 0 ? fault.says : formatWorkbookError(fault),
      })),
      ...(kept.length === 0 ? [] : [keptWarning(kept)]),
      ...(latest === undefined ? [] : difference.map(({ zh, en }) => rowWarning(null, zh, en))),
    ]
    const shown = next ?? latest
    if (faults.length > 0 || shown === undefined) return { result: { outcome: 'failed', problems } }
    const display = { ...displayItem(toItemSummary(shown)), department: matters.words[shown.matter].zh }
    if (next === undefined) return { result: { outcome: 'unchanged', problems, display } }
    return { item: nextVersion(next, latest, today), result: { outcome: latest ? 'changed' : 'added', problems, display } }
  })
}
