/** Plans a flat list of service items. A row changes the item that it matches, and otherwise adds one. */
import { hash } from 'node:crypto'
import { findTopArea, listAgencyRecords } from '#modules/directory/agencies'
import { matters } from '#contract/directory/agencies'
import { areaLevels } from '#contract/directory/areas'
import type { RowProblem } from '#contract/administration/imports'
import { type Context, sql } from '#platform'
import { type Item, toItemSummary } from '#procedures/services'
import { dayOf } from '#rules'
import { itemPlanner } from '#modules/public-services/services'
import { compact, poorerValueWarning, rowError, rowWarning } from '../spreadsheet/cells.ts'
import type { RowPlan } from './itemsDetailsPlan.ts'
import { displayItem, type ItemListRow, itemsFormat } from './itemsFormat.ts'
import { keepRicherValues } from './itemsPoorerValues.ts'

/**
 * Returns the item code for each row. A row matches the item with the same name and level. Otherwise it matches the only item with its
 * name or 事项编码, unless another row has that value too. An unmatched row gets a new code.
 */
function matchCodes(catalogue: ReadonlyMap<string, Item>, rows: readonly ItemListRow[]): string[] {
  const byName = Map.groupBy(catalogue.values(), ({ name }) => compact(name.zh))
  const byBasicCode = Map.groupBy(catalogue.values(), ({ basicCode }) => basicCode)
  const rowsByName = Map.groupBy(rows, ({ name }) => compact(name))
  const rowsByBasicCode = Map.groupBy(rows, ({ basicCode }) => basicCode)
  const only = (items: Item[] = [], claimants: unknown[] = []) => (items.length === 1 && claimants.length === 1 ? items[0] : undefined)
  return rows.map((row) => {
    const name = compact(row.name)
    const sameCode = row.basicCode === undefined ? undefined : only(byBasicCode.get(row.basicCode), rowsByBasicCode.get(row.basicCode))
    const found =
      byName.get(name)?.find(({ level }) => level === (row.level ?? 'COUNTY')) ??
      only(byName.get(name), rowsByName.get(name)) ??
      (sameCode && !rowsByName.has(compact(sameCode.name.zh)) ? sameCode : undefined)
    return found?.code ?? `local-${hash('sha256', `${name} ${row.level ?? 'COUNTY'}`).slice(0, 12)}`
  })
}

/** Maps a field of `Item` to its column key, where the two differ. */
const columns: Readonly<Record<string, string>> = { matter: 'department' }

const entriesOf = ({ papers, conditions, basis }: Item) => [
  ...papers.map(({ name }) => name.zh),
  ...conditions.map(({ says }) => says.zh),
  ...basis,
]

/** Drops the main item from a row's name if the catalogue has the sub-item under its own name, so that it is not added twice. */
function withStoredNames(catalogue: ReadonlyMap<string, Item>, rows: readonly ItemListRow[]): ItemListRow[] {
  const names = new Set(Array.from(catalogue.values(), ({ name }) => compact(name.zh)))
  const bySubName = Map.groupBy(rows, ({ subName }) => subName)
  return rows.map((row) => {
    const { name, subName = '' } = row
    return !names.has(compact(name)) && names.has(compact(subName)) && bySubName.get(subName)?.length === 1
      ? { ...row, name: subName }
      : row
  })
}

function listWarnings(row: ItemListRow, item: Item, latest: Item | undefined, topLevel: Item['level']): RowProblem[] {
  const held = item.papers.filter(({ heldBy, name }) => heldBy !== undefined && row.papers?.includes(name.zh)).map(({ name }) => name.zh)
  const removed = latest === undefined ? [] : entriesOf(latest).filter((entry) => !entriesOf(item).includes(entry))
  const warnings = [
    latest !== undefined &&
      latest.name.zh !== item.name.zh &&
      rowWarning('name', `“${latest.name.zh}”将更名为“${item.name.zh}”。`, `“${latest.name.zh}” is renamed to “${item.name.zh}”.`),
    latest === undefined &&
      row.basis === undefined &&
      rowWarning('basis', `未填写依据，暂记为“${item.basis[0]}”。`, `No legal basis is given; “${item.basis[0]}” stands in.`),
    row.matter === undefined &&
      row.department !== '' &&
      areaLevels.indexOf(item.level) < areaLevels.indexOf('TOWNSHIP') &&
      rowWarning(
        'department',
        `“${row.department}”没有对应的承办领域，将由承办“${matters.words[item.matter].zh}”的机构办理。`,
        `“${row.department}” has no matter; the office for “${matters.words[item.matter].en}” handles the item.`,
      ),
    areaLevels.indexOf(item.level) < areaLevels.indexOf(topLevel) &&
      rowWarning(
        'level',
        '该层级高于本平台的服务范围，群众只能查看指南，不能申请。',
        'This level is above the served area: the guide is shown, but applications are refused.',
      ),
    held.length > 0 &&
      rowWarning(
        'papers',
        `${held.join('、')}已由部门掌握，群众免交。`,
        `Departments hold ${held.join(', ')}, so applicants need not bring it.`,
      ),
    removed.length > 0 &&
      rowWarning(
        null,
        `将删除：${removed.join('；')}。如需保留，请补填或将该单元格留空。`,
        `This removes: ${removed.join('; ')}. To keep them, add them or leave the cell empty.`,
      ),
  ]
  return warnings.filter((warning) => warning !== false)
}

/**
 * Matches the rows with items and validates the changes.
 * @param latestItems the latest versions by code; examples never match
 * @param takenCodes the items that other rows of the file describe
 */
export async function planListRows(
  ctx: Context,
  latestItems: ReadonlyMap<string, Item>,
  rows: readonly ItemListRow[],
  takenCodes: readonly string[],
): Promise<RowPlan[]> {
  const today = dayOf(ctx.now)
  const catalogue = new Map([...latestItems].filter(([, { example }]) => example !== true))
  const plan = itemPlanner(catalogue, today)
  const topLevel = (await findTopArea(ctx))?.level ?? 'PROVINCE'
  const departments = await listAgencyRecords(
    ctx,
    sql`g.closed_on is null and g.name = any(${rows.map(({ department }) => department)}::text[])`,
  )
  const mattersByName = new Map(departments.map(({ name, matters: own }) => [name, own[0]]))
  const namedRows = withStoredNames(catalogue, rows)
  const codes = matchCodes(catalogue, namedRows)
  const seen = new Set(takenCodes)
  return namedRows.map((given, index) => {
    const code = codes[index] ?? ''
    if (seen.has(code)) {
      const problem = rowError(
        'name',
        '事项与前面的行重复，请合并或填写不同的行使层级。',
        'This item is already in an earlier row. Merge them or enter different levels.',
      )
      return { result: { outcome: 'failed', problems: [problem] } }
    }
    seen.add(code)
    const latest = catalogue.get(code)
    if (given.lacksFeeAmount === true && !(latest && toItemSummary(latest).feeFen)) {
      const problem = rowError(
        'fee',
        '该事项收费，但未填写金额。请填写收费标准，如“20元”。',
        'The item charges a fee, but no amount is given. Enter one, such as 20元.',
      )
      return { result: { outcome: 'failed', problems: [problem] } }
    }
    const named = given.matter ?? mattersByName.get(given.department)
    // A service centre or station handles all matters, so naming it says nothing about the item's matter.
    const { row, poorer } = keepRicherValues({ ...given, matter: named === 'ANY' && latest !== undefined ? latest.matter : named }, latest)
    const problems = poorer.map(poorerValueWarning)
    const { item, isChanged, faults } = plan(code, { ...row, status: 'IN_USE' })
    const display = { ...displayItem(toItemSummary(item)), department: row.department || matters.words[item.matter].zh }
    if (!isChanged) return { result: { outcome: 'unchanged', problems, display } }
    const errors = faults.map(({ field, says }) => {
      const column = itemsFormat.fields.find(({ key }) => key === (columns[field] ?? field))
      return rowError(column?.key ?? null, says.zh, says.en)
    })
    if (errors.length > 0) return { result: { outcome: 'failed', problems: errors, display } }
    return {
      item,
      result: { outcome: latest ? 'changed' : 'added', problems: [...problems, ...listWarnings(row, item, latest, topLevel)], display },
    }
  })
}
