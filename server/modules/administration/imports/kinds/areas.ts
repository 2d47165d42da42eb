/** The kind `areas`: adds, renames and recodes townships and villages. It never retires one, because only a person knows the successor. */
import type { Words } from '#contract/vocabulary'
import { findServedArea, lockAgencies, openAreaOffices, renameAgencies, withdrawArea } from '#modules/directory/agencies'
import {
  addArea,
  areaCodePrefix,
  findByCode,
  findCodeProblem,
  findNameProblem,
  listCountyAreas,
  parentCodeOf,
  recodeArea,
  renameArea,
  shortName,
  type StoredArea,
} from '#modules/directory/areas'
import { assertTopOrganisation } from '#modules/directory/organisations'
import type { Context } from '#platform'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { rowError } from '../spreadsheet/cells.ts'
import { type AreaRow, areasFormat } from './areasFormat.ts'
import { type AreaPlan, planCounty } from './areasPlan.ts'

type CodeAndName = Pick<AreaRow, 'code' | 'name'>

interface Undo {
  key: string
  /** Null when the row added the area. */
  before: CodeAndName | null
  after: CodeAndName
}

/** Plans the rows that lie in the served area or above it. */
async function plan(ctx: Context, rows: readonly AreaRow[]): Promise<AreaPlan[]> {
  const { code: servedCode = '' } = (await findServedArea(ctx)) ?? {}
  const served = rows.filter(({ code }) => code.startsWith(areaCodePrefix(servedCode)) || servedCode.startsWith(areaCodePrefix(code)))
  const plans: AreaPlan[] = []
  for (const [county, own] of Map.groupBy(served, ({ code }) => code.slice(0, 6)))
    plans.push(...planCounty(await listCountyAreas(ctx, county), own))
  return plans
}

function inFileOrder<Data>(rows: readonly AreaRow[], plans: readonly { row: AreaRow; result: RowResult<Data> }[]): RowResult<Data>[] {
  const results = new Map(plans.map(({ row, result }) => [row.code, result]))
  const outside = rowError(
    'code',
    '该区划不在本平台的服务范围内。请核对代码，或跳过本行。',
    'This area is outside the served area. Check the code, or skip the row.',
  )
  return rows.map(({ code }) => results.get(code) ?? { outcome: 'failed', problems: [outside] })
}

async function changeArea(ctx: Context, area: StoredArea, { code, name }: CodeAndName): Promise<void> {
  if (code !== area.officialCode) await recodeArea(ctx, area.code, code)
  if (name === area.name) return
  await renameArea(ctx, area.code, name)
  await renameAgencies(ctx, area.code, area.shortName, shortName(name))
}

async function applyPlan(ctx: Context, { row, before }: AreaPlan): Promise<Undo> {
  if (before !== undefined) {
    await changeArea(ctx, before, row)
    return { key: before.code, before: { code: before.officialCode, name: before.name }, after: row }
  }
  const areas = await listCountyAreas(ctx, row.code)
  const parent = findByCode(areas, parentCodeOf(row.code))
  if (parent === undefined) throw new Error(`the parent of area ${row.code} was planned but not stored`)
  return { key: await addArea(ctx, areas, parent, row.code, row.name), before: null, after: row }
}

async function undoRow(ctx: Context, { services }: ImportRun, { key, before, after }: Undo): Promise<Words | null> {
  const areas = await listCountyAreas(ctx, key)
  const area = findByCode(areas, key)
  if (area?.successorCode !== null || area.name !== after.name || area.officialCode !== after.code)
    return { zh: '该区划在导入后已被修改或撤并，未恢复。', en: 'The area was changed or retired after the import.' }
  if (before === null)
    return (await withdrawArea(ctx, services, area))
      ? null
      : {
          zh: '该区划已有党组织、工作人员或下级，请在“区划调整”中办理撤并。',
          en: 'The area has organisations, staff or parts. Retire it under “Area changes”.',
        }
  const problem = findCodeProblem(areas, area, before.code) ?? findNameProblem(areas, area, before.name)
  if (problem === undefined) await changeArea(ctx, area, before)
  return problem ?? null
}

function recordChange(ctx: Context, { node, services }: ImportRun): void {
  ctx.happened('agencies.area.changed', node, node.id, { person: null })
  ctx.after(() => services.forget())
}

export const areasImport: ImportDefinition<AreaRow, Undo> = {
  format: () => areasFormat,
  batchSize: Infinity,
  maxRows: 20_000,
  authorize: (_ctx, { node }) => assertTopOrganisation(node),
  preview: async (ctx, _run, rows) => inFileOrder(rows, await plan(ctx, rows)),
  async apply(ctx, run, rows) {
    await lockAgencies(ctx)
    const applied: { row: AreaRow; result: RowResult<Undo> }[] = []
    for (const planned of await plan(ctx, rows)) {
      const { row, result } = planned
      const writes = result.outcome === 'added' || result.outcome === 'changed'
      applied.push({ row, result: writes ? { ...result, undo: await applyPlan(ctx, planned) } : result })
    }
    await openAreaOffices(
      ctx,
      applied.flatMap(({ result: { undo } }) => (undo?.before === null ? [undo.key] : [])),
    )
    recordChange(ctx, run)
    return inFileOrder(rows, applied)
  },
  finish: async () => ({
    message: {
      zh: '导入不撤并区划，也不变更党组织。请按各行的提醒，在“区划调整”中办理。',
      en: 'An import retires no area and changes no party organisation. Follow the rows’ warnings under “Area changes”.',
    },
    href: '/console/directory?areaChange=yes',
  }),
  async undo(ctx, run, rows) {
    await lockAgencies(ctx)
    const reasons = new Map<Undo, Words | null>()
    for (const row of rows.toSorted((a, b) => b.after.code.localeCompare(a.after.code))) reasons.set(row, await undoRow(ctx, run, row))
    recordChange(ctx, run)
    return rows.map((row) => reasons.get(row) ?? null)
  },
}
