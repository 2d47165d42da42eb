/**
 * Cancels the bookings of a permanently closed station and names its successor. They are not moved, because the successor has its own
 * opening days and capacity.
 */
import { randomUUID } from 'node:crypto'
import { applyStep, readCaseDetail } from '#modules/core/cases'
import { addJob, type Job, type Projection, type Services, sql } from '#platform'
import { getCaseState } from '#procedures'

const bookedStates = ['MORNING', 'AFTERNOON']

export const stationClosureProjection: Projection = {
  name: 'stations.followClosings',
  listens: ['agencies.agency.closed'],
  async apply(ctx, events) {
    const bookings = await ctx.query(sql<{ county: string; id: string; closed: string; next: string }>`
      select k.county, k.id, g.name as closed, s.name as next
      from agencies.agency g join agencies.agency s on s.id = g.successor_id join cases.case k on k.about_id = g.id
      where g.id = any(${events.map(({ nodeId }) => nodeId)}::uuid[]) and k.procedure = 'appointment' and k.state = any(${bookedStates}::text[])`)
    for (const { county, id, closed, next } of bookings)
      await addJob(ctx, 'stations.callOff', { county, id, reason: `${closed}已撤销，请到${next}办理，可重新预约。` })
  },
  // A rebuild does not restore cancelled bookings.
  async reset() {},
}

export const cancelBookingJob = (services: Services): Job => ({
  name: 'stations.callOff',
  async work(ctx, payload) {
    const { county, id, reason } = payload as { county: string; id: string; reason: string }
    const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
    if (!bookedStates.includes(getCaseState(detail.life))) return
    const nodeId = detail.offices.get('station')?.id ?? null
    await applyStep(ctx, services, detail, { entryId: randomUUID(), step: 'callOff', side: 'station', nodeId, answers: { reason } })
  },
})
