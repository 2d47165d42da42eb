/**
 * Queries for the rows behind each fact. The value of a fact is its row count.
 * The rows cover the unit and all organisations below it, including dissolved ones: the records of a merged branch stay with that branch
 * and count once. The queries read only data that the unit itself may read, so office, experts and unit get the same values.
 */
import type { z } from 'zod'
import type { Fact, FactRow } from '#contract/appraisal/facts'
import { dutiesOfYear } from '#modules/party-life/duties'
import { loadOrganisationFacts } from '#modules/directory/organisations'
import { type Context, type RawBuilder, Scope, sql } from '#platform'
import { dayOf, gatheringKinds, kindsWithDuties, yearEnd } from '#rules'

type Row = z.output<typeof FactRow> & { kinds?: readonly string[] }

interface FactParams {
  ctx: Context
  year: number
  first: string
  /** The last day of the year, or today for the current year. */
  last: string
  /** SQL: is the organisation `o` the unit or below it? */
  isInside: RawBuilder<boolean>
}
type FactSource = (params: FactParams) => Promise<Row[]>

const localizedSql = (zh: RawBuilder<unknown>, en: RawBuilder<unknown>) => sql`jsonb_build_object('zh', ${zh}, 'en', ${en})`

/**
 * Builds a source that runs a subquery for each organisation.
 * @param rows selects `day`, `what` and `lacks` (true for a shortcoming) for organisation `o`, plus `kinds` if facts filter by kind
 */
const perOrganisation =
  (rows: (params: FactParams) => RawBuilder<unknown>): FactSource =>
  (params) =>
    params.ctx.query(sql<Row>`
      select o.short_name as organisation_name, r.* from organisations.organisation o cross join lateral (${rows(params)}) r
      where ${params.isInside} and o.kind <> 'GROUP' order by o.path`)

/** A duty period counts only once it is met or missed. A duty that can still be done or recorded does not lower the score. */
const duties: FactSource = async ({ ctx, year, isInside }) => {
  const ids = await ctx.query(sql<{ id: string }>`select id from organisations.organisation o where ${isInside}`)
  const organisations = await loadOrganisationFacts(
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

const kindLabelsJson = JSON.stringify(gatheringKinds, [...Object.keys(gatheringKinds), 'zh', 'en'])

/** A title may contain a person's name, so a row shows only the kind of gathering and the attendance. */
const gatherings = perOrganisation(
  ({ first, last }) => sql`
    select g.held_on as day, not bool_and(s.valid) as lacks, array[g.id] as gathering_ids,
      array_agg(s.kind) filter (where s.valid) || case when g.late_entry then array['LATE'] end as kinds,
      ${localizedSql(
        sql`format('%s：应到%s人，实到%s人%s', string_agg(k.words ->> 'zh', '、' order by s.place), g.expected, g.present, case when g.late_entry then '（补录）' end)`,
        sql`format('%s: %s of %s came%s', string_agg(k.words ->> 'en', ', ' order by s.place), g.present, g.expected, case when g.late_entry then ' (recorded late)' end)`,
      )} as what
    from meetings.gathering g join meetings.segment s on s.county = g.county and s.gathering_id = g.id
    cross join lateral (select ${kindLabelsJson}::jsonb -> s.kind as words) k
    where g.county = o.county and g.organisation_id = o.id and g.held_on between ${first} and ${last} and g.state in ('CONFIRMED', 'ARCHIVED')
    group by g.county, g.id`,
)

const existsOn = (day: string) => sql`o.established_on <= ${day} and (o.dissolved_on is null or o.dissolved_on > ${day})`

const branches = perOrganisation(
  ({ last }) => sql`
    select o.established_on as day, false as lacks, ${localizedSql(sql`'成立'`, sql`'Founded'`)} as what
    where o.kind in ('BRANCH', 'JOINT_BRANCH', 'TEMP_BRANCH', 'FLOATING_ORG') and ${existsOn(last)}`,
)

const terms = perOrganisation(
  ({ last }) => sql`
    select start_on as day, until < ${last} as lacks, ${localizedSql(sql`'任期至' || until`, sql`'In office until ' || until`)} as what
    from organisations.term t cross join lateral (select coalesce(extended_to, nominal_end_on) as until) u
    where t.organisation_id = o.id and start_on <= ${last} and ${existsOn(last)} order by seq desc limit 1`,
)

/** One row per completed month, starting at the first month with dues in the ledger. Payers are not read. A merger combines two ledgers. */
const duesMonths = perOrganisation(
  ({ ctx, first, last }) => sql`
    with paid as (
      select m ->> 'month' as month, sum((m ->> 'fen')::bigint) as fen from dues.entry e cross join jsonb_array_elements(e.months) m
      where e.organisation_id = o.id and e.kind = 'DUES' group by 1)
    select ends as day, coalesce(p.fen, 0) <= 0 as lacks,
      case when p.fen > 0 then ${localizedSql(sql`'当月党费已收缴'`, sql`'The dues of this month were collected'`)}
        else ${localizedSql(sql`'当月党费未入账'`, sql`'No dues of this month are in the book'`)} end as what
    from generate_series(1, 12) n cross join lateral (select (${first}::date + n * interval '1 month')::date - 1 as ends) d
    left join paid p on p.month = to_char(ends, 'YYYY-MM')
    where ends <= ${last} and ends < ${dayOf(ctx.now)} and to_char(ends, 'YYYY-MM') >= (select min(month) from paid)
      and (o.dissolved_on is null or o.dissolved_on > ends)`,
)

/** Rectifications verified in the year, and those that fell due in or before the year and were not reported as done. */
const rectifications = perOrganisation(
  ({ ctx, first, last }) => sql`
    select coalesce(k.closed_on, t.due_on) as day, k.closed_on is null or k.closed_on > ${last} as lacks,
      case when k.closed_on <= ${last} then ${localizedSql(sql`'整改事项' || k.number || '已核实'`, sql`'Rectification ' || k.number || ' was verified'`)}
        else ${localizedSql(sql`'整改事项' || k.number || '到期未办结'`, sql`'Rectification ' || k.number || ' is overdue'`)} end as what
    from cases.case k left join lateral (
      select min(due_on) as due_on from cases.turn where county = k.county and case_id = k.id and side = 'owner'
        and due_on < ${dayOf(ctx.now)} and due_on <= ${last} and (done_on is null or done_on > ${last})) t on true
    where k.received_by = o.id and k.procedure = 'rectification' and (k.closed_on between ${first} and ${last} or t.due_on is not null)`,
)

const admissions = perOrganisation(
  ({ first, last }) => sql`
    select admitted_on as day, false as lacks, ${localizedSql(sql`'接收1名预备党员'`, sql`'One admission'`)} as what from admission.way w
    where w.county = o.county and w.organisation_id = o.id and admitted_on between ${first} and ${last}`,
)

/** Floating members who are still away. */
const floating = perOrganisation(
  ({ first, last }) => sql`
    select out_on as day, not p.took_part as lacks,
      case when p.took_part then ${localizedSql(sql`'1名党员外出，在外参加了活动'`, sql`'One member away, who took part there'`)}
        else ${localizedSql(sql`'1名党员外出，还没有在外参加活动的记录'`, sql`'One member away, with no gathering on record there'`)} end as what
    from floating.registration r cross join lateral (select exists (
      select from floating.participation p where p.county = r.county and p.member_id = r.member_id and p.path = r.path
        and attendance = 'PRESENT' and on_day between ${first} and ${last}) as took_part) p
    where r.path = o.path and r.state not in ('RETURNED', 'CLOSED') and out_on <= ${last}`,
)

const guests = perOrganisation(
  ({ first, last }) => sql`
    select on_day as day, false as lacks, ${localizedSql(sql`count(*) || '名流入党员参加'`, sql`'Floating members who took part: ' || count(*)`)} as what
    from floating.participation p where p.host_path = o.path and attendance = 'PRESENT' and on_day between ${first} and ${last}
    group by gathering_id, on_day`,
)

type RowFilter = (row: Row) => boolean
const anyRow: RowFilter = () => true
const isSatisfactory: RowFilter = ({ lacks }) => !lacks
const hasKind =
  (kind: string): RowFilter =>
  ({ kinds }) =>
    kinds?.includes(kind) === true
const isDutyMet =
  (kind: string): RowFilter =>
  (row) =>
    hasKind(kind)(row) && isSatisfactory(row)

const queries: Readonly<Record<Fact, readonly [FactSource, RowFilter]>> = {
  generalOwed: [duties, hasKind('MEET-GENERAL')],
  generalMet: [duties, isDutyMet('MEET-GENERAL')],
  committeeOwed: [duties, hasKind('MEET-COMMITTEE')],
  committeeMet: [duties, isDutyMet('MEET-COMMITTEE')],
  groupOwed: [duties, hasKind('MEET-GROUP')],
  groupMet: [duties, isDutyMet('MEET-GROUP')],
  themeOwed: [duties, hasKind('MEET-THEME')],
  themeMet: [duties, isDutyMet('MEET-THEME')],
  lifeOwed: [duties, hasKind('LIFE-ORG-MEETING')],
  lifeMet: [duties, isDutyMet('LIFE-ORG-MEETING')],
  reviewOwed: [duties, hasKind('LIFE-REVIEW')],
  reviewMet: [duties, isDutyMet('LIFE-REVIEW')],
  gatherings: [gatherings, anyRow],
  gatheringsValid: [gatherings, isSatisfactory],
  gatheringsLate: [gatherings, hasKind('LATE')],
  lectures: [gatherings, hasKind('PARTY_LECTURE')],
  branches: [branches, anyRow],
  terms: [terms, anyRow],
  termsInTime: [terms, isSatisfactory],
  duesMonths: [duesMonths, anyRow],
  duesCollected: [duesMonths, isSatisfactory],
  rectificationsDue: [rectifications, anyRow],
  rectificationsDone: [rectifications, isSatisfactory],
  admissions: [admissions, anyRow],
  floatingOut: [floating, anyRow],
  floatingTookPart: [floating, isSatisfactory],
  guestGatherings: [guests, anyRow],
}

/**
 * Creates a reader for one unit's records in one year.
 * @returns a function that gives the rows of a fact; a query shared by several facts runs once
 */
export function createFactReader(ctx: Context, unitPath: string, year: number): (fact: Fact) => Promise<Row[]> {
  const [today, end] = [dayOf(ctx.now), yearEnd(year)]
  const params = { ctx, year, first: `${year}-01-01`, last: today < end ? today : end, isInside: new Scope(unitPath).covers(sql`o.path`) }
  const cache = new Map<FactSource, Promise<Row[]>>()
  return async (fact) => {
    const [source, filter] = queries[fact]
    const rows = cache.get(source) ?? source(params)
    cache.set(source, rows)
    return (await rows).filter(filter)
  }
}
