/**
 * Imports past cases from a spreadsheet. Each row is validated against the catalogue, the office's area and earlier imports. Valid rows
 * become closed cases.
 */
import { randomUUID } from 'node:crypto'
import { compareWithImported, importClosedCases, type ImportedCase, deleteImportedCases } from '#modules/core/cases'
import { stemOf } from '#modules/directory/areas'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/public-services/pastCases'
import { type Context, DomainError, advisoryLock, type Node, type Services, sql } from '#platform'
import { itemsOn, getItemVersions } from '#procedures/definitions'
import {
  pastCaseError,
  type Item,
  pastProcedureCodeOf,
  type PastCaseError,
  parsePastCaseRow,
  type PastCaseRow,
  normalizeFormerNumber as plain,
  findDuplicateFormerNumbers,
} from '#procedures/services'
import { dayOf } from '#rules'

type Verdicts = ReturnsOf<typeof contract.putPastCases>['verdicts']

interface NamedArea {
  code: string
  /** A village's name is prefixed with its township. */
  name: string
}

/** Indexes values by each of their normalized names and returns a look-up function. */
function indexByNames<Thing>(things: readonly Thing[], namesOf: (thing: Thing) => string[]): (typed: string) => Thing[] {
  const named = new Map<string, Thing[]>()
  for (const thing of things) for (const name of new Set(namesOf(thing).map(plain))) named.set(name, [...(named.get(name) ?? []), thing])
  return (typed) => named.get(plain(typed)) ?? []
}

/** Builds a look-up for the counties, townships and villages in the office's area: by code, by name, or by parent name plus name. */
async function createAreaLookup(ctx: Context, office: Node): Promise<(typed: string) => NamedArea[]> {
  const areas = await ctx.query(sql<NamedArea & { own: string[]; above: string[] }>`
    select a.code, case when a.level = 'VILLAGE' then p.short_name else '' end || a.short_name as name,
      array_remove(array[a.name, a.short_name, a.new_code] || a.former_names, null) as own, array[p.name, p.short_name] || p.former_names as above
    from agencies.agency g join areas.area a on g.area_code = any(a.above || a.code) join areas.area p on p.code = a.parent_code
    where g.id = ${office.id} and not a.is_withdrawn and a.level in ('COUNTY', 'TOWNSHIP', 'VILLAGE')`)
  const index = (some: typeof areas, shorten: (name: string) => string) =>
    indexByNames(some, ({ code, own, above }) => [code, ...['', ...above].flatMap((before) => own.map((name) => before + shorten(name)))])
  // A township's seat is often a village of the same name. The township is true in both cases. 大理 still means 大理市, not 大理州.
  const withoutSeats = areas.filter(
    ({ own, above }) => !own.some((name) => above.some((parent) => !parent.endsWith('州') && stemOf(parent) === stemOf(name))),
  )
  const [byName, byStem] = [index(areas, (name) => name), index(withoutSeats, stemOf)]
  return (typed) => (byName(typed).length > 0 ? byName(typed) : byStem(typed))
}

/** Builds a look-up for items by code or by any current or former name, including items that are no longer offered. */
const createItemLookup = (today: string, withExamples: boolean): ((typed: string) => Item[]) =>
  indexByNames(
    itemsOn(today).filter(({ example }) => withExamples || example !== true),
    ({ code, basicCode = code }) => [code, basicCode, ...getItemVersions(code).map(({ name }) => name.zh)],
  )

/**
 * Returns a function that resolves a row's item and area, and checks that this office may import them. An office for all matters may import
 * every item.
 */
async function createRowResolver(ctx: Context, office: Node, withExamples: boolean) {
  const itemsCalled = createItemLookup(dayOf(ctx.now), withExamples)
  const placesCalled = await createAreaLookup(ctx, office)
  const { matters } = await ctx.get(sql<{ matters: string[] }>`
    select array(select matter from agencies.charge where agency_id = ${office.id}) as matters`)
  return (row: PastCaseRow): { item: Item | undefined; place: NamedArea | undefined; faults: PastCaseError[] } => {
    const [[item, ...alike], [place, ...namesakes]] = [itemsCalled(row.item), placesCalled(row.place)]
    const faults = [
      item === undefined &&
        pastCaseError('item', '事项不存在，请按目录填写名称或事项代码', 'Item not found. Use the name or code in the catalogue'),
      alike.length > 0 && pastCaseError('item', '存在同名事项，请填写事项代码', 'Several items have this name. Enter the code'),
      item !== undefined &&
        !matters.some((matter) => matter === 'ANY' || matter === item.matter) &&
        pastCaseError('item', '非本单位事项，请由主管部门导入', 'The responsible department must import this item'),
      place === undefined &&
        pastCaseError(
          'place',
          '本辖区无此地点，请填写现用名称或12位区划代码',
          'Not found in your area. Enter the current name or 12-digit code',
        ),
      namesakes.length > 0 &&
        pastCaseError(
          'place',
          `存在同名地点，请填写“${place?.name}”或区划代码`,
          'Several places have this name. Add the township or enter the area code',
        ),
    ]
    return { item, place, faults: faults.filter((fault) => fault !== false) }
  }
}

const contentDiffersFault = pastCaseError(
  'former',
  '该编号已导入且内容不一致。如原数据有误，请先撤销导入',
  'This number was imported with different data. If that was wrong, undo that import first',
)

/** Imports rows, or only validates them if `trial` is set. @throws DomainError ID_TAKEN if the sheet belongs to another office */
export async function putPastCases(
  ctx: Context,
  services: Pick<Services, 'secrets' | 'demo'>,
  office: Node,
  sheetId: string,
  { trial, name, rows }: BodyOf<typeof contract.putPastCases>,
): Promise<Verdicts> {
  const today = dayOf(ctx.now)
  const resolveRow = await createRowResolver(ctx, office, services.demo)
  const repeated = findDuplicateFormerNumbers(rows)
  const results = rows.map(({ answers }, n) => {
    const { row, faults: parseFaults } = parsePastCaseRow(answers, today)
    const { item, place, faults: lookupFaults } = resolveRow(row)
    const faults = [
      ...parseFaults,
      ...(repeated[n] ?? []),
      ...lookupFaults.filter(({ column }) => !parseFaults.some((fault) => fault.column === column)),
    ]
    const isGood = faults.length === 0 && item !== undefined && place !== undefined
    return {
      faults,
      closed: isGood ? buildClosedCase(ctx, row, item, place, { entryId: sheetId, name, organisationId: office.id }) : undefined,
    }
  })
  const good = results.flatMap(({ closed }) => closed ?? [])
  // Serialize concurrent imports, so that the second sees the rows of the first.
  if (!trial) await advisoryLock(ctx, `past cases ${office.id}`)
  const before = await compareWithImported(ctx, services, office, good)
  const known = new Map(good.map((closed, n) => [closed, before[n]]))
  const added = good.filter((closed) => known.get(closed) === undefined)
  if (!trial && added.length > 0) {
    const saved = await ctx.query(sql`
      insert into services.past_sheet as s (id, node_id, name, by_name, cases) values (${sheetId}, ${office.id}, ${name}, ${ctx.account.name}, ${added.length})
      on conflict (id) do update set cases = s.cases + excluded.cases where s.node_id = excluded.node_id returning id`)
    if (saved.length === 0) throw new DomainError('ID_TAKEN')
    await importClosedCases(ctx, services, office, sheetId, added)
    ctx.audit({ operation: 'services.putPastCases', county: office.county, subjectId: sheetId, rows: added.length })
    emitChange(ctx, office, sheetId)
  }
  return results.map(({ faults, closed }) => {
    if (closed === undefined) return { verdict: 'wrong', faults }
    if (known.get(closed) === 'other') return { verdict: 'wrong', faults: [contentDiffersFault] }
    return { verdict: known.get(closed) === 'same' ? 'same' : 'added', faults }
  })
}

/** Imported cases have no events of their own, so one event stands for each batch. */
const emitChange = (ctx: Context, { id, county, path }: Node, sheetId: string): void =>
  ctx.emit({ type: 'services.pastCases.changed', county, nodeId: id, path, subjectId: sheetId })

/** Builds the case for a valid row, with three entries: received, closed, and imported today. */
export function buildClosedCase(
  ctx: { account: { id: string; name: string }; now: Date },
  row: PastCaseRow,
  item: Item,
  place: NamedArea,
  sheet: Record<'entryId' | 'name' | 'organisationId', string>,
): ImportedCase {
  const { former, name, identityNumber, receivedOn, closedOn, result } = row
  const applicant = { name, identityNumber, phone: '' }
  const entry = (step: string, on: string, state: string, answers: ImportedCase['rows'][number]['answers']) => {
    const at = `${on}T00:00:00+08:00`
    return { id: randomUUID(), step, side: 'office', nodeId: sheet.organisationId, accountId: null, byName: null, on, at, state, answers }
  }
  const by = { accountId: ctx.account.id, byName: ctx.account.name, at: ctx.now.toISOString() }
  const rows = [
    entry('open', receivedOn, 'RECEIVED', { former, applicant, place: place.name }),
    entry('close', closedOn, 'CLOSED', { result }),
    { ...entry('bringIn', dayOf(ctx.now), result, { sheet }), ...by },
  ]
  const procedure = pastProcedureCodeOf(item.code)
  return { former, procedure, version: item.version, areaCode: place.code, openedOn: receivedOn, closedOn, state: result, applicant, rows }
}

export const listPastSheets = (ctx: Context, office: Node) =>
  ctx.query(sql<ReturnsOf<typeof contract.listPastSheets>['items'][number]>`
    select id, name, (made_at at time zone 'Asia/Shanghai')::date as "on", by_name, cases from services.past_sheet
    where node_id = ${office.id} order by made_at desc limit 200`)

const undoBatchSize = 2000

/** Deletes up to `limit` cases of an import, and the sheet's row after the last one. @returns the number of cases left */
export async function undoPastSheet(ctx: Context, office: Node, sheetId: string, limit = undoBatchSize): Promise<number> {
  await advisoryLock(ctx, `past cases ${office.id}`)
  const deleted = await deleteImportedCases(ctx, office, sheetId, limit)
  if (deleted > 0) {
    ctx.audit({ operation: 'services.undoPastSheet', county: office.county, subjectId: sheetId, rows: deleted })
    emitChange(ctx, office, sheetId)
  }
  const isThisSheet = sql`id = ${sheetId} and node_id = ${office.id}`
  const sheet = await ctx.find(
    sql<{ cases: number }>`update services.past_sheet set cases = cases - ${deleted} where ${isThisSheet} returning cases`,
  )
  await ctx.query(sql`delete from services.past_sheet where ${isThisSheet} and cases = 0`)
  return sheet?.cases ?? 0
}
