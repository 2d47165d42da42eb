/** Adding a department, and changing the name, contact data and matters of an agency. */
import { isDeepStrictEqual } from 'node:util'
import type { matters } from '#contract/directory/agencies'
import type { putAgency as operation } from '#contract/directory/directory'
import type { BodyOf } from '#contract/operation'
import type { agencyKinds } from '#contract/roles'
import {
  type Context,
  DomainError,
  advisoryLock,
  type Node,
  type RawBuilder,
  type LocalizedText,
  checkIdempotency,
  type Services,
  sql,
  validationError,
} from '#platform'
import { agencyId } from './seed.ts'
import { assertServed, findServedArea } from './servedArea.ts'
import { syncRegister } from './syncRegister.ts'

export interface AgencyDetails {
  name: string
  address: string
  phone: string
  hours: string
  /** The matters that it is responsible for in its own area, sorted. */
  matters: (typeof matters)[number][]
}

export interface AgencyRecord extends AgencyDetails {
  id: string
  kind: (typeof agencyKinds)[number]
  areaCode: string
  version: number
  isClosed: boolean
}

/** @param which SQL: a condition on the agency `g` */
export const listAgencyRecords = (ctx: Context, which: RawBuilder<unknown>): Promise<AgencyRecord[]> =>
  ctx.query(sql<AgencyRecord>`
    select g.id, g.name, g.kind, g.area_code, g.address, g.phone, g.hours, g.version, g.closed_on is not null as is_closed,
      array(select c.matter from agencies.charge c where c.agency_id = g.id and c.area_code = g.area_code order by c.matter collate "C") as matters
    from agencies.agency g where ${which} order by g.path`)

/** Serialises changes of agencies with each other and with closings, until the transaction ends. */
export const lockAgencies = (ctx: Context) => advisoryLock(ctx, 'closing agencies')

/**
 * Returns the reason why an agency cannot have these matters, or undefined.
 * @param before empty for a new agency
 */
export function findMattersProblem(before: readonly string[], after: readonly string[]): LocalizedText | undefined {
  if (before.includes('DISCIPLINE') ? !isDeepStrictEqual(before, after) : after.includes('DISCIPLINE'))
    return {
      zh: '纪检监察机关的职责不可调整或移交。',
      en: 'The discipline office’s responsibilities cannot be changed or transferred.',
    }
  if (before.includes('ANY') && !after.includes('ANY'))
    return {
      zh: '每个地区须有一个机构承办其他事项。如需调整，请在接手的机构中勾选这项职责。',
      en: 'Each area needs an office for all other matters. To move them, add that matter to the office that takes over.',
    }
  return undefined
}

/** Makes an agency responsible for a matter in an area. Null assigns the matter to the area's office for `ANY`. */
export async function assignMatter(ctx: Context, areaCode: string, matter: string, to: string | null): Promise<void> {
  const holder = sql`(select agency_id from agencies.charge where area_code = ${areaCode} and matter = ${matter})`
  await ctx.query(sql`update agencies.agency set version = version + 1 where id = ${holder} or id = ${to}::uuid`)
  // Do not delete the row: `seedMissingAgencies` would give an unassigned matter back to its default department.
  await ctx.query(sql`
    insert into agencies.charge (area_code, matter, agency_id)
    select area_code, ${matter}, coalesce(${to}::uuid, agency_id) from agencies.charge where area_code = ${areaCode} and matter = 'ANY'
    on conflict (area_code, matter) do update set agency_id = excluded.agency_id`)
}

/** Paths up to d99 are reserved for the built-in departments. */
const firstCustomDepartmentNumber = 100

/**
 * Writes an agency that has been checked; a new one is a department of its area. Call `lockAgencies` before and `syncRegister` afterwards.
 * @returns its version
 */
export async function writeAgency(
  ctx: Context,
  { id, areaCode, name, address, phone, hours, matters }: AgencyDetails & { id: string; areaCode: string },
  before: AgencyRecord | undefined,
): Promise<number> {
  if (before === undefined)
    await ctx.query(sql`
      insert into agencies.agency (id, name, kind, area_code, county, parent_id, path)
      select ${id}, ${name}, 'DEPARTMENT', p.area_code, p.county, p.id,
        p.path || 'd' || (${firstCustomDepartmentNumber}::int + (select count(*) from agencies.agency where parent_id = p.id)) || '/'
      from agencies.agency p where p.id = ${agencyId(areaCode)}`)
  const had = before?.matters ?? []
  for (const matter of had) if (!matters.includes(matter)) await assignMatter(ctx, areaCode, matter, null)
  for (const matter of matters) if (!had.includes(matter)) await assignMatter(ctx, areaCode, matter, id)
  const saved = await ctx.get(sql<Pick<Node, 'id' | 'county' | 'path'> & { version: number }>`
    update agencies.agency set name = ${name}, address = ${address}, phone = ${phone}, hours = ${hours}, version = version + 1
    where id = ${id} returning id, county, path, version`)
  ctx.happened('agencies.agency.saved', saved, id, { person: null })
  return saved.version
}

/** @throws DomainError INVALID, NOT_FOUND, ID_TAKEN, STALE_VERSION, ENDED */
export async function putAgency(
  ctx: Context,
  services: Services,
  id: string,
  { version, areaCode, ...input }: BodyOf<typeof operation>,
): Promise<void> {
  await lockAgencies(ctx)
  const records = await listAgencyRecords(ctx, sql`g.id = ${id} or (g.area_code = ${areaCode} and g.closed_on is null)`)
  const before = records.find((agency) => agency.id === id)
  const text = (key: 'address' | 'phone' | 'hours') => input[key] ?? before?.[key] ?? ''
  const ownMatters = [...new Set(input.matters ?? before?.matters)].toSorted()
  const details = { name: input.name, address: text('address'), phone: text('phone'), hours: text('hours'), matters: ownMatters }
  if (before !== undefined && before.areaCode !== areaCode)
    throw validationError('INVALID', 'body.areaCode', '机构的所在地区不能修改。', 'The area of an agency cannot be changed.')
  if (checkIdempotency(before, {}, details, version) !== undefined) return
  if (before?.isClosed === true) throw new DomainError('ENDED')
  if (before === undefined) {
    if ((await ctx.find(sql`select from organisations.organisation where id = ${id}`)) !== undefined) throw new DomainError('ID_TAKEN')
    assertServed(await findServedArea(ctx), areaCode, 'INVALID')
    if (!records.some((agency) => agency.id === agencyId(areaCode)))
      throw validationError(
        'INVALID',
        'body.areaCode',
        '该地区不存在，或其机构已撤销，请重新选择。',
        'This area is unknown or its office is closed.',
      )
  }
  if (records.some((agency) => agency.id !== id && agency.name === details.name))
    throw validationError(
      'INVALID',
      'body.name',
      '该地区已有同名机构，请修改名称。',
      'This area has an agency of that name. Choose another name.',
    )
  if (details.phone !== '' && !/^\d.*\d$/.test(details.phone))
    throw validationError('INVALID', 'body.phone', '请填写完整的电话，如 0873-5221234。', 'Enter the full number, such as 0873-5221234.')
  const problem = findMattersProblem(before?.matters ?? [], details.matters)
  if (problem !== undefined) throw validationError('INVALID', 'body.matters', problem.zh, problem.en)
  await writeAgency(ctx, { ...details, id, areaCode }, before)
  await syncRegister(ctx, [id])
  ctx.after(() => services.forget())
}

/**
 * Closes a department that was added by mistake.
 * @returns false if it has been used and therefore stays open
 */
export async function closeUnusedAgency(ctx: Context, id: string): Promise<boolean> {
  const closed = await ctx.find(sql<Pick<Node, 'id' | 'county' | 'path'> & { into: string; intoPath: string }>`
    update agencies.agency g set closed_on = platform.today(), successor_id = s.id
    from agencies.agency p join agencies.agency s on s.id = coalesce(p.successor_id, p.id)
    where g.id = ${id} and p.id = g.parent_id and g.closed_on is null
      and not exists (select from platform.post where node_id = g.id) and not exists (select from agencies.agency where successor_id = g.id)
    returning g.id, g.county, g.path, s.id as "into", s.path as into_path`)
  if (closed === undefined) return false
  ctx.happened('agencies.agency.closed', closed, id, { data: { into: closed.into, intoPath: closed.intoPath } })
  return true
}
