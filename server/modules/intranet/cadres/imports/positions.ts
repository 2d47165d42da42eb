/** Imports units and positions (编制职数). They are matched by name, and the roster keeps the order of the file for new ones. */
import { randomUUID } from 'node:crypto'
import { levels, unitKinds } from '#contract/intranet/personnel'
import { type ImportDefinition, type RowResult, rowError, rowWarning } from '#modules/administration/imports'
import { advisoryLock, type Context, insert, type Node, type RawBuilder, sql, update } from '#platform'
import { officeColumns } from '../file.ts'
import { type Establishment, levelBelow, levelInUnit, type Unit } from '../form/titles.ts'
import { formatPosition, formatUnit, listUnitsAndPositions } from '../units.ts'
import { requireImportApproval } from './approval.ts'
import { type PositionRow, positionsFormat } from './positionsFormat.ts'

type Position = Establishment['positions'][number]

/** A row to insert, or to update if it has `before`. */
interface Write {
  table: 'cadres.unit' | 'cadres.position'
  after: Unit | Position
  before?: Unit | Position | undefined
}
type Planned = RowResult<never> & { writes: Write[] }

function guessKind(name: string): Unit['kind'] {
  if (/([镇乡]|街道)(人民政府|办事处)?$/.test(name)) return 'TOWNSHIP'
  if (/(学|校|园|医院|中心|站|馆|台)$/.test(name)) return 'INSTITUTION'
  return /^中共|[县区市州省]委|纪委|工委/.test(name) ? 'PARTY' : 'GOVERNMENT'
}

const noPositionWarning = rowWarning(
  'position',
  '该单位没有职位。请每个职位填一行，如“局长”“副局长”，再导入一次。',
  'This unit has no position. Add a row for each position, and import the file again.',
)

const isSame = (a: object, b: object): boolean => JSON.stringify(a) === JSON.stringify(b)

/** Builds a unit from all of its rows. The first row that has a value gives it. */
function planUnit(office: Node, rows: readonly PositionRow[], stored: Unit | undefined): Unit {
  const first = <Key extends keyof PositionRow>(key: Key) => rows.find((row) => row[key] !== undefined)?.[key]
  const name = first('unit') ?? ''
  const usual = office.county.endsWith('0000') ? 'BUREAU_CHIEF' : office.county.endsWith('00') ? 'COUNTY_CHIEF' : 'TOWNSHIP_CHIEF'
  const highest = levels.find((level) => level !== 'STAFF' && rows.some((row) => row.level === level))
  const places = rows.reduce((sum, row) => sum + (row.position === undefined ? 0 : (row.places ?? 1)), 0)
  return {
    ...(stored ?? { id: randomUUID(), name, areaCode: null, version: 1 }),
    kind: first('unitKind') ?? stored?.kind ?? guessKind(name),
    level: first('unitLevel') ?? stored?.level ?? highest ?? usual,
    establishment: first('establishment') ?? stored?.establishment ?? places,
  }
}

function planPosition(row: PositionRow, unit: Unit, stored: Position | undefined): Position {
  const name = row.position ?? ''
  const named = levels.find((level) => name.split('、').some((post) => levelInUnit(post, unit.level) === level)) ?? 'STAFF'
  const level = row.level ?? stored?.level ?? named
  return {
    ...(stored ?? { id: randomUUID(), unitId: unit.id, name, reportsTo: null, abolishedOn: null, version: 1 }),
    level,
    places: row.places ?? stored?.places ?? 1,
    leads: row.leads ?? stored?.leads ?? (level !== 'STAFF' && [unit.level, levelBelow(unit.level)].includes(level)),
    guarded: row.guarded ?? stored?.guarded ?? (level === 'STAFF' && /组织|人事|纪检|监察|审计|财务|会计|出纳/.test(name)),
  }
}

/** Plans the rows of one unit. A new position reports to the unit's first position at its highest level. */
function planRowsOfUnit(office: Node, rows: readonly PositionRow[], all: Establishment): Planned[] {
  const storedUnit = all.units.find(({ name }) => name === rows[0]?.unit)
  const unit = planUnit(office, rows, storedUnit)
  const own = all.positions.filter(({ unitId, abolishedOn }) => unitId === unit.id && abolishedOn === null)
  const conflicts = rows.map(({ establishment }) => establishment !== undefined && establishment !== unit.establishment)
  const positions = rows.map((row, n) =>
    row.position === undefined || conflicts[n]
      ? undefined
      : planPosition(
          row,
          unit,
          own.find(({ name }) => name === row.position),
        ),
  )
  const head = [...own, ...positions].find((position) => position?.level === unit.level)
  return rows.map((row, n): Planned => {
    if (conflicts[n]) {
      const [zh, en] = [
        `与该单位前面填写的编制数（${unit.establishment}）不一致，请改为相同或留空。`,
        `An earlier row of this unit has ${unit.establishment}. Enter the same, or leave it empty.`,
      ]
      return { outcome: 'failed', problems: [rowError('establishment', zh, en)], writes: [] }
    }
    const [position, stored] = [positions[n], own.find(({ name }) => name === row.position)]
    const reportsTo = stored !== undefined || position?.level === unit.level ? (stored?.reportsTo ?? null) : (head?.id ?? null)
    const candidates: Write[] = [
      ...(n === 0 ? [{ table: 'cadres.unit' as const, before: storedUnit, after: unit }] : []),
      ...(position ? [{ table: 'cadres.position' as const, before: stored, after: { ...position, reportsTo } }] : []),
    ]
    const writes = candidates.filter(({ before, after }) => before === undefined || !isSame(before, after))
    const format = (one: Unit | Position) =>
      'kind' in one ? formatUnit(one) : formatPosition(all, { ...one, name: `${unit.name}${one.name}` })
    const changes = writes.flatMap(({ before, after }) =>
      before ? [{ zh: `${format(before).zh} → ${format(after).zh}`, en: `${format(before).en} → ${format(after).en}` }] : [],
    )
    const lacksHeadcount = n === 0 && storedUnit === undefined && rows.every(({ establishment }) => establishment === undefined)
    const summary = { zh: changes.map(({ zh }) => zh).join('；'), en: changes.map(({ en }) => en).join('; ') }
    return {
      writes,
      outcome: changes.length > 0 ? 'changed' : writes.length > 0 ? 'added' : 'unchanged',
      problems: [
        ...changes.map(({ zh, en }) => rowWarning(null, zh, en)),
        ...(storedUnit === undefined && positions.every((each) => each === undefined) ? [noPositionWarning] : []),
        ...(lacksHeadcount
          ? [
              rowWarning(
                'establishment',
                `未填写，暂按职数合计${unit.establishment}名记载。`,
                `It is missing, so the sum of the places, ${unit.establishment}, is stored.`,
              ),
            ]
          : []),
      ],
      display: {
        unitKind: unitKinds.words[unit.kind].zh,
        unitLevel: levels.words[unit.level].zh,
        ...(position && { level: levels.words[position.level].zh, places: String(position.places) }),
      },
      review: changes.length > 0 ? { summary, subjectIds: [] } : undefined,
    }
  })
}

async function planRows(ctx: Context, office: Node, rows: readonly PositionRow[]): Promise<Planned[]> {
  await advisoryLock(ctx, `positions ${office.id}`)
  const all = await listUnitsAndPositions(ctx, office)
  const byRow = new Map(
    [...Map.groupBy(rows, ({ unit }) => unit).values()].flatMap((group) =>
      planRowsOfUnit(office, group, all).map((plan, n) => [group[n], plan]),
    ),
  )
  return rows.flatMap((row) => byRow.get(row) ?? [])
}

const keptReason = {
  zh: '导入后已有人员任职、已在办理任免或已被修改，不能撤销。',
  en: 'It has been filled, used in a case or edited since the import.',
}

/** SQL: stores these values in the existing row of a unit or position. */
function updateRow({ county }: Node, { id, version: _version, ...columns }: Unit | Position): RawBuilder<unknown> {
  return 'kind' in columns ? update('cadres.unit', { county, id }, columns) : update('cadres.position', { county, id }, columns)
}

async function undoWrite(ctx: Context, office: Node, { table, before, after }: Write): Promise<boolean> {
  const { county } = office
  const isRow = sql`t.county = ${county} and t.id = ${after.id} and t.version = ${after.version + (before ? 1 : 0)}`
  if (before !== undefined) {
    if ((await ctx.find(sql`select from ${sql.table(table)} t where ${isRow}`)) === undefined) return false
    await ctx.query(updateRow(office, before))
    return true
  }
  const deleted = await ctx.query(sql`
    delete from ${sql.table(table)} t where ${isRow}
      and not exists (select from cadres.fact where node_id = ${office.id} and kind in ('OFFICE', 'REGISTRATION') and t.id in (unit_id, position_id))
      and not exists (select from cadres.position where county = ${county} and t.id in (unit_id, reports_to))
      and not exists (select from cases.case where county = ${county} and about_id = t.id) returning 1`)
  return (
    deleted.length > 0 || (await ctx.find(sql`select from ${sql.table(table)} where county = ${county} and id = ${after.id}`)) === undefined
  )
}

export const positionsImport: ImportDefinition<PositionRow, Write[]> = {
  format: () => positionsFormat,
  preview: (ctx, { node }, rows) => planRows(ctx, node, rows),
  requireApproval: requireImportApproval,
  async apply(ctx, { node }, rows) {
    const plans = await planRows(ctx, node, rows)
    const writes = plans.flatMap((plan) => plan.writes)
    for (const table of ['cadres.unit', 'cadres.position'] as const) {
      const { last } = await ctx.get(
        sql<{ last: number }>`select coalesce(max(sort_order), 0) as last from ${sql.table(table)} where node_id = ${node.id}`,
      )
      const added = writes.filter((write) => write.table === table && write.before === undefined)
      // Unsorted rows come last, so an addition to an unsorted list stays unsorted too.
      const unsorted = await ctx.query(sql<{ unitId: string | null }>`
        select distinct ${table === 'cadres.unit' ? sql`null` : sql`unit_id`} as unit_id from ${sql.table(table)} where node_id = ${node.id} and sort_order is null`)
      const isSorted = (row: Unit | Position) => unsorted.every(({ unitId }) => 'unitId' in row && unitId !== row.unitId)
      const newRows = added.map(({ after }, n) => ({ ...officeColumns(node), ...after, sortOrder: isSorted(after) ? last + n + 1 : null }))
      const [units, positions] = [newRows.filter((row) => 'kind' in row), newRows.filter((row) => 'unitId' in row)]
      await ctx.query(table === 'cadres.unit' ? insert(table, units) : insert(table, positions))
    }
    for (const { before, after } of writes) {
      if (before !== undefined) await ctx.query(updateRow(node, after))
      ctx.happened('cadres.establishment.saved', node, after.id)
    }
    return plans.map(({ writes: undo, ...result }) => ({ ...result, ...(undo.length > 0 && { undo }) }))
  },
  finish: () =>
    Promise.resolve({
      message: { zh: '下一步：导入干部名册或任免审批表。', en: 'Next, import the cadre roster or the forms.' },
      href: '/imports?variant=cadres',
    }),
  async undo(ctx, { node }, rows) {
    await advisoryLock(ctx, `positions ${node.id}`)
    // Subordinate positions are removed before their superiors, and units last.
    const depth = ({ after }: Write) => ('kind' in after ? 2 : after.reportsTo === null ? 1 : 0)
    const kept = new Set<Write>()
    for (const write of rows.flat().toSorted((a, b) => depth(a) - depth(b))) {
      if (await undoWrite(ctx, node, write)) ctx.happened('cadres.establishment.saved', node, write.after.id)
      else kept.add(write)
    }
    return rows.map((writes) => (writes.some((write) => kept.has(write)) ? keptReason : null))
  },
}
