/** Corrections of data entry errors: area, sector, founding date. They need no document and have no effective date. */
import { isDeepStrictEqual } from 'node:util'
import type { BodyOf } from '#contract/operation'
import type { putBasics } from '#contract/directory/organisations'
import { holds } from '#contract/roles'
import { resolveAreaCode } from '#modules/directory/areas'
import { type Context, DomainError, type Node, relation, sql, validationError } from '#platform'
import { formatDayWithYear, addDays, dayOf } from '#rules'
import { findAreaProblem } from './area.ts'
import { recordArrival } from './arrival.ts'
import { lockTree } from './change.ts'
import { toFounding } from './founding.ts'
import { isWithin } from './paths.ts'
import { getStoredOrganisation } from './read.ts'
import { allColumns, type StoredOrganisation } from './rows.ts'

const correctable = ['areaCode', 'sector', 'establishedOn', 'establishedPrecision', 'particulars', 'orgCode'] as const
export type Basics = Pick<StoredOrganisation, (typeof correctable)[number]>

export const basicsOf = (organisation: Basics): Basics =>
  Object.fromEntries(correctable.map((name) => [name, organisation[name]])) as Basics

interface Correction {
  before: StoredOrganisation
  after: Basics
  /** For an organisation that was entered as if it had always been here: the day on which it transferred in. */
  arrivedOn?: string
}

/** An organisation with the latest founding date that its history allows, or null when there is no limit. */
export type Correctable = StoredOrganisation & { foundedBy: string | null }

/** Lists the active organisations of a subtree, parents first. */
export const listSubtree = (ctx: Context, path: string): Promise<Correctable[]> =>
  ctx.query(sql<Correctable>`
    select ${allColumns}, (select min(valid_to) - 1 from organisations.affiliation where organisation_id = o.id) as founded_by
    from organisations.organisation o where ${isWithin(sql`o.path`, path)} and o.dissolved_on is null order by o.path`)

/**
 * Writes corrections with set-based SQL, each with an event and an audit row. The caller must have called `lockTree` and validated the
 * values.
 * An organisation corrected to another county gets that county as its storage key, unless it has records under the old key. Groups get
 * their branch's area and key.
 */
export async function applyCorrections(ctx: Context, corrections: readonly Correction[]): Promise<void> {
  if (corrections.length === 0) return
  const crossing = corrections.filter(({ before, after }) => before.kind !== 'GROUP' && before.county !== after.areaCode.slice(0, 6))
  const rekeyed = new Set(crossing.map(({ before }) => before.id))
  if (rekeyed.size > 0)
    for (const { id } of await ctx.query(sql<{ id: string }>`select organisations.in_use(${[...rekeyed]}::uuid[], true) as id`))
      rekeyed.delete(id)
  const rows = corrections.map(({ before: { id, county, path }, after }) => ({
    ...after,
    id,
    path,
    county: rekeyed.has(id) ? after.areaCode.slice(0, 6) : county,
  }))
  for (const { before, arrivedOn } of corrections) if (arrivedOn !== undefined) await recordArrival(ctx, before, arrivedOn)
  const changed = relation('organisations.organisation', rows)
  await ctx.query(sql`
    update organisations.affiliation a set valid_from = greatest(n.established_on, o.arrived_on)
    from ${changed} n join organisations.organisation o on o.id = n.id
    where a.organisation_id = n.id and a.valid_from <> greatest(n.established_on, o.arrived_on)
      and a.valid_from = (select min(valid_from) from organisations.affiliation where organisation_id = n.id)`)
  await ctx.query(sql`
    update organisations.organisation o
    set (county, area_code, sector, established_on, established_precision, particulars, org_code, version) =
      (n.county, n.area_code, n.sector, n.established_on, n.established_precision, n.particulars, n.org_code, o.version + 1)
    from ${changed} n where o.id = n.id`)
  await ctx.query(sql`
    update organisations.organisation g set county = n.county, area_code = n.area_code from ${changed} n
    where g.parent_id = n.id and g.kind = 'GROUP' and (g.county, g.area_code) <> (n.county, n.area_code)`)
  for (const { before, after } of corrections) {
    const isRekeyed = rekeyed.has(before.id)
    const data = { areaCode: after.areaCode, oldAreaCode: before.areaCode, ...(isRekeyed ? { oldCounty: before.county } : {}) }
    const at = isRekeyed ? { ...before, county: after.areaCode.slice(0, 6) } : before
    ctx.happened('organisations.organisation.basicsCorrected', at, before.id, { data })
  }
}

/** @throws DomainError INVALID */
async function checkArea(ctx: Context, organisation: StoredOrganisation, code: string): Promise<void> {
  const areaError = (zh: string, en: string) => validationError('INVALID', 'body.areaCode', zh, en)
  const isTop = organisation.parentId === null && holds(ctx.post.role, 'manage:installation')
  if (organisation.kind === 'GROUP')
    throw areaError('党小组的行政区划与所在党支部相同，请更正党支部的行政区划。', 'A group has the area of its branch; correct the branch.')
  if (organisation.id === ctx.post.node.id && !isTop)
    throw areaError(
      '本组织的行政区划由上级党组织更正，请联系上级管理员。',
      'Ask an administrator of the superior organisation to correct your area.',
    )
  const problem = await findAreaProblem(ctx, code, isTop)
  if (problem !== undefined) throw areaError(problem.zh, problem.en)
}

/** @throws DomainError INVALID for a day in the future, or on or after the first rename or move */
async function checkFounding(ctx: Context, id: string, day: string): Promise<void> {
  const { firstChange } = await ctx.get(sql<{ firstChange: string | null }>`
    select min(valid_to) as first_change from organisations.affiliation where organisation_id = ${id}`)
  const latest = firstChange === null ? dayOf(ctx.now) : addDays(firstChange, -1)
  if (day > latest)
    throw validationError(
      'INVALID',
      'body.establishedOn',
      `成立日期不能晚于${formatDayWithYear(latest).zh}，请核对。`,
      `The founding date cannot be after ${latest}.`,
    )
}

/** Lists the descendants that inherited the area: they and every organisation in between have the same area code. */
async function listInheriting(ctx: Context, organisation: StoredOrganisation): Promise<StoredOrganisation[]> {
  const ids = new Set([organisation.id])
  return (await listSubtree(ctx, organisation.path)).filter(({ id, parentId, areaCode }) => {
    const inherits = ids.has(parentId ?? '') && areaCode === organisation.areaCode
    if (inherits) ids.add(id)
    return inherits
  })
}

/** Corrects one organisation. Sending the stored values changes nothing. @throws DomainError INVALID, STALE_VERSION */
export async function correctBasics(ctx: Context, node: Node, body: BodyOf<typeof putBasics>) {
  await lockTree(ctx)
  const before = await getStoredOrganisation(ctx, node.id)
  const areaCode = body.areaCode === undefined ? before.areaCode : await resolveAreaCode(ctx, body.areaCode)
  const { sector = before.sector, establishedOn } = body
  const after = { ...basicsOf(before), areaCode, sector, ...(establishedOn === undefined ? {} : toFounding(establishedOn)) }
  if (isDeepStrictEqual(after, basicsOf(before))) return { corrected: 0, version: before.version }
  if (body.version !== before.version) throw new DomainError('STALE_VERSION')
  const isNewArea = areaCode !== before.areaCode
  if (isNewArea) await checkArea(ctx, before, areaCode)
  if (after.establishedOn !== before.establishedOn) await checkFounding(ctx, before.id, after.establishedOn)
  const below = isNewArea && body.includeBelow ? await listInheriting(ctx, before) : []
  const inherited = below.filter(({ kind }) => kind !== 'GROUP').map((each) => ({ before: each, after: { ...basicsOf(each), areaCode } }))
  await applyCorrections(ctx, [{ before, after }, ...inherited])
  return { corrected: 1 + inherited.length, version: before.version + 1 }
}
