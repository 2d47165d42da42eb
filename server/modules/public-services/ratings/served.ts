/** Determines whether a case can be rated, until when, by which applicant, and which staff handled it. */
import { findPlaces } from '#modules/directory/agencies'
import { itsKind, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import { type Context, isOneOf, type Node, type RawBuilder, type Services, sql } from '#platform'
import { isPerson, peopleIn, type Person, timeOf } from '#procedures'
import { addDays, addMonths, nationalDefault } from '#rules'

export type Keys = Pick<Services, 'secrets'>

/** Kinds of cases that are public services. */
export const ratedKinds = ['service', 'life', 'disability-subsidy', 'senior-card']
/** End states in which no decision was made. */
export const undecided = ['WITHDRAWN', 'STOPPED']

/** SQL condition: case `k` can be rated. A life event is rated once, not part by part. */
export const isRated = sql<boolean>`(k.closed_on is not null and k.about_id is null
  and ${itsKind} = any(${ratedKinds}::text[]) and k.state <> all(${undecided}::text[]))`

/** Runs `work` anonymously with access to only this record, so that no event or audit row names the rater. */
export const seeing = <T>(ctx: Context, record: string, work: (part: Context) => Promise<T>): Promise<T> =>
  ctx.as({ account: null, post: null, purpose: null, language: ctx.caller.language, record }, work)

export const readCase = (ctx: Context, keys: Keys, id: string): Promise<CaseDetail> =>
  seeing(ctx, id, (part) => readCaseDetail(part, keys, sql`k.id = ${id}`))

/** Returns the last rating day for all cases closed in a month. A county's override cannot extend it. @param month YYYY-MM */
export const lastDayOf = (month: string): string =>
  addDays(addMonths(`${month}-01`, 1), timeOf('RATE-TIMES.rate', { ...nationalDefault, on: `${month}-01` }).n - 1)

export interface Served {
  whole: CaseDetail
  /** The last day on which it may be rated. */
  lastDay: string
  applicant: Person | undefined
  /** The offices that handled the case or its parts. The receiving office comes first. */
  offices: Node[]
  /** The accounts that took a step for one of these offices. */
  handlers: string[]
}

/** Loads the facts needed to rate a case. @returns undefined if the case cannot be rated or was erased */
export async function findServed(ctx: Context, keys: Keys, whole: CaseDetail): Promise<Served | undefined> {
  const { county, id, closedOn, receivedBy, life } = whole
  const rated = await ctx.find(sql`select from cases.case k where k.county = ${county} and k.id = ${id} and ${isRated}`)
  if (rated === undefined || closedOn === null || whole.key === undefined) return undefined
  const rows = [...whole.rows]
  for (const part of await ctx.query(
    sql<{ id: string }>`select id from cases.case k where county = ${county} and about_id = ${id} and ${itsKind} = 'service'`,
  ))
    rows.push(...(await readCase(ctx, keys, part.id)).rows)
  const acts = rows.filter(({ nodeId, accountId }) => nodeId !== null && accountId !== null)
  const officeIds = [...new Set([receivedBy, ...acts.flatMap(({ nodeId }) => nodeId ?? [])])]
  const places = await findPlaces(ctx, officeIds)
  const { applicant } = life.answers
  const [own, latest] = [addDays(closedOn, timeOf('RATE-TIMES.rate', { on: closedOn, at: county }).n), lastDayOf(closedOn.slice(0, 7))]
  return {
    whole,
    lastDay: own < latest ? own : latest,
    applicant: isPerson(applicant) ? applicant : peopleIn(life.answers)[0]?.[1],
    offices: officeIds.flatMap((officeId) => places.find((place) => place.id === officeId) ?? []),
    handlers: [...new Set(acts.flatMap(({ accountId }) => accountId ?? []))],
  }
}

/** Checks whether an account `a` that matches `which` handled the case, or has held a post at one of its offices since it was opened. */
async function isStaff(ctx: Context, { whole, offices, handlers }: Served, which: RawBuilder<unknown>): Promise<boolean> {
  const posts = await ctx.query(sql<{ accountId: string }>`
    select distinct account_id from platform.post
    where node_id = any(${offices.map(({ id }) => id)}::uuid[]) and (until_day is null or until_day >= ${whole.openedOn})`)
  const accounts = [...handlers, ...posts.map(({ accountId }) => accountId)]
  return (await ctx.find(sql`select from platform.account a where ${which} and ${isOneOf({ accounts })} limit 1`)) !== undefined
}

/**
 * Checks whether staff have used this device. Ended sessions count, so a clerk cannot sign out and hand the device to the applicant. A
 * device without an id counts as a staff device.
 */
export const isStaffDevice = async (ctx: Context, served: Served, deviceId: string): Promise<boolean> =>
  deviceId === '' || isStaff(ctx, served, sql`a.id in (select account_id from platform.session where device_id = ${deviceId})`)

export const isStaffPhone = (ctx: Context, { secrets }: Keys, served: Served, phone: string): Promise<boolean> =>
  isStaff(ctx, served, sql`a.phone_hash = any(${secrets.lookups('phone', phone)}::bytea[])`)
