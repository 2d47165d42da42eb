/** Reads figures through the operations of the pages that show them, so that definitions and rights are the pages' own. */
import { formatValue } from '#contract/data/figures'
import type { MonthRange } from '#contract/data/question'
import { listClasses } from '#contract/education/classes'
import { listTerms, termViews } from '#contract/membership/elections'
import { listTransfers } from '#contract/membership/transfers'
import type { Operation, QueryIn, ReturnsOf } from '#contract/operation'
import { dutyGroups } from '#contract/party-life/duties'
import { listFloating } from '#contract/party-life/floating'
import { listLedgers } from '#contract/party-life/study'
import { countDuties } from '#contract/party-life/supervision'
import { type CaseMeasure, caseMeasureNames, caseMeasures } from '#contract/portal/measures'
import { getGovernance } from '#contract/portal/overview'
import { countRatings } from '#contract/public-services/ratings'
import { getTalentOverview } from '#contract/public-services/talents'
import { isOpenStation } from '#modules/directory/agencies'
import { isOutOfContact } from '#modules/directory/members'
import { type Context, type LocalizedText, type Node, Scope, type Services, sql } from '#platform'
import { dayOf, endOfMonth } from '#rules'
import { findRoot } from '../scope.ts'
import { pathsDownTo, queryUnits } from '../units.ts'

interface Source {
  ctx: Context
  perform: Services['perform']
  unit: Node
  /** Undefined if the question names no period. */
  period: MonthRange | undefined
}

interface PageReading extends LocalizedText {
  /** Default: until today. */
  period?: MonthRange | undefined
  /** The page's filters for the same figure. */
  query?: Record<string, string>
}

/** Returns undefined if the page has no figure for this unit. */
export type Reader = (source: Source) => Promise<PageReading | undefined>

const call = <O extends Operation>({ ctx, perform, unit }: Source, operation: O, query?: QueryIn<O>): Promise<ReturnsOf<O>> =>
  perform(ctx, operation, ctx.caller, {
    params: operation.path.includes(':organisationId') ? { organisationId: unit.id } : {},
    query: query ?? {},
  })

const thisMonth = ({ ctx }: Source): string => dayOf(ctx.now).slice(0, 7)
const oneMonth = (month: string): MonthRange => ({ from: month, until: month })
const percent = (part: number, whole: number): string => formatValue(part / whole, 'percent')

const listCounts = (counts: readonly (readonly [LocalizedText, number])[], unit: string): LocalizedText => ({
  zh: `${counts.map(([{ zh }, count]) => `${zh}${count}${unit}`).join('，')}。`,
  en: `${counts.map(([{ en }, count]) => `${en} ${count}`).join(', ')}.`,
})

type DutyCounts = ReturnsOf<typeof countDuties>['items']

const sumDuties = (items: DutyCounts, states: readonly string[]): number =>
  items.reduce((sum, { state, count }) => sum + (states.includes(state) ? count : 0), 0)

/** While the period runs, open duties are not late, so the share is named progress. */
function describeCompletion(items: DutyCounts, isRunning: boolean): LocalizedText {
  const [done, due, missed] = [sumDuties(items, dutyGroups.DONE), sumDuties(items, dutyGroups.ASKED), sumDuties(items, ['MISSED'])]
  if (due === 0) return { zh: '没有应办事项。', en: 'nothing is due.' }
  return {
    zh: `${isRunning ? '目前进度' : ''}${percent(done, due)}，应办${due}项，已完成${done}项，逾期${missed}项。`,
    en: `${isRunning ? 'progress so far ' : ''}${percent(done, due)}, ${done} of ${due} duties completed, ${missed} overdue.`,
  }
}

/** Reads the completion of the duties to hold these kinds of meeting. */
export const readMeetingRate =
  (kinds: readonly string[]): Reader =>
  async (source) => {
    const period = source.period ?? oneMonth(thisMonth(source))
    const query = { from: `${period.from}-01`, until: endOfMonth(`${period.until}-01`) }
    const { items } = await call(source, countDuties, { ...query, reach: 'below' })
    return {
      ...describeCompletion(
        items.filter(({ kind }) => kinds.includes(kind ?? '')),
        period.until === thisMonth(source),
      ),
      period,
      query,
    }
  }

/** Reads the completion of all duties that end in a month, as the overview shows it. */
export const readDutyRate: Reader = async (source) => {
  const endsIn = source.period?.until ?? thisMonth(source)
  const { items } = await call(source, countDuties, { endsIn, reach: 'below' })
  return { ...describeCompletion(items, endsIn === thisMonth(source)), period: oneMonth(endsIn), query: { endsIn } }
}

/** Without a month, counts the overdue duties of all stored periods. */
export const readOverdueDuties: Reader = async (source) => {
  const { period } = source
  const filter = { state: 'MISSED' as const, ...(period && { endsIn: period.until }) }
  const count = sumDuties((await call(source, countDuties, { ...filter, reach: 'below' })).items, ['MISSED'])
  return { zh: `${count}项。`, en: `${count}.`, period, query: { view: 'all', ...filter } }
}

/** @param code a system of procedures, or one procedure */
export const readCases =
  (code: string, measures: readonly CaseMeasure[] = caseMeasureNames): Reader =>
  async (source) => {
    const { systems } = await call(source, getGovernance)
    const row = [...systems, ...systems.flatMap(({ kinds }) => kinds)].find((each) => each.code === code)
    return (
      row &&
      listCounts(
        measures.map((name) => [caseMeasures[name].words, row.figures[name]] as const),
        '件',
      )
    )
  }

/** Small counts of a township or village stay hidden. */
export const readOpenReports: Reader = async (source) => {
  const { reports } = await call(source, getGovernance)
  if (reports === null || reports.open === null) return undefined
  const { open, late } = reports
  return { zh: `在办${open}件${late === null ? '' : `，超时${late}件`}。`, en: `${open} open${late === null ? '' : `, ${late} overdue`}.` }
}

/** Without a month, reads the last published one. */
export const readRatings: Reader = async (source) => {
  const { ctx, unit, period } = source
  const query = { ...(period && { month: period.until }), ...(unit.id !== ctx.post.node.id && { at: unit.id }) }
  const { month, all } = await call({ ...source, unit: ctx.post.node }, countRatings, query)
  const { rated = 0, satisfied = 0 } = all.given ?? {}
  const about = { period: oneMonth(month), query }
  if (rated === 0) return { ...about, zh: '尚未公布，或评价太少，不予显示。', en: 'not yet published, or too few ratings to show.' }
  return {
    ...about,
    zh: `满意率${percent(satisfied, rated)}，评价${rated}条，其中差评${rated - satisfied}条。`,
    en: `${percent(satisfied, rated)} satisfied; ${rated - satisfied} of ${rated} ratings are bad.`,
  }
}

/** Counts the stations in the area that the unit leads, as the big screen does. */
export const readStations: Reader = async ({ ctx, unit }) => {
  const office = unit.kind === 'DEPARTMENT' ? undefined : await findRoot(ctx, unit, true)
  if (office === undefined) return undefined
  const [row] = await ctx.query(sql<{ count: number }>`
    select count(*)::int from agencies.agency where ${isOpenStation} and ${new Scope(office.path).covers(sql`path`)}`)
  return row && { zh: `${row.count}个。`, en: `${row.count}.` }
}

/** @param kind default: all organisations that elect a committee */
export const readTerms =
  (kind?: 'BRANCH'): Reader =>
  async (source) => {
    const { totals } = await call(source, listTerms, { limit: 1, ...(kind && { kind }) })
    const views = ['ENDED', 'ENDING', 'RUNNING'] as const
    if (totals === null) return undefined
    return listCounts(
      views.map((view) => [termViews.words[view], totals[view]] as const),
      '个',
    )
  }

/** Counts the groups that the list of organisations shows. */
export const readGroups: Reader = async ({ ctx, unit }) => {
  const { count } = await ctx.get(sql<{ count: number }>`
    select count(*)::int from organisations.organisation
    where kind = 'GROUP' and dissolved_on is null and ${new Scope(unit.path).covers(sql`path`)}`)
  return { zh: `${count}个。`, en: `${count}.` }
}

/** Counts the members whom the roster marks as out of contact. */
export const readOutOfContact: Reader = async ({ ctx, unit }) => {
  const { count } = await ctx.get(sql<{ count: number }>`
    select count(*)::int from members.member m where ${isOutOfContact} and ${new Scope(unit.path).covers(sql`m.path`)}`)
  return { zh: `${count}名。`, en: `${count}.` }
}

/** Adds up the states on the page of inbound floating members. */
export const readHostedMembers: Reader = async (source) => {
  const { counts } = await call(source, listFloating, { side: 'IN', limit: 1 })
  const count = Object.values(counts).reduce((sum, each) => sum + each, 0)
  return { zh: `${count}名。`, en: `${count}.` }
}

/** Reads the totals of the page of pending transfers. */
export const readTransfers: Reader = async (source) => {
  const { total, stuck } = await call(source, listTransfers, { limit: 1 })
  return { zh: `在途${total}件，其中滞留${stuck}件。`, en: `${total} pending, ${stuck} of them stuck.` }
}

const maxClassPages = 5

/** Without a period, counts this year's classes. Their dates are encrypted, so the list is read, and a very long one gives no figure. */
export const readClasses: Reader = async (source) => {
  const { ctx, unit, period = { from: `${thisMonth(source).slice(0, 4)}-01`, until: thisMonth(source) } } = source
  const query = { from: `${period.from}-01`, until: endOfMonth(`${period.until}-01`) }
  // The page also lists the superiors' classes that are open for enrolment.
  const superiors = await queryUnits(ctx, sql`path = any(${pathsDownTo(unit.path)}::text[]) and id <> ${unit.id}`)
  let count = 0
  let cursor: string | undefined
  for (let n = 0; n < maxClassPages; n += 1) {
    const page: ReturnsOf<typeof listClasses> = await call(source, listClasses, {
      ...query,
      limit: 200,
      ...(cursor !== undefined && { cursor }),
    })
    count += page.items.filter(
      ({ state, organisationId }) => state !== 'CALLED_OFF' && !superiors.some(({ id }) => id === organisationId),
    ).length
    if (page.next === null) return { zh: `${count}期。`, en: `${count}.`, period, query }
    cursor = page.next
  }
  return undefined
}

/** Only a branch has a ledger. */
export const readMissingHours: Reader = async (source) => {
  if (source.unit.kind !== 'BRANCH' && source.unit.kind !== 'JOINT_BRANCH') return undefined
  const { year, items } = await call(source, listLedgers, {})
  const count = items.filter(({ learning }) => learning.missingTenths > 0).length
  return { zh: `${count}名尚未达到${year}年全年学时要求。`, en: `${count} have not yet reached the hours for ${year}.` }
}

/** Reads the size of the talent pool. */
export const readTalents: Reader = async (source) => {
  const { people } = await call(source, getTalentOverview)
  return { zh: `在库${people}人。`, en: `${people} in the pool.` }
}
