/**
 * State changes of a counter's daily queue when a ticket is taken or called. These pure functions run on the platform, on a station node
 * and in an offline browser. Source of the calling order: rule QUEUE-ORDER.
 */
import type { BodyOf, ReturnsOf } from '../operation.ts'
import { type callTicket, type getQueue, lanes, mostCalls, mostTaken, type putQueue, type putTicket } from './stations.ts'

export type Queue = ReturnsOf<typeof getQueue>
export type QueueDay = BodyOf<typeof putQueue>
/** The stored state of a queue. The rest of `Queue` is derived from it. */
export type Kept = Pick<Queue, 'today' | 'mostAhead' | 'days'>
type Ticket = QueueDay['tickets'][number]

export const allTaken = { zh: `今日${mostTaken}个号已取完。`, en: `All ${mostTaken} tickets for today have been issued.` }

export interface Waiting {
  number: number
  lane: (typeof lanes)[number]
}

export interface InOrder extends Waiting {
  /** True if the ticket is called before a faster lane because it has been overtaken often enough. */
  due: boolean
  /** Consecutive calls that overtook the oldest ticket, after this one is called. */
  ahead: number
}

/**
 * Sorts waiting tickets into calling order: the faster lane first, then the lower number. After `maxOvertakes` consecutive tickets have overtaken
 * the oldest one, the oldest is called. So a ticket with k lower numbers ahead is called within (k + 1) × (most + 1) calls, however many
 * arrive later. O(n²), for a small n.
 * @param ahead consecutive overtakes so far
 */
export function inOrder(waiting: readonly Waiting[], ahead: number, maxOvertakes: number): InOrder[] {
  const remaining = waiting.toSorted((a, b) => a.number - b.number)
  const order: InOrder[] = []
  for (let overtakes = ahead; remaining.length > 0;) {
    const [fastest = 0] = lanes.map((lane) => remaining.findIndex((ticket) => ticket.lane === lane)).filter((at) => at >= 0)
    const at = overtakes >= maxOvertakes ? 0 : fastest
    overtakes = at === 0 ? 0 : overtakes + 1
    for (const { number, lane } of remaining.splice(at, 1)) order.push({ number, lane, due: at !== fastest, ahead: overtakes })
  }
  return order
}

function getCallingOrder({ today: { tickets, ahead }, mostAhead }: Kept): InOrder[] {
  const waiting = tickets.filter(({ state }) => state === 'WAITING')
  return inOrder(waiting, ahead, mostAhead)
}

/** Derives the desks' view of the queue from its stored state. */
export function shown(stored: Kept): Queue {
  const { today, mostAhead } = stored
  const { day, taken, tickets } = today
  return {
    called: tickets
      .flatMap(({ number, desk, calls }) => (desk === null ? [] : { number, desk, calls }))
      .toSorted((a, b) => a.desk - b.desk),
    waiting: getCallingOrder(stored).map(({ number, lane, due }) => ({ number, lane, due })),
    missed: tickets.flatMap(({ number, state }) => (state === 'MISSED' ? number : [])),
    mostAhead,
    days: [...(taken > 0 ? [{ day, taken }] : []), ...stored.days.filter((one) => one.day < day)].slice(0, 7),
    today,
  }
}

/** Returns the queue for `day`. A new day starts with an empty queue. */
export const onDay = (stored: Kept, day: string): Queue =>
  shown(stored.today.day === day ? stored : { ...stored, today: { day, taken: 0, ahead: 0, tickets: [] } })

/** Picks the copy of today's queue that has issued more numbers, so that no number is issued twice. On a tie, `incoming` wins. */
export const withCopy = (stored: Kept, incoming: QueueDay): Queue =>
  shown(incoming.day === stored.today.day && incoming.taken >= stored.today.taken ? { ...stored, today: incoming } : stored)

/**
 * Limits for an uploaded queue: more than any offline day produces, yet low enough to leave half the numbers free and to let desks call
 * every ticket.
 */
const uploadLimits = { taken: mostTaken / 2, tickets: 200 }

/**
 * Applies `withCopy` to a queue uploaded by a client. Above `uploadLimits`, the upload may add at most one ticket; otherwise it is ignored.
 */
export const withBrought = (stored: Kept, incoming: QueueDay): Queue =>
  incoming.taken > Math.max(uploadLimits.taken, stored.today.taken + 1) ||
  incoming.tickets.length > Math.max(uploadLimits.tickets, stored.today.tickets.length + 1)
    ? shown(stored)
    : withCopy(stored, incoming)

/**
 * Adds back uncalled tickets that `after` lacks, as skipped. On a station node other desks may have continued meanwhile, and there is no
 * audit log. Skipped tickets stay on the screen, and one key press restores their position.
 */
export function withNobodyLost(before: Kept, after: Queue): Queue {
  const { tickets } = after.today
  const lost = before.today.tickets.filter(({ number, state }) => state !== 'CALLED' && !tickets.some((ticket) => ticket.number === number))
  const all = [...tickets, ...lost.map((ticket) => ({ ...ticket, state: 'MISSED' as const }))].toSorted((a, b) => a.number - b.number)
  return shown({ ...after, today: { ...after.today, tickets: all } })
}

/**
 * Issues the day's next number. The same id gets the same number until it is served.
 * @returns undefined if all numbers are taken
 */
export function withTicket(stored: Kept, id: string, lane: Ticket['lane']): [Queue, ReturnsOf<typeof putTicket>] | undefined {
  const { today } = stored
  const number = today.tickets.find((ticket) => ticket.id === id)?.number ?? today.taken + 1
  if (number > mostTaken) return undefined
  const tickets = [...today.tickets, { id, number, lane, state: 'WAITING' as const, desk: null, calls: 0 }]
  const queue = shown(number > today.taken ? { ...stored, today: { ...today, taken: number, tickets } } : stored)
  const position = queue.waiting.findIndex((ticket) => ticket.number === number)
  return [queue, { number, ahead: Math.max(0, position) }]
}

/** Applies a desk's call action. A skipped visitor who returns keeps their number and position. */
export function withCall(stored: Kept, { act, desk, number }: BodyOf<typeof callTicket>): Queue {
  const { today } = stored
  const mapTickets = (change: (ticket: Ticket) => Ticket | [], ahead = today.ahead) =>
    shown({ ...stored, today: { ...today, ahead, tickets: today.tickets.flatMap(change) } })
  if (act === 'BACK')
    return mapTickets((ticket) => (ticket.number === number && ticket.state === 'MISSED' ? { ...ticket, state: 'WAITING' } : ticket))
  if ((today.tickets.find((ticket) => ticket.desk === desk)?.number ?? null) !== number) return shown(stored)
  if (act === 'AGAIN')
    return mapTickets((ticket) => (ticket.desk === desk ? { ...ticket, calls: Math.min(ticket.calls + 1, mostCalls) } : ticket))
  const [next] = getCallingOrder(stored)
  return mapTickets((ticket) => {
    if (ticket.desk === desk) return act === 'SKIP' ? { ...ticket, state: 'MISSED', desk: null, calls: 0 } : []
    return ticket.number === next?.number ? { ...ticket, state: 'CALLED', desk, calls: 1 } : ticket
  }, next?.ahead)
}

/** Returns the public view of a queue: numbers only. */
export const callsOf = ({ called, waiting, missed }: Queue) => ({ called, waiting: waiting.map(({ number }) => number), missed })
