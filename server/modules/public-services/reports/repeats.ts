/** Links repeated reports of the same issue at the same location. The third one opens a community discussion topic about the cause. */
import { randomUUID } from 'node:crypto'
import { findPlaces } from '#modules/directory/agencies'
import { createCaseWithHistory } from '#modules/core/cases'
import { type Context, type RawBuilder, sql, update, type Services } from '#platform'
import { metresPerDegree } from '#procedures'
import { categoryOf } from '#procedures/reports'
import { findGrid } from '#modules/directory/registers'
import { dayOf, rule } from '#rules'
import { minReportsToNameVillage, findArea, findCommittee, isCommunity } from './places.ts'
import { fixedStates, type StoredReport } from './row.ts'
import { withRecordAccess } from './tokens.ts'

const getRepeatRule = (on: string, at: string) =>
  rule('REPORT-TIMES', { on, at }).params as Record<'repeatDays' | 'repeatMetres' | 'topicFrom', number>

/** SQL condition: `r` is another open or recent report of the same category in the same village. */
export const isSimilarReport = ({ county, id, areaCode, category }: StoredReport, on: string): RawBuilder<unknown> => sql`
  r.county = ${county} and r.id <> ${id} and r.area_code = ${areaCode} and r.category = ${category}
  and (r.is_open or r.moved_at > ${on}::date - ${Math.round(getRepeatRule(on, county).repeatDays)}::int)`

/** SQL condition: `r` has the same address or is within `repeatMetres`. */
export function isAtSamePlace({ county, address, spot }: StoredReport, on: string): RawBuilder<unknown> {
  const byAddress = sql`(r.address <> '' and r.address = ${address})`
  if (spot === null) return byAddress
  const [east, north] = spot
  const degrees = getRepeatRule(on, county).repeatMetres / metresPerDegree
  return sql`(${byAddress} or coalesce(((r.spot[1] - ${east}) * cosd(${north})) ^ 2 + (r.spot[2] - ${north}) ^ 2 < ${degrees ** 2}, false))`
}

/**
 * Counts earlier occurrences and opens a topic if needed. Runs on assignment, when staff have confirmed the category.
 * @param on the day the report was submitted
 */
export async function linkRepeat(ctx: Context, keys: Services, on: string, row: StoredReport): Promise<void> {
  const { county, id, areaCode, category } = row
  const { topicFrom: defaultThreshold, repeatDays } = getRepeatRule(on, county)
  // A topic is public and names its village, so a village needs enough reports to be named.
  const topicFrom = isCommunity(areaCode) ? defaultThreshold : Math.max(defaultThreshold, minReportsToNameVillage)
  const { repeats, most } = await ctx.get(sql<{ repeats: number; most: number }>`
    select (count(*) filter (where r.state = any(${fixedStates}::text[])))::int as repeats, coalesce(max(r.repeats), 0) as most
    from reports.report r where ${isSimilarReport(row, on)} and ${isAtSamePlace(row, on)}`)
  await ctx.query(update('reports.report', { county, id }, { repeats }))
  // Open only one topic per issue, however often it repeats.
  if (repeats + 1 < topicFrom || Math.max(most, row.repeats) + 1 >= topicFrom) return
  const committee = await findCommittee(ctx, areaCode)
  const [organisation] = await findPlaces(ctx, committee === undefined ? [] : [committee.id])
  if (organisation === undefined) return
  // A grid name is public, but the address that the reporter typed is not.
  const grid = isCommunity(areaCode) && row.spot ? await findGrid(ctx, row.spot, areaCode) : undefined
  const answers = {
    what: `${grid?.name ?? (await findArea(ctx, { areaCode }))?.name}同一地点反复出现${categoryOf(category).words.zh}问题的源头治理`,
    why: `${repeatDays}天内第${repeats + 1}次收到反映，此前均已办理。`,
  }
  const opening = {
    id: randomUUID(),
    step: 'open',
    side: 'community',
    nodeId: null,
    accountId: null,
    byName: null,
    on: dayOf(ctx.now),
    answers,
  }
  const topic = randomUUID()
  await withRecordAccess(ctx, topic, (topicCtx) =>
    createCaseWithHistory(topicCtx, keys, { id: topic, organisation, procedure: 'topic', rows: [opening] }),
  )
}
