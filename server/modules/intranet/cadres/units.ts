/**
 * Units and their positions. An officer can create them alone. Appointments depend on them, so a change or a duplicate name needs a head's
 * approval.
 */
import * as contract from '#contract/intranet/cadres'
import type { ReturnsOf } from '#contract/operation'
import { levels, unitKinds } from '#contract/intranet/personnel'
import {
  type Call,
  type Context,
  advisoryLock,
  type Node,
  save,
  type LocalizedText,
  checkIdempotency,
  type RawBuilder,
  type Services,
  sql,
  validationError,
} from '#platform'
import { requireApprovalUnlessHead } from './approvals.ts'

type Establishment = ReturnsOf<typeof contract.listUnits>

/** Lists the units and positions in the office's order. Without one, units are sorted by name and positions from the highest level down. */
export async function listUnitsAndPositions(ctx: Context, office: Node): Promise<Establishment> {
  const units = await ctx.query(sql<Establishment['units'][number]>`
    select id, name, kind, level, establishment, area_code, version from cadres.unit where node_id = ${office.id} order by sort_order, name, id`)
  const positions = await ctx.query(sql<Establishment['positions'][number]>`
    select id, unit_id, name, level, places, reports_to, leads, guarded, abolished_on, version from cadres.position
    where node_id = ${office.id} order by sort_order, level = 'STAFF', level, name, id`)
  return { units, positions }
}

/** @throws DomainError INVALID naming the field, if the office has no such row */
export async function assertOfficeHasRow(ctx: Context, office: Node, table: string, field: string, id: string | null): Promise<void> {
  if (
    id === null ||
    (await ctx.find(sql`select from ${sql.table(table)} where county = ${office.county} and id = ${id} and node_id = ${office.id}`))
  )
    return
  throw validationError('INVALID', field, '本级无此项，请从列表中选择。', 'Not found. Select from the list.')
}

/** Counts the holders of each position today or, if there will be more, once the decided changes have taken effect. */
export async function countHolders(ctx: Context, office: Node): Promise<Map<string, number>> {
  const rows = await ctx.query(sql<{ positionId: string; count: number }>`
    select position_id, greatest(count(*) filter (where from_day <= platform.today()), count(*) filter (where until_day is null))::int as count
    from cadres.fact
    where node_id = ${office.id} and kind = 'OFFICE' and position_id is not null and coalesce(until_day >= platform.today(), true) group by 1`)
  return new Map(rows.map(({ positionId, count }) => [positionId, count]))
}

/**
 * Creates or updates a unit or position.
 * @param write returns the statement that saves the row
 * @param beforeChange called before an update, and before creating a row with a duplicate name
 */
async function saveEstablishmentRow(
  ctx: Context,
  office: Node,
  { table, id, first = {}, hasTwin }: { table: string; id: string; first?: object; hasTwin: boolean },
  { version, ...input }: { version?: number | undefined },
  write: (before: object | undefined) => RawBuilder<unknown>,
  beforeChange: () => Promise<void>,
) {
  const before = await ctx.find(
    sql<Record<string, unknown>>`select * from ${sql.table(table)} where county = ${office.county} and id = ${id} for update`,
  )
  if (checkIdempotency(before, { nodeId: office.id, ...first }, input, version) !== undefined) return
  if (before !== undefined || hasTwin) await beforeChange()
  await ctx.query(write(before))
  ctx.happened('cadres.establishment.saved', office, id)
}

type Unit = Omit<Establishment['units'][number], 'id' | 'version'>
type Position = Omit<Establishment['positions'][number], 'id' | 'version' | 'unitId' | 'abolishedOn'>

const formatChange = (before: LocalizedText, after: LocalizedText): LocalizedText => ({
  zh: `修改编制和职数：${before.zh} → ${after.zh}`,
  en: `Change staffing quota: ${before.en} → ${after.en}`,
})

const duplicateLabel: LocalizedText = { zh: '（同名增设）', en: '(additional entry with the same name)' }

export const formatUnit = ({ name, kind, level, establishment, areaCode }: Unit): LocalizedText => ({
  zh: `${name}，${unitKinds.words[kind].zh}，${levels.words[level].zh}，编制${establishment}名${areaCode === null ? '' : `，辖区${areaCode}`}`,
  en: `${name}, ${unitKinds.words[kind].en}, ${levels.words[level].en}, ${establishment} in all${areaCode === null ? '' : `, area ${areaCode}`}`,
})

export function formatPosition(
  { units, positions }: Establishment,
  { name, level, places, reportsTo, leads, guarded }: Position,
): LocalizedText {
  const superior = positions.find(({ id }) => id === reportsTo)
  const above = superior && `${units.find(({ id }) => id === superior.unitId)?.name}${superior.name}`
  const withName = (...all: (string | false | undefined)[]) => [name, ...all].filter(Boolean)
  return {
    zh: withName(levels.words[level].zh, `职数${places}名`, above && `上级为${above}`, leads && '领导成员', guarded && '回避岗位').join(
      '，',
    ),
    en: withName(
      levels.words[level].en,
      `${places} places`,
      above && `under ${above}`,
      leads && 'leads',
      guarded && 'no kin of leaders',
    ).join(', '),
  }
}

export async function putUnit(ctx: Context, services: Services, { node, params, body }: Call<typeof contract.putUnit>): Promise<void> {
  await advisoryLock(ctx, `positions ${node.id}`)
  const { units } = await listUnitsAndPositions(ctx, node)
  const hasTwin = units.some(({ name }) => name === body.name)
  const { version: _version, ...columns } = body
  const write = (before: object | undefined) =>
    save('cadres.unit', before, { county: node.county, id: params.unitId }, columns, { nodeId: node.id, path: node.path })
  await saveEstablishmentRow(ctx, node, { table: 'cadres.unit', id: params.unitId, hasTwin }, body, write, () => {
    const before = units.find(({ id }) => id === params.unitId)
    const about = formatChange(before ? formatUnit(before) : duplicateLabel, formatUnit(body))
    return requireApprovalUnlessHead(ctx, services, node, [], { operation: contract.putUnit, about, asked: { params, body } })
  })
}

export async function putPosition(
  ctx: Context,
  services: Services,
  { node, params, body }: Call<typeof contract.putPosition>,
): Promise<void> {
  const { unitId, positionId } = params
  await assertOfficeHasRow(ctx, node, 'cadres.unit', 'path.unitId', unitId)
  await assertOfficeHasRow(ctx, node, 'cadres.position', 'body.reportsTo', body.reportsTo)
  await advisoryLock(ctx, `positions ${node.id}`)
  const all = await listUnitsAndPositions(ctx, node)
  const byId = new Map(all.positions.map((position) => [position.id, position]))
  for (let next = body.reportsTo; next !== null; next = byId.get(next)?.reportsTo ?? null)
    if (next === positionId)
      throw validationError(
        'INVALID',
        'body.reportsTo',
        '上级职位不能是本职位或其下级。',
        'A position cannot report to itself or a subordinate.',
      )
  const hasTwin = all.positions.some((one) => one.unitId === unitId && one.name === body.name && one.abolishedOn === null)
  const { version: _version, ...columns } = body
  const write = (before: object | undefined) =>
    save('cadres.position', before, { county: node.county, id: positionId }, columns, { nodeId: node.id, path: node.path, unitId })
  await saveEstablishmentRow(ctx, node, { table: 'cadres.position', id: positionId, first: { unitId }, hasTwin }, body, write, () => {
    const [unit, before] = [all.units.find(({ id }) => id === unitId)?.name ?? '', byId.get(positionId)]
    const format = (one: Position) => formatPosition(all, { ...one, name: `${unit}${one.name}` })
    const about = formatChange(before ? format(before) : duplicateLabel, format(body))
    return requireApprovalUnlessHead(ctx, services, node, [], { operation: contract.putPosition, about, asked: { params, body } })
  })
}
