/**
 * Study minutes credited to each attendee of a confirmed gathering. They are calculated from the study plan and attendance, never entered.
 */
import { listConfirmedAttendance, recordEventTypes } from '#modules/party-life/meetings'
import { type Context, insert, type Projection, sql } from '#platform'
import { creditedStudyMinutes } from '#rules'

interface Planned {
  gatheringId: string
  items: { minutes: number; form: string }[]
}

/** Recomputes the credits of these gatherings in one county. */
export async function recomputeCredits(ctx: Context, county: string, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return
  const planned = await ctx.query(sql<Planned>`
    select gathering_id, items from study.collective where county = ${county} and gathering_id = any(${ids}::uuid[])`)
  const items = new Map(planned.map((plan) => [plan.gatheringId, plan.items]))
  const attended = await listConfirmedAttendance(ctx, county, [...items.keys()])
  const rows = attended.flatMap(({ gatheringId, organisationId, path, heldOn, lasted, memberIds }) => {
    const studied = items.get(gatheringId) ?? []
    const minutes = creditedStudyMinutes(studied, lasted)
    const training = studied.some(({ form }) => form === 'TRAINING')
    const row = { county, gatheringId, organisationId, path, heldOn, minutes, training }
    return minutes === 0 ? [] : memberIds.map((memberId) => ({ ...row, memberId }))
  })
  await ctx.query(sql`delete from study.learned where county = ${county} and gathering_id = any(${ids}::uuid[])`)
  if (rows.length > 0) await ctx.query(insert('study.learned', rows))
}

/** Number of gatherings per batch in a full recomputation. */
const batchSize = 500

/** Recomputes the credits of all gatherings. */
export async function recomputeAllCredits(ctx: Context): Promise<void> {
  const planned = await ctx.query(
    sql<{ county: string; id: string }>`select county, gathering_id as id from study.collective order by county, gathering_id`,
  )
  for (const [county, inCounty] of Map.groupBy(planned, (row) => row.county)) {
    for (let from = 0; from < inCounty.length; from += batchSize) {
      await recomputeCredits(
        ctx,
        county,
        inCounty.slice(from, from + batchSize).map(({ id }) => id),
      )
    }
  }
}

/** Lists the branches of attendees who belong elsewhere, because their hours count there. */
const listOtherHomes = (ctx: Context, county: string, ids: readonly string[]) =>
  ctx.query(sql<{ county: string; nodeId: string; path: string; subjectId: string }>`
    with guest as materialized (
      select member_id, gathering_id from study.learned l where county = ${county} and gathering_id = any(${ids}::uuid[])
        and not exists (select from members.member m where (m.county, m.id, m.organisation_id) = (l.county, l.member_id, l.organisation_id)))
    select distinct o.county, o.id as node_id, o.path, g.gathering_id as subject_id
    from guest g join members.member m on m.id = g.member_id join organisations.organisation o on o.id = m.organisation_id
    where exists (select from guest)`)

export const studyCreditsProjection: Projection = {
  name: 'study.followGatherings',
  listens: [...recordEventTypes, 'study.collective.planned'],
  async apply(ctx, events) {
    for (const [county, inCounty] of Map.groupBy(events, (event) => event.county)) {
      const ids = [...new Set(inCounty.map(({ subjectId }) => subjectId))]
      const before = await listOtherHomes(ctx, county, ids)
      await recomputeCredits(ctx, county, ids)
      for (const home of [...before, ...(await listOtherHomes(ctx, county, ids))]) ctx.emit({ type: 'study.credits.recomputed', ...home })
    }
    for (const { county, nodeId, path, subjectId } of events)
      ctx.emit({ type: 'study.credits.recomputed', county, nodeId, path, subjectId })
  },
  async reset(ctx) {
    await ctx.query(sql`delete from study.learned`)
    await recomputeAllCredits(ctx)
  },
  refills: true,
}
