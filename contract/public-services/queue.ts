/**
 * What becomes of a day's queue when a number is taken or called. Pure, and the same on the platform, on a station node and in a browser without a network.
 * Source of the order: rule QUEUE-ORDER.
 */
import type { BodyOf, ReturnsOf } from '../operation.ts'
import { type callTicket, type getQueue, lanes, mostCalls, mostTaken, type putQueue, type putTicket } from './stations.ts'

export type Queue = ReturnsOf<typeof getQueue>
export type QueueDay = BodyOf<typeof putQueue>
/** All that a queue is made of; the rest of `Queue` follows from it. */
export type Kept = Pick<Queue, 'today' | 'mostAhead' | 'days'>
type Ticket = QueueDay['tickets'][number]

export const allTaken = { zh: `今天的${mostTaken}个号已经取完了。`, en: `All ${mostTaken} numbers of today are taken.` }

export interface Waiting {
  number: number
  lane: (typeof lanes)[number]
}

export interface InOrder extends Waiting {
  /** Called before a faster lane, because it has been passed often enough. */
  due: boolean
  /** How many in a row have gone before the longest waiting, once this one is called. */
  ahead: number
}

/**
 * The faster lane first, in a lane the lower number; but after `most` in a row have gone before whoever has waited longest, it is their turn. So whoever has
 * k lower numbers before them is called within (k + 1) × (most + 1) calls, however many come later. O(n²) of the few that wait.
 * @param ahead how many in a row have done so by now
 */
export function inOrder(waiting: readonly Waiting[], ahead: number, most: number): InOrder[] {
  const left = waiting.toSorted((a, b) => a.number - b.number)
  const order: InOrder[] = []
  for (let row = ahead; left.length > 0;) {
    const [fastest = 0] = lanes.map((lane) => left.findIndex((one) => one.lane === lane)).filter((at) => at >= 0)
    const at = row >= most ? 0 : fastest
    row = at === 0 ? 0 : row + 1
    for (const { number, lane } of left.splice(at, 1)) order.push({ number, lane, due: at !== fastest, ahead: row })
  }
  return order
}

function orderOf({ today: { tickets, ahead }, mostAhead }: Kept): InOrder[] {
  const waiting = tickets.filter(({ state }) => state === 'WAITING')
  return inOrder(waiting, ahead, mostAhead)
}

/** The queue as desks see it. */
export function shown(kept: Kept): Queue {
  const { today, mostAhead } = kept
  const { day, taken, tickets } = today
  return {
    called: tickets
      .flatMap(({ number, desk, calls }) => (desk === null ? [] : { number, desk, calls }))
      .toSorted((a, b) => a.desk - b.desk),
    waiting: orderOf(kept).map(({ number, lane, due }) => ({ number, lane, due })),
    missed: tickets.flatMap(({ number, state }) => (state === 'MISSED' ? number : [])),
    mostAhead,
    days: [...(taken > 0 ? [{ day, taken }] : []), ...kept.days.filter((one) => one.day < day)].slice(0, 7),
    today,
  }
}

/** On another day the queue begins with nobody. */
export const onDay = (kept: Kept, day: string): Queue =>
  shown(kept.today.day === day ? kept : { ...kept, today: { day, taken: 0, ahead: 0, tickets: [] } })

/** Of two copies of today's queue the one holds that has given more numbers, so that none is given again; of equals, the one that is brought. */
export const withCopy = (kept: Kept, brought: QueueDay): Queue =>
  shown(brought.day === kept.today.day && brought.taken >= kept.today.taken ? { ...kept, today: brought } : kept)

/** More than any day without a network brings, and few enough that half of the numbers are left and those who wait can be called through. */
const mostBrought = { taken: mostTaken / 2, tickets: 200 }

/** `withCopy` for what somebody hands back: beyond `mostBrought` a copy adds no more than one ticket would, or it changes nothing. */
export const withBrought = (kept: Kept, brought: QueueDay): Queue =>
  brought.taken > Math.max(mostBrought.taken, kept.today.taken + 1) ||
  brought.tickets.length > Math.max(mostBrought.tickets, kept.today.tickets.length + 1)
    ? shown(kept)
    : withCopy(kept, brought)

/**
 * At a station node other desks have gone on meanwhile, and no audit is at hand. So whoever had not been called and is not in `after` stands among the skipped:
 * on the screen, and one key from their place.
 */
export function withNobodyLost(before: Kept, after: Queue): Queue {
  const { tickets } = after.today
  const lost = before.today.tickets.filter(({ number, state }) => state !== 'CALLED' && !tickets.some((one) => one.number === number))
  const all = [...tickets, ...lost.map((one) => ({ ...one, state: 'MISSED' as const }))].toSorted((a, b) => a.number - b.number)
  return shown({ ...after, today: { ...after.today, tickets: all } })
}

/** The next number of the day; for the same id the same one, until it has been served. @returns undefined when all are taken */
export function withTicket(kept: Kept, id: string, lane: Ticket['lane']): [Queue, ReturnsOf<typeof putTicket>] | undefined {
  const { today } = kept
  const number = today.tickets.find((one) => one.id === id)?.number ?? today.taken + 1
  if (number > mostTaken) return undefined
  const tickets = [...today.tickets, { id, number, lane, state: 'WAITING' as const, desk: null, calls: 0 }]
  const queue = shown(number > today.taken ? { ...kept, today: { ...today, taken: number, tickets } } : kept)
  const place = queue.waiting.findIndex((one) => one.number === number)
  return [queue, { number, ahead: Math.max(0, place) }]
}

/** Whoever comes back after being skipped keeps their number, and with it their place. */
export function withCall(kept: Kept, { act, desk, number }: BodyOf<typeof callTicket>): Queue {
  const { today } = kept
  const each = (change: (one: Ticket) => Ticket | [], ahead = today.ahead) =>
    shown({ ...kept, today: { ...today, ahead, tickets: today.tickets.flatMap(change) } })
  if (act === 'BACK') return each((one) => (one.number === number && one.state === 'MISSED' ? { ...one, state: 'WAITING' } : one))
  if ((today.tickets.find((one) => one.desk === desk)?.number ?? null) !== number) return shown(kept)
  if (act === 'AGAIN') return each((one) => (one.desk === desk ? { ...one, calls: Math.min(one.calls + 1, mostCalls) } : one))
  const [next] = orderOf(kept)
  return each((one) => {
    if (one.desk === desk) return act === 'SKIP' ? { ...one, state: 'MISSED', desk: null, calls: 0 } : []
    return one.number === next?.number ? { ...one, state: 'CALLED', desk, calls: 1 } : one
  }, next?.ahead)
}

/** What everybody may see: numbers alone. */
export const callsOf = ({ called, waiting, missed }: Queue) => ({ called, waiting: waiting.map(({ number }) => number), missed })
