/** Scoped duty queries: lists, counts and dashboard totals. */
import type { z } from 'zod'
import { type Duty, dutyGroups, dutyStates, type listDuties, type summariseDuties } from '#contract/party-life/duties'
import type { countDuties } from '#contract/party-life/supervision'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { namesOf } from '#modules/directory/organisations'
import { type Context, invalidCursor, isDay, matchesSearch, type MeasureSource, type Node, type RawBuilder, Scope, sql } from '#platform'
import { citeRuleVersion, dayOf, endOfMonth, findRule, gatheringKindForRule, findRuleVersion } from '#rules'
import { findStateName, shortNames } from './labels.ts'
import { isToRecordSql, isToRemindSql, lastDaySql, urgencySql } from './urgency.ts'

type Row = Omit<z.output<typeof Duty>, 'organisationName' | 'ruleName' | 'citation' | 'kind' | 'reminder' | 'dueOn'> & {
  dueOn: string | null
  path: string
  urgency: number
  isToRecord: boolean
  reminder: z.output<typeof Duty>['reminder'] | null
}

/** SQL: joins the reminder `r` to the duty `d`. */
export const isReminderOfDuty = sql`(r.county, r.organisation_id, r.rule_id, r.period) = (d.county, d.organisation_id, d.rule_id, d.period)`

/** A reminder of a year-end step has this prefix and the step as its `rule_id` (yearEnd.ts). */
export const stepPrefix = 'YEAR-END-'

/** SQL: `r` is the reminder of the duty `d`, or of the year-end step for the same work. */
const remindsOfDuty = sql`(r.county, r.organisation_id, r.period) = (d.county, d.organisation_id, d.period) and r.rule_id in (d.rule_id,
  ${stepPrefix}::text || case d.rule_id when 'LIFE-ORG-MEETING' then 'MEETING' when 'LIFE-REVIEW' then 'REVIEW' end)`

/** SQL: `Duty.reminder` of the duty `d`, or null. */
export const reminderSql = sql`(
  select jsonb_build_object('at', r.sent_at, 'name', r.sender_name, 'organisationName', r.sender_organisation)
  from duties.reminder r where ${remindsOfDuty} order by r.sent_at desc limit 1)`

interface Cursor {
  path: string
  periodEnd: string
  ruleId: string
  urgency: number
}

const encodeCursor = ({ path, periodEnd, ruleId, urgency }: Cursor) =>
  Buffer.from(`${path} ${periodEnd} ${ruleId} ${urgency}`).toString('base64url')

function decodeCursor(cursor: string): Cursor {
  const parts = /^((?:[0-9a-z]+\/)+) (\d{4}-\d\d-\d\d) ([A-Z0-9-]+)(?: (\d))?$/.exec(Buffer.from(cursor, 'base64url').toString())
  const [, path = '', periodEnd, ruleId = '', urgency = 0] = parts ?? []
  if (!isDay(periodEnd)) throw invalidCursor()
  return { path, periodEnd, ruleId, urgency: Number(urgency) }
}

/**
 * Returns a rule's name, the gathering kind that meets it, and its citation. A rule removed from `rules.json` is named by its id.
 * @param version the rule version used for the duty; defaults to the general version
 */
export const describeDutyRule = (ruleId: string, version = '') => {
  const found = findRuleVersion(ruleId, version) ?? findRule(ruleId)
  return {
    ruleName: found?.name_zh ?? ruleId,
    shortName: shortNames[ruleId],
    kind: gatheringKindForRule(ruleId),
    citation: found === undefined ? '' : citeRuleVersion(found).zh,
  }
}

function matchesState(filter: NonNullable<QueryOf<typeof listDuties>['state']>, today: string): RawBuilder<boolean> {
  if (filter in dutyGroups) return sql`state = any(${dutyGroups[filter as keyof typeof dutyGroups]}::text[])`
  if (filter === 'TO_RECORD' || filter === 'ENDING_SOON')
    return sql`${matchesState('DUE_SOON', today)} and ${isToRecordSql(today)} = ${filter === 'TO_RECORD'}`
  // Repeats the predicate of the partial index so that PostgreSQL can use it.
  return filter === 'DUE_SOON' || filter === 'MISSED' ? sql`state = ${filter} and state in ('DUE_SOON', 'MISSED')` : sql`state = ${filter}`
}

/** SQL: the condition on the duty `d` that the list and its counts share. */
function matchesFilter(ctx: Context, node: Node, query: QueryOf<typeof countDuties>): RawBuilder<boolean> {
  const today = dayOf(ctx.now)
  const conditions: RawBuilder<boolean>[] = [
    query.reach === 'own' ? sql<boolean>`county = ${node.county} and organisation_id = ${node.id}` : new Scope(node.path).covers(sql`path`),
    ...(query.state === undefined ? [] : [matchesState(query.state, today)]),
    ...(query.toRemind === undefined ? [] : [isToRemindSql(ctx.post.node, today)]),
    ...(query.ruleId === undefined ? [] : [sql<boolean>`rule_id = ${query.ruleId}`]),
    ...(query.endsIn === undefined
      ? []
      : [
          sql<boolean>`period <> '-' and period_end between ${`${query.endsIn}-01`} and ${endOfMonth(`${query.endsUntil ?? query.endsIn}-01`)}`,
        ]),
    ...(query.period === undefined ? [] : [sql<boolean>`period = ${query.period}`]),
    ...(query.from === undefined ? [] : [sql<boolean>`period_end >= ${query.from}`]),
    ...(query.dueFrom === undefined ? [] : [sql<boolean>`${lastDaySql} >= ${query.dueFrom}`]),
    ...(query.until === undefined ? [] : [sql<boolean>`period_start <= ${query.until}`]),
  ]
  if (query.reminded !== undefined)
    conditions.push(sql`exists (select from duties.reminder r where ${remindsOfDuty}) = ${query.reminded === 'true'}`)
  if (query.q)
    conditions.push(sql`exists (select from organisations.organisation o
      where o.id = d.organisation_id and ${matchesSearch({ names: [sql`o.short_name`, sql`o.name`] }, query.q)})`)
  return sql<boolean>`${sql.join(conditions, sql` and `)}`
}

/** Counts the rows that `list` returns for this filter, by rule and state. */
export async function countListed(ctx: Context, node: Node, query: QueryOf<typeof countDuties>): Promise<ReturnsOf<typeof countDuties>> {
  const rows = await ctx.query(sql<Pick<Row, 'ruleId' | 'state'> & { count: number; toRecord: number }>`
    select rule_id, state, count(*)::int as count, (count(*) filter (where ${isToRecordSql(dayOf(ctx.now))}))::int as to_record
    from duties.duty d where ${matchesFilter(ctx, node, query)} group by 1, 2 order by 1, 2`)
  return {
    items: rows.map((row) => {
      const { ruleName, shortName, kind } = describeDutyRule(row.ruleId)
      return { ...row, ruleName, shortName, kind }
    }),
  }
}

function isAfter({ path, periodEnd, ruleId, urgency }: Cursor, byUrgency: RawBuilder<number> | undefined): RawBuilder<boolean> {
  if (byUrgency) return sql`(${byUrgency}, period_end, path, rule_id) > (${urgency}::int, ${periodEnd}::date, ${path}, ${ruleId})`
  return sql`path >= ${path} and (path > ${path} or period_end < ${periodEnd} or (period_end = ${periodEnd} and rule_id > ${ruleId}))`
}

/** Lists the duties of a node or its subtree: by urgency, or by organisation and then latest period first. */
export async function list(ctx: Context, node: Node, query: QueryOf<typeof listDuties>): Promise<ReturnsOf<typeof listDuties>> {
  const today = dayOf(ctx.now)
  const byUrgency = query.order === 'urgency' ? urgencySql(today) : undefined
  const conditions = [
    matchesFilter(ctx, node, query),
    ...(query.cursor === undefined ? [] : [isAfter(decodeCursor(query.cursor), byUrgency)]),
  ]
  const rows = await ctx.query(sql<Row>`
    select organisation_id, county, path, rule_id, period, period_start, period_end, due_on, state, required, done, gathering_ids, why, rule_version,
      ${reminderSql} as reminder, ${byUrgency ?? sql`0`} as urgency, ${isToRecordSql(today)} as is_to_record
    from duties.duty d where ${sql.join(conditions, sql` and `)}
    order by ${byUrgency ? sql`urgency, period_end, path` : sql`path, period_end desc`}, rule_id limit ${query.limit + 1}`)
  const page = rows.slice(0, query.limit)
  const last = rows.length > query.limit ? page.at(-1) : undefined
  const names = await namesOf(ctx, [...new Set(page.map((row) => row.organisationId))])
  return {
    items: page.map(({ path: _path, urgency: _urgency, isToRecord, reminder, dueOn, ...row }) => ({
      ...row,
      ...(dueOn !== null && { dueOn }),
      ...(reminder && { reminder }),
      ...describeDutyRule(row.ruleId, row.ruleVersion),
      stateName: findStateName({ ...row, isToRecord }),
      organisationName: names.get(row.organisationId) ?? '',
    })),
    next: last === undefined ? null : encodeCursor(last),
  }
}

export interface YearlyDutyTotal {
  organisationId: string
  path: string
  ruleId: string
  required: number
  done: number
  missed: number
}

const isInYear = (node: Node, year: number): RawBuilder<unknown> =>
  sql`${new Scope(node.path).covers(sql`path`)} and period <> '-' and period_end between ${`${year}-01-01`} and ${`${year}-12-31`}`

const sumDuties = (ctx: Context, condition: RawBuilder<unknown>): Promise<YearlyDutyTotal[]> =>
  ctx.query(sql<YearlyDutyTotal>`
    select organisation_id, path, rule_id, sum(required)::int as required, sum(done)::int as done,
      (count(*) filter (where state = 'MISSED'))::int as missed
    from duties.duty where ${condition} group by 1, 2, 3 order by path, rule_id`)

/** Sums a year's duties per organisation and rule in this subtree, ordered by path. */
export const sumDutiesForYear = (ctx: Context, node: Node, year: number): Promise<YearlyDutyTotal[]> => sumDuties(ctx, isInYear(node, year))

/** Like `sumDutiesForYear`, for the next `limit` organisations after a path. */
export function sumDutiesForYearAfter(ctx: Context, node: Node, year: number, path: string, limit: number): Promise<YearlyDutyTotal[]> {
  const isLater = sql`${isInYear(node, year)} and path > ${path}`
  const lastPath = sql`select max(path) from (select distinct path from duties.duty where ${isLater} order by path limit ${limit}) batch`
  return sumDuties(ctx, sql`${isLater} and path <= (${lastPath})`)
}

/** Counts the organisations that `sumDutiesForYear` returns. */
export async function countOrganisationsWithDuties(ctx: Context, node: Node, year: number): Promise<number> {
  const { count } = await ctx.get(sql<{ count: number }>`
    select count(*) from (select distinct path from duties.duty where ${isInYear(node, year)}) paths`)
  return count
}

/** Counts the subtree's duties by state, for the periods that contain a day. Returns no organisation names or rankings. */
export async function countDutiesByState(ctx: Context, node: Node, on: string | undefined): Promise<ReturnsOf<typeof summariseDuties>> {
  const day = on ?? dayOf(ctx.now)
  const rows = await ctx.query(sql<{ ruleId: string; period: string; state: (typeof dutyStates)[number]; count: number }>`
    select rule_id, period, state, count(*)::int as count from duties.duty
    where ${new Scope(node.path).covers(sql`path`)} and ((period = '-' and ${on === undefined}) or (period <> '-' and period_end >= ${day} and period_start <= ${day}))
    group by 1, 2, 3 order by 1, 2`)
  const groups = Map.groupBy(rows, ({ ruleId, period }) => `${ruleId} ${period}`)
  return {
    items: [...groups.values()].flatMap((group) => {
      const [first] = group
      if (first === undefined) return []
      const rule = describeDutyRule(first.ruleId)
      const zeroCounts = Object.fromEntries(dutyStates.map((state) => [state, 0])) as Record<(typeof dutyStates)[number], number>
      const counts = group.reduce((sofar, { state, count }) => ({ ...sofar, [state]: count }), zeroCounts)
      return [{ ruleId: first.ruleId, ...rule, period: first.period, counts }]
    }),
  }
}

/**
 * Dashboard measures. A duty counts in the month in which its period ends. Duties that have no period, do not apply or are exempt are not
 * counted.
 */
export const measures: readonly MeasureSource[] = [
  {
    span: 'month',
    rows: (among, since) => sql`
      select d.county, d.organisation_id, to_char(d.period_end, 'YYYY-MM') as period, m.measure, count(*) as value
      from duties.duty d
      join (values ('dutiesMet', ${dutyGroups.DONE}::text[]), ('dutiesDue', ${dutyGroups.OPEN}::text[]), ('dutiesMissed', array['MISSED'])) m(measure, states)
        on d.state = any(m.states)
      where d.period <> '-' and d.period_end >= ${since || '0001-01-01'} and ${among === undefined ? sql`true` : sql`(d.county, d.organisation_id) in (${among})`}
      group by 1, 2, 3, 4`,
  },
  {
    // Must match `dayMet`.
    span: 'day',
    rows: (among, since) => sql`
      select d.county, d.organisation_id, to_char(greatest(least(d.met_on, d.period_end), date_trunc('month', d.period_end)::date), 'YYYY-MM-DD') as period, 'day.dutiesMet' as measure, 1 as value
      from duties.duty d
      where d.period <> '-' and d.met_on is not null and d.period_end >= ${since || '0001-01-01'} and ${among === undefined ? sql`true` : sql`(d.county, d.organisation_id) in (${among})`}`,
  },
]
