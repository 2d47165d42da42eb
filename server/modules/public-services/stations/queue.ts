/**
 * Today's queue at one counter. Tickets and calls create no events or audit rows, because their times would show how long a clerk spent
 * with each person.
 */
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { allTaken, callsOf, type Queue, type QueueDay, shown, withBrought, withCall, withTicket } from '#contract/public-services/queue'
import type * as contract from '#contract/public-services/stations'
import { type Context, DomainError, insert, advisoryLock, type Node, sql } from '#platform'
import { dayOf, rule } from '#rules'

type Station = Pick<Node, 'id' | 'county'>
type Ticket = QueueDay['tickets'][number]

const isAtStation = ({ county, id }: Station) => sql`county = ${county} and station_id = ${id}`

export async function getQueue(ctx: Context, station: Station): Promise<Queue> {
  const day = dayOf(ctx.now)
  const [tickets, days] = await Promise.all([
    ctx.query(sql<Ticket>`
      select id, number, lane, state, desk, calls from stations.ticket where ${isAtStation(station)} and day = ${day} order by number`),
    ctx.query(
      sql<Omit<QueueDay, 'tickets'>>`select day, taken, ahead from stations.day where ${isAtStation(station)} order by day desc limit 7`,
    ),
  ])
  return shown({
    today: { day, taken: 0, ahead: 0, ...days.find((one) => one.day === day), tickets },
    mostAhead: Number(rule('QUEUE-ORDER', { on: day, at: station.county }).params['max']),
    days: days.map((one) => ({ day: one.day, taken: one.taken })),
  })
}

/** Returns the public display of a queue. An unknown station id gives an empty queue. */
export async function getCalls(ctx: Context, id: string): Promise<ReturnsOf<typeof contract.getCalls>> {
  const station = await ctx.find(sql<Station>`select id, county from agencies.agency where id = ${id}`)
  return station === undefined ? { called: [], waiting: [], missed: [] } : callsOf(await getQueue(ctx, station))
}

/** Locks and loads the queue, so that no number is issued or called twice. */
async function lockQueue(ctx: Context, station: Station): Promise<Queue> {
  await advisoryLock(ctx, `queue ${station.id}`)
  return getQueue(ctx, station)
}

/** Saves today's queue and deletes the tickets of earlier days. */
async function saveQueue(ctx: Context, station: Station, queue: Queue): Promise<Queue> {
  const { day, taken, ahead, tickets } = queue.today
  if (taken === 0) return queue
  const { county, id: stationId } = station
  await ctx.query(sql`
    with gone as (delete from stations.ticket where ${isAtStation(station)})
    insert into stations.day (county, station_id, day, taken, ahead) values (${county}, ${stationId}, ${day}, ${taken}, ${ahead})
    on conflict (county, station_id, day) do update set taken = excluded.taken, ahead = excluded.ahead`)
  const rows = tickets.map((one) => ({ county, stationId, day, ...one }))
  if (rows.length > 0) await ctx.query(insert('stations.ticket', rows))
  return queue
}

/** Issues a ticket. Idempotent. @throws DomainError WRONG_STATE when all numbers of the day are taken */
export async function putTicket(
  ctx: Context,
  station: Station,
  id: string,
  lane: Ticket['lane'],
): Promise<ReturnsOf<typeof contract.putTicket>> {
  const taken = withTicket(await lockQueue(ctx, station), id, lane)
  if (taken === undefined) throw new DomainError('WRONG_STATE', { sentence: allTaken })
  await saveQueue(ctx, station, taken[0])
  return taken[1]
}

export const callTicket = async (ctx: Context, station: Station, call: BodyOf<typeof contract.callTicket>): Promise<Queue> =>
  saveQueue(ctx, station, withCall(await lockQueue(ctx, station), call))

/**
 * Merges a queue that was kept offline. It is audited if it adds or removes more than one ticket, or drops a ticket that was not called. A
 * station node sends a copy after each action, and those single changes are not audited.
 */
export async function putQueue(ctx: Context, station: Station, uploaded: QueueDay): Promise<Queue> {
  const before = await lockQueue(ctx, station)
  const queue = withBrought(before, uploaded)
  const removed = before.today.tickets.filter(({ id, state }) => {
    const now = queue.today.tickets.find((one) => one.id === id)
    return now === undefined || (state === 'WAITING' && now.state === 'MISSED')
  })
  const addedCount = queue.today.taken - before.today.taken
  if (Math.max(addedCount, removed.length) > 1 || removed.some(({ state }) => state !== 'CALLED'))
    ctx.audit({ operation: 'stations.putQueue', county: station.county, subjectId: station.id, rows: addedCount + removed.length })
  return saveQueue(ctx, station, queue)
}
