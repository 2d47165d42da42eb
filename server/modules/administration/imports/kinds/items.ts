/** The kind `items`: a flat list of service items. A row changes the item that it matches, and otherwise adds one. */
import { hash } from 'node:crypto'
import { findTopArea, listAgencyRecords } from '#modules/directory/agencies'
import { matters } from '#contract/directory/agencies'
import { areaLevels } from '#contract/directory/areas'
import type { RowProblem } from '#contract/administration/imports'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { type Context, sql } from '#platform'
import { type Item, toItemSummary, describeItemChanges } from '#procedures/services'
import { formatDayWithYear, dayOf } from '#rules'
import { findItemVersion, itemPlanner, listLatestItems, lockCatalogue, nextVersion, writeItems } from '#modules/public-services/services'
import type { ImportDefinition, RowResult } from '../definition.ts'
import { compact, rowError, rowWarning } from '../spreadsheet/cells.ts'
import { displayItem, type ItemListRow, itemsFormat } from './itemsFormat.ts'

/** The version that a row wrote. */
type Undo = Pick<Item, 'code' | 'version'>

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

function listWarnings(row: ItemListRow, item: Item, latest: Item | undefined, topLevel: Item['level'], today: string): RowProblem[] {
  const held = item.papers.filter(({ heldBy, name }) => heldBy !== undefined && row.papers?.includes(name.zh)).map(({ name }) => name.zh)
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
    item.from > today &&
      rowWarning(null, `该事项的修改自${formatDayWithYear(item.from).zh}起生效。`, `This change takes effect on ${item.from}.`),
  ]
  return warnings.filter((warning) => warning !== false)
}

async function planRows(ctx: Context, rows: readonly ItemListRow[]): Promise<{ result: RowResult<never>; item?: Item }[]> {
  const today = dayOf(ctx.now)
  const catalogue = await listLatestItems(ctx)
  const plan = itemPlanner(catalogue, today)
  const topLevel = (await findTopArea(ctx))?.level ?? 'PROVINCE'
  const departments = await listAgencyRecords(
    ctx,
    sql`g.closed_on is null and g.name = any(${rows.map(({ department }) => department)}::text[])`,
  )
  const mattersByName = new Map(departments.map(({ name, matters: own }) => [name, own[0]]))
  const codes = matchCodes(catalogue, rows)
  const seen = new Set<string>()
  return rows.map((given, index) => {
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
    const named = given.matter ?? mattersByName.get(given.department)
    // A service centre or station handles all matters, so naming it says nothing about the item's matter.
    const row = { ...given, matter: named === 'ANY' && latest !== undefined ? latest.matter : named }
    const { item, isChanged, faults } = plan(code, { ...row, status: 'IN_USE' })
    const display = { ...displayItem(toItemSummary(item)), department: row.department || matters.words[item.matter].zh }
    if (!isChanged) return { result: { outcome: 'unchanged', problems: [], display } }
    const errors = faults.map(({ field, says }) => {
      const column = itemsFormat.fields.find(({ key }) => key === (columns[field] ?? field))
      return rowError(column?.key ?? null, says.zh, says.en)
    })
    if (errors.length > 0) return { result: { outcome: 'failed', problems: errors, display } }
    return { item, result: { outcome: latest ? 'changed' : 'added', problems: listWarnings(row, item, latest, topLevel, today), display } }
  })
}

export const itemsImport: ImportDefinition<ItemListRow, Undo> = {
  format: () => itemsFormat,
  batchSize: Infinity,
  maxRows: 5000,
  authorize: (_ctx, { node }) => assertTopOrganisation(node),
  preview: async (ctx, _run, rows) => (await planRows(ctx, rows)).map(({ result }) => result),
  async apply(ctx, { services, node, fileName }, rows) {
    await lockCatalogue(ctx)
    const plans = await planRows(ctx, rows)
    await writeItems(
      ctx,
      services,
      node,
      plans.flatMap(({ item }) => item ?? []),
      `导入 ${fileName}`,
    )
    return plans.map(({ result, item }) => ({ ...result, ...(item && { undo: { code: item.code, version: item.version } }) }))
  },
  /** Adds a version that restores the item, or cancels it if it was new. Versions are never deleted, because cases may use them. */
  async undo(ctx, { services, node, fileName }, rows) {
    await lockCatalogue(ctx)
    const catalogue = await listLatestItems(ctx)
    const restored = new Map<string, Item>()
    for (const { code, version } of rows) {
      const latest = catalogue.get(code)
      // Undoing a later import adds a version with this content.
      const imported = latest?.version === version ? latest : await findItemVersion(ctx, code, version)
      if (latest === undefined || imported === undefined || describeItemChanges(latest, imported).length > 0) continue
      const content: Item = (await findItemVersion(ctx, code, version - 1)) ?? { ...latest, status: 'CANCELLED' }
      restored.set(code, nextVersion(content, latest, dayOf(ctx.now)))
    }
    await writeItems(ctx, services, node, [...restored.values()], `撤销导入 ${fileName}`)
    return rows.map(({ code }) =>
      restored.has(code) ? null : { zh: '该事项在导入后又被修改，未恢复。', en: 'The item was changed again after the import.' },
    )
  },
}
