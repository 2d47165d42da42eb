/** Calculates a member's yearly study ledger: gatherings and classes, their topics and minutes, and the hours still required. */
import type { z } from 'zod'
import type { ReturnsOf } from '#contract/operation'
import type { LearnedRow, Ledger, listLedgers, OnlineRow } from '#contract/party-life/study'
import { type GatheringSummary, getGatheringSummaries } from '#modules/party-life/meetings'
import { rosterOf } from '#modules/directory/members'
import { findTerm } from '#modules/directory/organisations'
import { type Context, type Node, type Services, sql } from '#platform'
import { capDailyStudy, capOverlappingStudy, dayOf, nationalDefault, calculateStudyProgress, toStudyHourTenths } from '#rules'
import { type AttendedClass, listAttendedClasses } from './training.ts'

interface Row {
  county: string
  memberId: string
  gatheringId: string
  organisationId: string
  heldOn: string
  minutes: number
  training: boolean
}

const columns = sql`l.county, l.member_id, l.gathering_id, l.organisation_id, l.held_on, l.minutes, l.training`
const inYear = (year: string) => sql`l.held_on between ${`${year}-01-01`} and ${`${year}-12-31`}`

export const yearOf = (ctx: Context, year: string | undefined): string => year ?? dayOf(ctx.now).slice(0, 4)

/** Returns the ids of the branch's seat holders at the end of a past year, or today for the current year. */
async function leadersOf(ctx: Context, organisationId: string, year: string): Promise<Set<string>> {
  const today = dayOf(ctx.now)
  const last = `${year}-12-31`
  const term = await findTerm(ctx, organisationId, last < today ? last : today)
  return new Set(term?.seats.map(({ memberId }) => memberId) ?? [])
}

/** Reduces the minutes of one member's gatherings where they took place at the same time. */
function withoutOverlaps(rows: readonly Row[], gatherings: ReadonlyMap<string, GatheringSummary>): Row[] {
  const timed = rows.flatMap((row) => {
    const span = gatherings.get(row.gatheringId)?.span
    return span ? [{ row, minutes: row.minutes, start: span[0], end: span[1] }] : []
  })
  const counted = new Map(capOverlappingStudy(timed).map((minutes, n) => [timed[n]?.row, minutes]))
  return rows.map((row) => ({ ...row, minutes: counted.get(row) ?? row.minutes }))
}

/** Applies the daily limit to one member's gatherings and classes. */
function withDailyLimit(
  records: readonly (Row | AttendedClass)[],
  year: string,
  at: string,
): ((Row | AttendedClass) & { capped: boolean })[] {
  const counted = capDailyStudy(records, year, at)
  return records.map((record, n) => ({ ...record, minutes: counted[n] ?? 0, capped: counted[n] !== record.minutes }))
}

type Completion = z.output<typeof OnlineRow> & { memberId: string }

const listCompletions = (ctx: Context, memberIds: readonly string[], year: string): Promise<Completion[]> =>
  ctx.query(sql<Completion>`
    select member_id, pack_id, title, completed_on, minutes, is_required from study.completion
    where member_id = any(${memberIds}::uuid[]) and completed_on between ${`${year}-01-01`} and ${`${year}-12-31`} order by completed_on desc, title`)

const sumTenths = (completions: readonly Completion[], year: string, at: string): number =>
  toStudyHourTenths(
    completions.reduce((sum, { minutes }) => sum + minutes, 0),
    { on: `${year}-01-01`, at },
  )

/** Returns the caller's home branch, whichever post they act in. */
export const homeOf = (ctx: Context): Node | undefined => ctx.account.posts.find(({ role }) => role === 'MEMBER')?.node

/** Returns the caller's ledger for a year, latest first. Empty if the caller is not a member. */
export async function myLedger(ctx: Context, services: Pick<Services, 'secrets'>, year: string): Promise<z.output<typeof Ledger>> {
  const memberId = ctx.account.subjectId
  const home = homeOf(ctx)
  const rows =
    memberId === null
      ? []
      : await ctx.query(sql<Row>`
    select ${columns} from study.learned l where l.member_id = ${memberId} and ${inYear(year)} order by l.held_on desc, l.gathering_id`)
  const isLeader = home !== undefined && memberId !== null && (await leadersOf(ctx, home.id, year)).has(memberId)
  const at = home?.county ?? nationalDefault.at
  const classes = memberId === null ? [] : await listAttendedClasses(ctx, services, [memberId], year, at)
  const gatherings = await getGatheringSummaries(ctx, rows)
  const records = withDailyLimit([...withoutOverlaps(rows, gatherings), ...classes], year, at)
  const learning = calculateStudyProgress(records, isLeader, year, dayOf(ctx.now), at)
  const online = await listCompletions(ctx, memberId === null ? [] : [memberId], year)
  return {
    year,
    learning,
    online: online.map(({ memberId: _member, ...row }) => row),
    onlineTenths: sumTenths(online, year, at),
    items: await serializeLedgerRows(
      ctx,
      records.filter((record) => 'gatheringId' in record),
      gatherings,
    ),
    classes: records
      .filter((record) => 'caseId' in record)
      .map(({ memberId: _member, training: _training, capped: _capped, ...row }) => row),
  }
}

async function serializeLedgerRows(
  ctx: Context,
  rows: readonly Row[],
  gatherings: ReadonlyMap<string, GatheringSummary>,
): Promise<z.output<typeof LearnedRow>[]> {
  const counties = [...new Set(rows.map(({ county }) => county))]
  const ids = rows.map(({ gatheringId }) => gatheringId)
  const studied = await ctx.query(sql<{ id: string; titles: string[] }>`
    select gathering_id as id, array(select i ->> 'title' from jsonb_array_elements(items) i) as titles from study.collective
    where county = any(${counties}::text[]) and gathering_id = any(${ids}::uuid[])`)
  const titles = new Map(studied.map((row) => [row.id, row.titles]))
  return rows.map(({ gatheringId, organisationId, heldOn, minutes, training }) => ({
    gatheringId,
    organisationId,
    heldOn,
    minutes,
    training,
    title: gatherings.get(gatheringId)?.title ?? '',
    kinds: gatherings.get(gatheringId)?.kinds ?? [],
    studied: titles.get(gatheringId) ?? [],
  }))
}

/** Summarises each branch member's ledger, in roster order. Of online study, only required courses count. */
export async function calculateBranchLedgers(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  branch: Node,
  year: string,
): Promise<ReturnsOf<typeof listLedgers>> {
  const roster = await rosterOf(ctx, branch)
  const memberIds = roster.map(({ memberId }) => memberId)
  const rows = await ctx.query(sql<Row>`
    select ${columns} from study.learned l where l.member_id = any(${memberIds}::uuid[]) and ${inYear(year)}
    order by l.held_on desc, l.gathering_id`)
  const leaders = await leadersOf(ctx, branch.id, year)
  const classes = await listAttendedClasses(ctx, services, memberIds, year, branch.county)
  const gatherings = await getGatheringSummaries(ctx, rows)
  const byMember = Map.groupBy(rows, ({ memberId }) => memberId)
  const required = (await listCompletions(ctx, memberIds, year)).filter(({ isRequired }) => isRequired)
  return {
    year,
    items: roster.map(({ memberId, name }) => {
      const credits = withoutOverlaps(byMember.get(memberId) ?? [], gatherings)
      const trained = classes.filter((one) => one.memberId === memberId)
      const records = withDailyLimit([...credits, ...trained], year, branch.county)
      const learning = calculateStudyProgress(records, leaders.has(memberId), year, dayOf(ctx.now), branch.county)
      const online = required.filter((one) => one.memberId === memberId)
      return {
        memberId,
        name,
        gatherings: credits.length,
        classes: trained.length,
        learning,
        onlineTenths: sumTenths(online, year, branch.county),
      }
    }),
  }
}

/** `calculateBranchLedgers` with an audit row. */
export async function listBranchLedgers(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  branch: Node,
  year: string,
): Promise<ReturnsOf<typeof listLedgers>> {
  const ledgers = await calculateBranchLedgers(ctx, services, branch, year)
  ctx.audit({ operation: 'study.listLedgers', county: branch.county, subjectId: branch.id, rows: ledgers.items.length })
  return ledgers
}
