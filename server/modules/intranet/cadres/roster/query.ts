/** The combined search over `cadres.summary`. Callers log the access. */
import { ethnicities, listMinorityCodes } from '#contract/codes'
import { educationTiers, levels, sexes } from '#contract/intranet/personnel'
import { type Criteria, type RosterColumn, type RosterRow, textCriteria, yearCriteria } from '#contract/intranet/roster'
import { type Context, matchesSearch, type Node, type RawBuilder, relation, sql, type TableRow, validationError } from '#platform'
import { addYears, dayOf, yearsOld } from '#rules'
import type { Versions } from '../decisions/record.ts'
import { formatDottedMonth } from '../form/content.ts'
import { buildSummariesAsOf, refreshSummaries } from './summary.ts'
import { orderVersionsByList } from './orderVersions.ts'

type Condition = RawBuilder<unknown>
type Summary = TableRow<'cadres.summary'>

const columnOf = (key: string): Condition => sql.ref(`s.${key.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)}`)
const yearColumns = {
  age: 'bornOn',
  postYears: 'postSince',
  levelYears: 'levelSince',
  workYears: 'workingSince',
  partyYears: 'partyYearsSince',
}

/** Words separated by spaces must all occur in one of the columns. Of words separated by 、 or a comma, one must. */
function wordConditions(text: string, texts: readonly string[], names: readonly string[] = []): Condition[] {
  const groups = text.replaceAll(/\s*[、，,]\s*/g, '、').split(/\s+/)
  return groups.flatMap((group) => {
    const tests = group
      .split('、')
      .filter(Boolean)
      .map((word) => matchesSearch({ names: names.map(columnOf), texts: texts.map(columnOf) }, word))
    return tests.length === 0 ? [] : [sql`(${sql.join(tests, sql` or `)})`]
  })
}

function yearConditions(criteria: Criteria, today: string): Condition[] {
  return yearCriteria.flatMap((key) => {
    const [min, max, since] = [criteria[`${key}Min`], criteria[`${key}Max`], columnOf(yearColumns[key])]
    const { zh, en } = yearCriteria.words[key]
    if ((min ?? 0) > (max ?? Infinity))
      throw validationError('INVALID', `query.${key}Max`, `${zh}的上限不能小于下限。`, `${en}: the maximum is below the minimum.`)
    return [
      // A maximum alone must not find a probationary member, whose years begin in the future.
      ...((min ?? max) === undefined ? [] : [sql`${since} <= ${addYears(today, -(min ?? 0))}::date`]),
      ...(max === undefined ? [] : [sql`${since} > ${addYears(today, -max - 1)}::date`]),
    ]
  })
}

function conditionsOf(criteria: Criteria, today: string): Condition[] {
  const { q = '', unitId, sex, level, education, fullTimeEducation, minority, nonParty, servant, former } = criteria
  const fixed = [
    unitId && sql`${unitId}::uuid = any(s.unit_ids)`,
    sex && sql`s.sex = ${sex}`,
    level && sql`s.level_index = ${levels.indexOf(level)}`,
    education && sql`s.education_index >= ${educationTiers.indexOf(education)}`,
    fullTimeEducation && sql`s.full_time_index >= ${educationTiers.indexOf(fullTimeEducation)}`,
    minority && sql`s.ethnicity = any(${listMinorityCodes().map((code) => ethnicities.words[code]?.zh)}::text[])`,
    nonParty && sql`s.politics not like '%党员'`,
    servant && sql`s.is_servant`,
    // A file without any career is new, not that of a former cadre.
    former === undefined && sql`(s.level_index is not null or s.is_servant or s.career = '')`,
  ]
  return [
    ...fixed.filter((condition) => typeof condition === 'object'),
    ...yearConditions(criteria, today),
    ...textCriteria.flatMap((key) => wordConditions(criteria[key] ?? '', [key === 'title' ? 'post' : key])),
    ...wordConditions(q, /^[a-z\s]+$/i.test(q) ? ['post', 'school'] : ['post', 'school', 'career'], ['name']),
  ]
}

/** SQL: true for the caller's own and relatives' rows. It gives the result of `isOwnOrKinFile` without reading the facts of every file. */
async function isOwnOrKinRow(ctx: Context, office: Node): Promise<Condition> {
  const { name, subjectId } = ctx.account
  const own = await ctx.query(sql<Pick<Summary, 'cadreId' | 'kinIds' | 'kinNames'>>`
    select cadre_id, kin_ids, kin_names from cadres.summary where node_id = ${office.id} and (name = ${name} or member_id = ${subjectId}::uuid)`)
  const ownIds = own.map(({ cadreId }) => cadreId)
  return sql`(s.cadre_id = any(${[...ownIds, ...own.flatMap(({ kinIds }) => kinIds)]}::uuid[]) or s.kin_ids && ${ownIds}::uuid[]
    or ${name}::text = any(s.kin_names) or s.name = any(${own.flatMap(({ kinNames }) => kinNames)}::text[]))`
}

function formatCell(row: Summary, column: RosterColumn, today: string): string {
  switch (column) {
    case 'sex':
      return sexes.words[row.sex === 'MALE' ? 'MALE' : 'FEMALE'].zh
    case 'age':
      return row.bornOn === null ? '' : String(yearsOld(row.bornOn, today))
    case 'level': {
      const level = levels[row.levelIndex ?? -1]
      return level === undefined ? '' : levels.words[level].zh
    }
    case 'bornOn':
    case 'workingSince':
    case 'joinedOn':
    case 'postSince':
    case 'levelSince':
      return formatDottedMonth(row[column]?.slice(0, 7) ?? '')
    default:
      return row[column] ?? ''
  }
}

interface RosterQuery {
  criteria: Criteria
  columns: readonly RosterColumn[]
  limit: number
  offset?: number
  ids?: readonly string[] | undefined
  /** The versions of the facts to show. By default the current ones. */
  versions?: Versions | undefined
  /** Lists the caller and their relatives too, with only their name and post, so that a printed roster is complete. */
  namesOwnAndKin?: boolean
}

/** Lists the matching people by unit, position and the office's own order. @throws DomainError INVALID for an empty range of years */
export async function queryRoster(
  ctx: Context,
  office: Node,
  query: RosterQuery,
): Promise<{ items: RosterRow[]; total: number; orderVersions: Record<string, number> }> {
  const { criteria, columns, limit, offset = 0, ids, versions, namesOwnAndKin = false } = query
  const { on: today = dayOf(ctx.now) } = criteria
  await refreshSummaries(ctx, office)
  const rebuilt =
    today === dayOf(ctx.now) && versions === undefined
      ? undefined
      : await buildSummariesAsOf(ctx, office, today, { ids, unitId: criteria.unitId, versions })
  if (rebuilt?.length === 0) return { items: [], total: 0, orderVersions: {} }
  const source =
    rebuilt === undefined
      ? sql`not materialized (select * from cadres.summary)`
      : sql`materialized (select * from ${relation('cadres.summary', rebuilt)} r)`
  // The best plan depends on the criteria, and compiling the expressions takes longer than running them.
  await ctx.query(sql`select set_config('plan_cache_mode', 'force_custom_plan', true), set_config('jit', 'off', true)`)
  const isHidden = await isOwnOrKinRow(ctx, office)
  const conditions = [
    sql`s.node_id = ${office.id} and s.valid_until is not null`,
    ...(ids === undefined ? conditionsOf(criteria, today) : [sql`s.cadre_id = any(${ids}::uuid[])`]),
    ...(namesOwnAndKin ? [] : [sql`not ${isHidden}`]),
  ]
  const place = criteria.unitId === undefined ? sql`1` : sql`array_position(s.unit_ids, ${criteria.unitId}::uuid)`
  const rows = await ctx.query(sql<
    Summary & { unit: string | null; positionId: string | null; sortOrder: number | null; total: number; isHidden: boolean }
  >`
    with summary as ${source}, found as materialized (
      select s.cadre_id, s.unit_ids[${place}] as unit_id, s.position_ids[${place}] as position_id, s.level_index, s.sort_order, s.post_since, s.spelt
      from summary s where ${sql.join(conditions, sql` and `)}),
    units as materialized (select id, name, row_number() over (order by sort_order, name, id) as place from cadres.unit where node_id = ${office.id}),
    page as (
      select f.*, u.name as unit, u.place, p.sort_order as position_order from found f left join units u on u.id = f.unit_id
      left join cadres.position p on p.id = f.position_id and p.node_id = ${office.id}
      order by u.place, p.sort_order, f.level_index, f.sort_order, f.post_since, f.spelt, f.cadre_id limit ${limit} offset ${offset})
    select s.*, page.unit, page.position_id, ${isHidden} as is_hidden, (select count(*)::int from found) as total
    from page join summary s on s.county = ${office.county} and s.cadre_id = page.cadre_id
    order by page.place, page.position_order, s.level_index, s.sort_order, s.post_since, s.spelt, s.cadre_id`)
  const items = rows.map((row) => ({
    id: row.cadreId,
    name: row.name,
    unit: row.unit ?? '',
    positionId: row.positionId,
    cells: Object.fromEntries(columns.map((column) => [column, row.isHidden && column !== 'post' ? '' : formatCell(row, column, today)])),
  }))
  const isPastEnd = rows.length === 0 && offset > 0
  const total = isPastEnd ? (await queryRoster(ctx, office, { ...query, offset: 0, limit: 1 })).total : (rows[0]?.total ?? 0)
  const places = rows.map(({ cadreId, sortOrder, positionId }) => ({ id: cadreId, sortOrder, list: positionId ?? '' }))
  return { items, total, orderVersions: orderVersionsByList(places) }
}
