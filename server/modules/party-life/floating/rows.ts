/** Loads stored registrations and serialises them for the API. */
import type { z } from 'zod'
import type { Clock, Destination, FloatEntry, Pass, Registration, RegistrationRow } from '#contract/party-life/floating'
import { areaNames } from '#modules/directory/areas'
import { goLiveDaySql, namesOf } from '#modules/directory/organisations'
import { advisoryLock, type Context, DomainError, type RawBuilder, type RowSource, selectFrom, sql } from '#platform'
import { addDays, dayOf, departureAdvice, floatClocks, type FloatFacts, groupDepartureAdvice, untriedTracingMethods } from '#rules'

export type Row = z.output<typeof RegistrationRow>
export type RegistrationDetail = z.output<typeof Registration>
export type Entry = z.output<typeof FloatEntry>
export type PassView = z.output<typeof Pass>

type Place = z.output<typeof Destination>

export interface StoredRegistration extends FloatFacts, Place {
  id: string
  memberId: string
  name: string
  phoneMasked: string
  homeId: string
  path: string
  reason: Row['reason']
  contactId: string | null
  contactName: string
  note: string
  hostCounty: string | null
  hostId: string | null
  hostPath: string | null
  /** The host's name, if it is not on the platform. */
  outsideHost: string | null
  branchId: string | null
  branchPath: string | null
  groupId: string | null
  guestPostId: string | null
  /** Due date of each deadline by rule id, as last stored. */
  clocks: Record<string, string>
  contentHash: Buffer
  hands: string[]
  imported: boolean
  /** Last day of the absence; null while it lasts. */
  endedOn: string | null
  /** When the first pass or letter for it was issued. */
  passFrom: string | null
  version: number
  passState: Row['passState']
}

const absenceEnd = sql`(
  select min(e.on_day) from floating.entry e where e.county = r.county and e.registration_id = r.id and e.action in ('RETURN', 'CLOSE'))`

const columns = sql`r.*, r.organisation_id as home_id, ${goLiveDaySql(sql`r.path`)} as go_live_on, ${absenceEnd} as ended_on, (
    select min(day) from (
      select issued_on as day from floating.pass p where p.county = r.county and p.registration_id = r.id
      union all select on_day from floating.entry e where e.county = r.county and e.registration_id = r.id and e.action = 'CERTIFY') given
  ) as pass_from, (
    select case when p.state in ('ACTIVE', 'SUSPENDED') and p.valid_until < platform.today() then 'EXPIRED' else p.state end from floating.pass p
    where p.county = r.county and p.registration_id = r.id order by p.made_at desc limit 1) as pass_state`

/** Returns whether a day is within the absence and not before its first pass or letter. */
export const isCoveredDay = ({ outOn, endedOn, passFrom }: StoredRegistration, on: string): boolean =>
  on >= outOn && (endedOn === null || on <= endedOn) && passFrom !== null && on >= passFrom

/** SQL condition on `r` (floating.registration): the absence has ended. */
export const isAbsenceOver = sql<boolean>`r.state in ('RETURNED', 'CLOSED')`

/** SQL condition on `r` (floating.registration): the member was away at the end of this day, whatever happened later. */
export const wasAwayOn = (day: string): RawBuilder<boolean> =>
  sql`(r.out_on <= ${day} and (not ${isAbsenceOver} or ${absenceEnd} > ${day}))`

export const registrationRows: RowSource<StoredRegistration> = { columns: sql`${columns}`, from: sql`floating.registration r` }

/**
 * Loads matching registrations, and optionally locks them. The lock is a separate statement, so that a transaction that waited for it sees
 * a pass issued in the meantime.
 */
export async function selectRegistrations(
  ctx: Context,
  condition: RawBuilder<unknown>,
  tail: RawBuilder<unknown> = sql``,
  lock = false,
): Promise<StoredRegistration[]> {
  if (lock) await ctx.query(sql`select from floating.registration r where ${condition} ${tail} for update`)
  return ctx.query(selectFrom(registrationRows, sql`${condition} ${tail}`))
}

/**
 * Checks that a registration or copy id is not used elsewhere in the province. The lookup runs after the lock is acquired, so two counties
 * cannot take the same id concurrently.
 * @throws DomainError ID_TAKEN
 */
export async function assertIdUnused(ctx: Context, county: string, id: string): Promise<void> {
  const [, { taken }] = await Promise.all([
    advisoryLock(ctx, `floating ${id}`),
    ctx.get(sql<{ taken: boolean }>`select floating.taken(${id}, ${county}) as taken`),
  ])
  if (taken) throw new DomainError('ID_TAKEN')
}

/** Records the event and audit row for a registration. Both belong to the home branch, whichever side acted. */
export function recordRegistrationEvent(
  ctx: Context,
  { county, homeId, path, id, memberId }: Pick<StoredRegistration, 'county' | 'homeId' | 'path' | 'id' | 'memberId'>,
  type: string,
  data: Record<string, unknown> = {},
): void {
  ctx.happened(type, { id: homeId, county, path }, id, { person: memberId, data: { memberId, ...data } })
}

/** Returns the registration's current deadlines. */
export const deadlinesOf = (registration: StoredRegistration, today: string): z.output<typeof Clock>[] =>
  floatClocks(registration, today).map(({ ruleId, dueOn, late, sentence }) => ({ ruleId, dueOn, late, sentence }))

/**
 * Stores the current due dates, so that lists can filter by overdue deadlines.
 * @returns the updated registration
 */
export async function refreshDeadlines(
  ctx: Context,
  { county, id }: Pick<StoredRegistration, 'county' | 'id'>,
): Promise<StoredRegistration> {
  const [registration] = await selectRegistrations(ctx, sql`r.county = ${county} and r.id = ${id}`)
  if (registration === undefined) throw new DomainError('NOT_FOUND')
  const today = dayOf(ctx.now)
  const clocks = Object.fromEntries(deadlinesOf(registration, today).map(({ ruleId, dueOn }) => [ruleId, dueOn]))
  await ctx.query(sql`
    update floating.registration set clocks = ${JSON.stringify(clocks)}::jsonb, clocked_on = ${today} where county = ${county} and id = ${id}`)
  return { ...registration, clocks }
}

/** Serialises registrations for a list, adding organisation and area names. */
export async function serializeRegistrationRows(ctx: Context, rows: readonly StoredRegistration[]): Promise<Row[]> {
  const today = dayOf(ctx.now)
  const ids = rows.flatMap(({ homeId, hostId, branchId }) => [homeId, hostId, branchId]).filter((id) => id !== null)
  const [names, areas] = await Promise.all([
    namesOf(ctx, [...new Set(ids)]),
    areaNames(ctx, [...new Set(rows.map(({ areaCode }) => areaCode))]),
  ])
  const name = (id: string | null) => (id === null ? '' : (names.get(id) ?? ''))
  return rows.map((row) => ({
    id: row.id,
    county: row.county,
    memberId: row.memberId,
    name: row.name,
    homeId: row.homeId,
    homeName: name(row.homeId),
    reason: row.reason,
    destination: { areaCode: row.areaCode, place: row.place, unit: row.unit, fixed: row.fixed },
    destinationName: [areas.get(row.areaCode) ?? '', row.place].filter((part) => part !== '').join(' '),
    outOn: row.outOn,
    expectedBackOn: row.expectedBackOn,
    state: row.state,
    hostId: row.hostId,
    hostName: row.outsideHost ?? name(row.hostId),
    branchId: row.branchId,
    branchName: name(row.branchId),
    passState: row.passState,
    imported: row.imported,
    clock: deadlinesOf(row, today)[0] ?? null,
  }))
}

/** Finds the latest valid letter of membership that the current home branch wrote for this absence. */
export const findLetter = (
  ctx: Context,
  { county, id, homeId }: StoredRegistration,
): Promise<{ number: string; on: string; code: string | null } | undefined> =>
  ctx.find(sql<{ number: string; on: string; code: string | null }>`
    select note as number, on_day as on, letter_code as code from floating.entry where county = ${county} and registration_id = ${id}
      and action = 'CERTIFY' and letter_of = ${homeId} order by at desc limit 1`)

/** Invalidates the letters of an absence whose facts have changed. The branch is then asked for a new one. */
export const invalidateLetters = (ctx: Context, { county, id }: StoredRegistration): Promise<unknown> =>
  ctx.query(sql`update floating.entry set letter_of = null where county = ${county} and registration_id = ${id} and letter_of is not null`)

/**
 * Serialises a registration with its history, pass, deadlines and advice.
 * @param allowed the steps that the caller may take
 */
export async function serializeRegistration(
  ctx: Context,
  registration: StoredRegistration,
  allowed: Pick<RegistrationDetail, 'may' | 'ownHand'>,
): Promise<RegistrationDetail> {
  const { county, id } = registration
  const today = dayOf(ctx.now)
  const [[row], entries, [pass], together, letter] = await Promise.all([
    serializeRegistrationRows(ctx, [registration]),
    ctx.query(sql<Entry>`
      select e.id, e.action, e.on_day as on, e.at, e.side, e.by_name, e.how, e.note from floating.entry e
      where e.county = ${county} and e.registration_id = ${id} order by e.on_day desc, e.at desc, e.id`),
    ctx.query(sql<Omit<PassView, 'issuerName' | 'coSignedByName'> & { coSignedId: string | null }>`
      select p.id, p.number, case when p.state in ('ACTIVE', 'SUSPENDED') and p.valid_until < platform.today() then 'EXPIRED' else p.state end as state,
        p.issued_on, p.valid_until, p.issuer_id, p.co_signed_id,
        p.co_signed_on, p.reason from floating.pass p where p.county = ${county} and p.registration_id = ${id}
      order by p.made_at desc limit 1`),
    countGroupDeparture(ctx, registration),
    findLetter(ctx, registration),
  ])
  if (row === undefined) throw new DomainError('NOT_FOUND')
  const names = await namesOf(
    ctx,
    [pass?.issuerId, pass?.coSignedId].filter((each): each is string => typeof each === 'string'),
  )
  const { coSignedId = null, ...view } = pass ?? {}
  const group = groupDepartureAdvice(together, { on: today, at: registration.county })
  const tried = entries.filter(({ action }) => action === 'CONTACT').map(({ how }) => how)
  const clocks = deadlinesOf(registration, today)
  return {
    ...row,
    contactId: registration.contactId,
    contactName: registration.contactName,
    note: registration.note,
    groupId: registration.groupId,
    reportedOn: registration.reportedOn,
    phoneMasked: registration.phoneMasked,
    pass:
      pass === undefined
        ? null
        : { ...(view as typeof pass), issuerName: names.get(pass.issuerId) ?? '', coSignedByName: names.get(coSignedId ?? '') ?? '' },
    clocks,
    entries,
    hasLetter: letter !== undefined,
    ...allowed,
    advice: [departureAdvice(registration, registration.county), ...(group === undefined ? [] : [group])].map(({ ruleId, sentence }) => ({
      ruleId,
      sentence,
    })),
    toTry:
      registration.state === 'LOST_CONTACT' ||
      clocks.some(({ ruleId, late }) => late && (ruleId === 'FLOW-RADAR' || ruleId === 'FLOW-CONTACT'))
        ? untriedTracingMethods(tried).map(({ kind, zh, en }) => ({ kind, sentence: { zh, en } }))
        : [],
    version: registration.version,
  }
}

/** Members who leave for the same place within this many days count as leaving together. */
const groupDepartureDays = 31

/** Counts the home branch's members who left for the same place at about the same time, including this one. */
async function countGroupDeparture(ctx: Context, { county, homeId, areaCode, outOn }: StoredRegistration): Promise<number> {
  const { n } = await ctx.get(sql<{ n: number }>`
    select count(*)::int as n from floating.registration r where r.county = ${county} and r.organisation_id = ${homeId} and r.area_code = ${areaCode}
      and not ${isAbsenceOver} and r.out_on between ${addDays(outOn, -groupDepartureDays)} and ${addDays(outOn, groupDepartureDays)}`)
  return n
}

/** Column values that clear the assigned branch or the host. */
export const withoutBranch = { branchId: null, branchPath: null, groupId: null, guestPostId: null }
export const withoutHost = { hostCounty: null, hostId: null, hostPath: null, outsideHost: null, reportedOn: null, ...withoutBranch }
