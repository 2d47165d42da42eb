/**
 * Queries for the rows behind each fact. The value of a fact is its row count.
 * The rows cover the unit and all organisations below it, including dissolved ones: the records of a merged branch stay with that branch
 * and count once. The queries read only data that the unit itself may read, so office, experts and unit get the same values.
 */
import type { z } from 'zod'
import type { Fact, FactRow } from '#contract/appraisal/facts'
import { dutiesOfYear } from '#modules/party-life/duties'
import { factsOf } from '#modules/directory/organisations'
import { type Context, type RawBuilder, Scope, sql } from '#platform'
import { dayOf, gatheringKinds, kindsWithDuties, yearEnd } from '#rules'

type Row = z.output<typeof FactRow> & { kinds?: readonly string[] }

interface Asked {
  ctx: Context
  year: number
  first: string
  /** The last day of the year, or today for the current year. */
  last: string
  /** SQL: is the organisation `o` the unit or below it? */
  isInside: RawBuilder<boolean>
}
type Source = (asked: Asked) => Promise<Row[]>

const say = (zh: RawBuilder<unknown>, en: RawBuilder<unknown>) => sql`jsonb_build_object('zh', ${zh}, 'en', ${en})`

/**
 * Builds a source that runs a subquery for each organisation.
 * @param rows selects `day`, `what` and `lacks` (true for a shortcoming) for organisation `o`, plus `kinds` if facts filter by kind
 */
const each =
  (rows: (asked: Asked) => RawBuilder<unknown>): Source =>
  (asked) =>
    asked.ctx.query(sql<Row>`
      select o.short_name as organisation_name, r.* from organisations.organisation o cross join lateral (${rows(asked)}) r
      where ${asked.isInside} and o.kind <> 'GROUP' order by o.path`)

/** A duty period counts only once it is met or missed. A duty that can still be done or recorded does not lower the score. */
const duties: Source = async ({ ctx, year, isInside }) => {
  const ids = await ctx.query(sql<{ id: string }>`select id from organisations.organisation o where ${isInside}`)
  const organisations = await factsOf(
    ctx,
    ids.map(({ id }) => id),
    kindsWithDuties,
  )
  const names = new Map(organisations.map(({ id, name }) => [id, name]))
  return (await dutiesOfYear(ctx, organisations, year))
    .filter(({ state }) => ['MET', 'MET_LATE_ENTRY', 'MISSED'].includes(state))
    .map(({ organisationId, ruleId, state, metOn, periodEnd, sentence, gatheringIds }) => ({
      organisationName: names.get(organisationId) ?? '',
      day: metOn ?? periodEnd,
      what: sentence,
      lacks: state === 'MISSED',
      gatheringIds,
      kinds: [ruleId],
    }))
}

const kindsInWords = JSON.stringify(gatheringKinds, [...Object.keys(gatheringKinds), 'zh', 'en'])

/** A title may contain a person's name, so a row shows only the kind of gathering and the attendance. */
const gatherings = each(
  ({ first, last }) => sql`
    select g.held_on as day, not bool_and(s.valid) as lacks, array[g.id] as gathering_ids,
      array_agg(s.kind) filter (where s.valid) || case when g.late_entry then array['LATE'] end as kinds,
      ${say(
        sql`format('%s：应到%s人，实到%s人%s', string_agg(k.words ->> 'zh', '、' order by s.place), g.expected, g.present, case when g.late_entry then '（补录）' end)`,
        sql`format('%s: %s of %s came%s', string_agg(k.words ->> 'en', ', ' order by s.place), g.present, g.expected, case when g.late_entry then ' (recorded late)' end)`,
      )} as what
    from meetings.gathering g join meetings.segment s on s.county = g.county and s.gathering_id = g.id
    cross join lateral (select ${kindsInWords}::jsonb -> s.kind as words) k
    where g.county = o.county and g.organisation_id = o.id and g.held_on between ${first} and ${last} and g.state in ('CONFIRMED', 'ARCHIVED')
    group by g.county, g.id`,
)

const livesOn = (day: string) => sql`o.established_on <= ${day} and (o.dissolved_on is null or o.dissolved_on > ${day})`

const branches = each(
  ({ last }) => sql`
    select o.established_on as day, false as lacks, ${say(sql`'成立'`, sql`'Founded'`)} as what
    where o.kind in ('BRANCH', 'JOINT_BRANCH', 'TEMP_BRANCH', 'FLOATING_ORG') and ${livesOn(last)}`,
)

const terms = each(
  ({ last }) => sql`
    select start_on as day, until < ${last} as lacks, ${say(sql`'任期至' || until`, sql`'In office until ' || until`)} as what
    from organisations.term t cross join lateral (select coalesce(extended_to, nominal_end_on) as until) u
    where t.organisation_id = o.id and start_on <= ${last} and ${livesOn(last)} order by seq desc limit 1`,
)

/** One row per completed month, starting at the first month with dues in the ledger. Payers are not read. A merger combines two ledgers. */
const duesMonths = each(
  ({ ctx, first, last }) => sql`
    with paid as (
      select m ->> 'month' as month, sum((m ->> 'fen')::bigint) as fen from dues.entry e cross join jsonb_array_elements(e.months) m
      where e.organisation_id = o.id and e.kind = 'DUES' group by 1)
    select ends as day, coalesce(p.fen, 0) <= 0 as lacks,
      case when p.fen > 0 then ${say(sql`'这个月的党费已收'`, sql`'The dues of this month were collected'`)}
        else ${say(sql`'这个月的党费没有入账'`, sql`'No dues of this month are in the book'`)} end as what
    from generate_series(1, 12) n cross join lateral (select (${first}::date + n * interval '1 month')::date - 1 as ends) d
    left join paid p on p.month = to_char(ends, 'YYYY-MM')
    where ends <= ${last} and ends < ${dayOf(ctx.now)} and to_char(ends, 'YYYY-MM') >= (select min(month) from paid)
      and (o.dissolved_on is null or o.dissolved_on > ends)`,
)

/** Rectifications verified in the year, and those that fell due in or before the year and were not reported as done. */
const rectifications = each(
  ({ ctx, first, last }) => sql`
    select coalesce(k.closed_on, t.due_on) as day, k.closed_on is null or k.closed_on > ${last} as lacks,
      case when k.closed_on <= ${last} then ${say(sql`'整改事项' || k.number || '已核实'`, sql`'Rectification ' || k.number || ' was verified'`)}
        else ${say(sql`'整改事项' || k.number || '到期未办结'`, sql`'Rectification ' || k.number || ' is overdue'`)} end as what
    from cases.case k left join lateral (
      select min(due_on) as due_on from cases.turn where county = k.county and case_id = k.id and side = 'owner'
        and due_on < ${dayOf(ctx.now)} and due_on <= ${last} and (done_on is null or done_on > ${last})) t on true
    where k.received_by = o.id and k.procedure = 'rectification' and (k.closed_on between ${first} and ${last} or t.due_on is not null)`,
)

const admissions = each(
  ({ first, last }) => sql`
    select admitted_on as day, false as lacks, ${say(sql`'接收1名预备党员'`, sql`'One admission'`)} as what from admission.way w
    where w.county = o.county and w.organisation_id = o.id and admitted_on between ${first} and ${last}`,
)

/** Floating members who are still away. */
const floating = each(
  ({ first, last }) => sql`
    select out_on as day, not p.took_part as lacks,
      case when p.took_part then ${say(sql`'1名党员外出，在外参加了活动'`, sql`'One member away, who took part there'`)}
        else ${say(sql`'1名党员外出，还没有在外参加活动的记录'`, sql`'One member away, with no gathering on record there'`)} end as what
    from floating.registration r cross join lateral (select exists (
      select from floating.participation p where p.county = r.county and p.member_id = r.member_id and p.path = r.path
        and attendance = 'PRESENT' and on_day between ${first} and ${last}) as took_part) p
    where r.path = o.path and r.state not in ('RETURNED', 'CLOSED') and out_on <= ${last}`,
)

const guests = each(
  ({ first, last }) => sql`
    select on_day as day, false as lacks, ${say(sql`count(*) || '名流入党员参加'`, sql`'Floating members who took part: ' || count(*)`)} as what
    from floating.participation p where p.host_path = o.path and attendance = 'PRESENT' and on_day between ${first} and ${last}
    group by gathering_id, on_day`,
)

type Test = (row: Row) => boolean
const all: Test = () => true
const good: Test = ({ lacks }) => !lacks
const isOf =
  (kind: string): Test =>
  ({ kinds }) =>
    kinds?.includes(kind) === true
const met =
  (kind: string): Test =>
  (row) =>
    isOf(kind)(row) && good(row)

const queries: Readonly<Record<Fact, readonly [Source, Test]>> = {
  generalOwed: [duties, isOf('MEET-GENERAL')],
  generalMet: [duties, met('MEET-GENERAL')],
  committeeOwed: [duties, isOf('MEET-COMMITTEE')],
  committeeMet: [duties, met('MEET-COMMITTEE')],
  groupOwed: [duties, isOf('MEET-GROUP')],
  groupMet: [duties, met('MEET-GROUP')],
  themeOwed: [duties, isOf('MEET-THEME')],
  themeMet: [duties, met('MEET-THEME')],
  lifeOwed: [duties, isOf('LIFE-ORG-MEETING')],
  lifeMet: [duties, met('LIFE-ORG-MEETING')],
  reviewOwed: [duties, isOf('LIFE-REVIEW')],
  reviewMet: [duties, met('LIFE-REVIEW')],
  gatherings: [gatherings, all],
  gatheringsValid: [gatherings, good],
  gatheringsLate: [gatherings, isOf('LATE')],
  lectures: [gatherings, isOf('PARTY_LECTURE')],
  branches: [branches, all],
  terms: [terms, all],
  termsInTime: [terms, good],
  duesMonths: [duesMonths, all],
  duesCollected: [duesMonths, good],
  rectificationsDue: [rectifications, all],
  rectificationsDone: [rectifications, good],
  admissions: [admissions, all],
  floatingOut: [floating, all],
  floatingTookPart: [floating, good],
  guestGatherings: [guests, all],
}

/**
 * Creates a reader for one unit's records in one year.
 * @returns a function that gives the rows of a fact; a query shared by several facts runs once
 */
export function recordsOf(ctx: Context, unitPath: string, year: number): (fact: Fact) => Promise<Row[]> {
  const [today, end] = [dayOf(ctx.now), yearEnd(year)]
  const asked = { ctx, year, first: `${year}-01-01`, last: today < end ? today : end, isInside: new Scope(unitPath).covers(sql`o.path`) }
  const known = new Map<Source, Promise<Row[]>>()
  return async (fact) => {
    const [source, test] = queries[fact]
    const rows = known.get(source) ?? source(asked)
    known.set(source, rows)
    return (await rows).filter(test)
  }
}
