/** Determines whether a case can be rated, until when, by which applicant, and which staff handled it. */
import { findPlaces } from '#modules/directory/agencies'
import { caseKindSql, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import { type Context, isContributorSql, type Node, type RawBuilder, type Services, sql } from '#platform'
import { isPerson, getPersonAnswers, type Person, resolveTimeLimit } from '#procedures'
import { addDays, addMonths, nationalDefault } from '#rules'

export type Keys = Pick<Services, 'secrets'>

/** Kinds of cases that are public services. */
export const ratedKinds = ['service', 'life', 'disability-subsidy', 'senior-card']
/** End states in which no decision was made. */
export const undecidedStates = ['WITHDRAWN', 'STOPPED']

/** SQL condition: case `k` can be rated. A life event is rated once, not part by part. */
export const isRatable = sql<boolean>`(k.closed_on is not null and k.about_id is null
  and ${caseKindSql} = any(${ratedKinds}::text[]) and k.state <> all(${undecidedStates}::text[]))`

/** Runs `work` anonymously with access to only this record, so that no event or audit row names the rater. */
export const withRecordAccess = <T>(ctx: Context, record: string, work: (part: Context) => Promise<T>): Promise<T> =>
  ctx.as({ account: null, post: null, purpose: null, language: ctx.caller.language, record }, work)

export const readCase = (ctx: Context, keys: Keys, id: string): Promise<CaseDetail> =>
  withRecordAccess(ctx, id, (part) => readCaseDetail(part, keys, sql`k.id = ${id}`))

/** Returns the last rating day for all cases closed in a month. A county's override cannot extend it. @param month YYYY-MM */
export const lastRatingDay = (month: string): string =>
  addDays(addMonths(`${month}-01`, 1), resolveTimeLimit('RATE-TIMES.rate', { ...nationalDefault, on: `${month}-01` }).n - 1)

export interface RatableCase {
  whole: CaseDetail
  /** The last day on which it may be rated. */
  lastDay: string
  applicant: Person | undefined
  /** The offices that handled the case or its parts. The receiving office comes first. */
  offices: Node[]
  /** The accounts that took a step for one of these offices. */
  handlers: string[]
}

export const findApplicant = ({ life: { answers } }: CaseDetail): Person | undefined =>
  [answers['applicant']].find(isPerson) ?? getPersonAnswers(answers)[0]?.[1]

/** Loads the facts needed to rate a case. @returns undefined if the case cannot be rated or was erased */
export async function findRatableCase(ctx: Context, keys: Keys, whole: CaseDetail): Promise<RatableCase | undefined> {
  const { county, id, closedOn, receivedBy } = whole
  const rated = await ctx.find(sql`select from cases.case k where k.county = ${county} and k.id = ${id} and ${isRatable}`)
  if (rated === undefined || closedOn === null || whole.key === undefined) return undefined
  const rows = [...whole.rows]
  for (const part of await ctx.query(
    sql<{ id: string }>`select id from cases.case k where county = ${county} and about_id = ${id} and ${caseKindSql} = 'service'`,
  ))
    rows.push(...(await readCase(ctx, keys, part.id)).rows)
  const staffEntries = rows.filter(({ nodeId, accountId }) => nodeId !== null && accountId !== null)
  const officeIds = [...new Set([receivedBy, ...staffEntries.flatMap(({ nodeId }) => nodeId ?? [])])]
  const places = await findPlaces(ctx, officeIds)
  const [own, latest] = [
    addDays(closedOn, resolveTimeLimit('RATE-TIMES.rate', { on: closedOn, at: county }).n),
    lastRatingDay(closedOn.slice(0, 7)),
  ]
  return {
    whole,
    lastDay: own < latest ? own : latest,
    applicant: findApplicant(whole),
    offices: officeIds.flatMap((officeId) => places.find((place) => place.id === officeId) ?? []),
    handlers: [...new Set(staffEntries.flatMap(({ accountId }) => accountId ?? []))],
  }
}

/** Checks whether an account `a` that matches `which` handled the case, or has held a post at one of its offices since it was opened. */
async function isStaff(ctx: Context, { whole, offices, handlers }: RatableCase, which: RawBuilder<unknown>): Promise<boolean> {
  const posts = await ctx.query(sql<{ accountId: string }>`
    select distinct account_id from platform.post
    where node_id = any(${offices.map(({ id }) => id)}::uuid[]) and (until_day is null or until_day >= ${whole.openedOn})`)
  const accounts = [...handlers, ...posts.map(({ accountId }) => accountId)]
  return (await ctx.find(sql`select from platform.account a where ${which} and ${isContributorSql({ accounts })} limit 1`)) !== undefined
}

/**
 * Checks whether staff have used this device. Ended sessions count, so a clerk cannot sign out and hand the device to the applicant. A
 * device without an id counts as a staff device.
 */
export const isStaffDevice = async (ctx: Context, ratable: RatableCase, deviceId: string): Promise<boolean> =>
  deviceId === '' || isStaff(ctx, ratable, sql`a.id in (select account_id from platform.session where device_id = ${deviceId})`)

export const isStaffPhone = (ctx: Context, { secrets }: Keys, ratable: RatableCase, phone: string): Promise<boolean> =>
  isStaff(ctx, ratable, sql`a.phone_hash = any(${secrets.lookups('phone', phone)}::bytea[])`)
