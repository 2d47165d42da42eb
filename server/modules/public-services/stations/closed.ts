/**
 * Cancels the bookings of a station that closes for good, or on the booked day. They are not moved, because another station or day has its
 * own capacity.
 */
import { randomUUID } from 'node:crypto'
import { applyStep, readCaseDetail } from '#modules/core/cases'
import { entryEvents, isWrittenBy } from '#modules/directory/registers'
import {
  addJob,
  type Context,
  type Job,
  type Projection,
  type RawBuilder,
  type Services,
  sql,
  nodeReference,
  type Reference,
} from '#platform'
import { type Answers, getCaseState } from '#procedures'
import { formatDay } from '#rules'
import { findClosedHalf } from './booking.ts'
import { findNextOpenDay } from './station.ts'

const bookedStates = ['MORNING', 'AFTERNOON']

const isBooked = sql<boolean>`t.procedure = 'appointment' and t.state = any(${bookedStates}::text[])`

export const bookedStationReference: Reference = nodeReference({
  on: ['closed'],
  policy: 'end',
  isLive: () => isBooked,
  describe: (count) => ({
    zh: `${count}个预约将取消，并通知本人重新预约。`,
    en: `Bookings (${count}) are cancelled, and the residents are told.`,
  }),
  async run(ctx, { from, into }) {
    const bookings = await ctx.query(
      sql<{ county: string; id: string }>`select county, id from cases.case t where about_id = ${from.id} and ${isBooked}`,
    )
    for (const booking of bookings)
      await addJob(ctx, 'stations.callOff', { ...booking, reason: `${from.name}已撤销，请到${into.name}办理，可重新预约。` })
  },
})

type Booking = Record<'county' | 'id' | 'day' | 'half' | 'name' | 'hours', string> & { answers: Answers; hasEnded: boolean }

/**
 * A closed half day only notifies the resident, because it is read from free text.
 * @param filter SQL condition on the station's register entry `e`
 */
async function cancelOnClosedDays(ctx: Context, filter: RawBuilder<unknown>): Promise<void> {
  const bookings = await ctx.query(sql<Booking>`
    select k.county, k.id, k.due_on as day, k.state as half, g.hours, e.name, e.answers, coalesce(e.until_on < k.due_on, false) as has_ended
    from registers.entry e join agencies.agency g on g.id = e.id join cases.case k on k.about_id = e.id
    where ${filter} and g.closed_on is null and k.procedure = 'appointment' and k.closed_on is null
      and k.state = any(${bookedStates}::text[]) and k.due_on >= platform.today()`)
  for (const { county, id, day, half, hours, name, answers, hasEnded } of bookings)
    if (hasEnded || findNextOpenDay(day, county, answers, 0) === undefined)
      await addJob(ctx, 'stations.callOff', { county, id, reason: `${name}${formatDay(day).zh}不办公，请重新预约。` })
    else if (findClosedHalf(hours, day, half) !== undefined) await addJob(ctx, 'cases.notifyOfEndedEntry', { county, id })
}

export const openingDaysProjection: Projection = {
  name: 'stations.followOpeningDays',
  listens: entryEvents,
  apply: (ctx, events) => cancelOnClosedDays(ctx, isWrittenBy(events)),
  // A rebuild does not restore cancelled bookings.
  async reset() {},
}

/** Daily job for days that became holidays after they were booked. It runs at 17:30 in China, so that residents hear the day before. */
export const checkOpeningDaysJob: Job = {
  name: 'stations.checkOpeningDays',
  cron: '30 9 * * *',
  work: (ctx) => cancelOnClosedDays(ctx, sql`e.latest`),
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
