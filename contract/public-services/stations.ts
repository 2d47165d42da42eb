/** 服务站: what a station says of itself to everybody, and the queue at its counter. A ticket is a number: nothing says whose, or when it was called. */
import { z } from 'zod'
import { Agency } from '../directory/agencies.ts'
import { operation } from '../operation.ts'
import { roleNames } from '../roles.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Sentence } from '../schemas.ts'

/** In the order in which they are called. Source: rule QUEUE-ORDER. */
export const lanes = vocabulary({
  FIRST: { zh: '老人、残疾人', en: 'Old or disabled' },
  BOOKED: { zh: '有预约', en: 'Booked' },
  USUAL: { zh: '普通', en: 'Usual' },
})
export const callActs = vocabulary({
  NEXT: { zh: '叫下一位', en: 'Call the next' },
  AGAIN: { zh: '再叫一次', en: 'Call again' },
  SKIP: { zh: '过号，叫下一位', en: 'Skip, and call the next' },
  BACK: { zh: '过号的回来了', en: 'Skipped, and back' },
})
export const ticketStates = vocabulary({
  WAITING: { zh: '在等', en: 'Waiting' },
  CALLED: { zh: '正在叫', en: 'Being called' },
  MISSED: { zh: '过号', en: 'Skipped' },
})
export const mostDesks = 9
/** Numbers of one day. */
export const mostTaken = 2000
/** Calls of one number are counted no further. */
export const mostCalls = 1_000_000

const TicketNumber = z.int().min(1).max(9999)
const Desk = z.int().min(1).max(mostDesks)
/** Who is being served, by desk. `calls`: how often the number was called. */
const Called = z.array(z.object({ number: TicketNumber, desk: Desk, calls: z.int() }))

export const getStation = operation({
  id: 'stations.getStation',
  method: 'GET',
  path: '/stations/:stationId',
  summary: { zh: '一个服务站：时间、怎么走、无障碍、有哪些服务和岗位', en: 'One station: hours, the way, access, services and posts' },
  access: { public: true },
  params: idParams('stationId'),
  returns: Agency.pick({ id: true, name: true, address: true, phone: true, hours: true, areaCode: true }).extend({
    /** The days of the week on which it is open; empty: official working days. */
    days: z.array(Sentence),
    /** A closing that has not passed, with its last day. */
    closed: z.object({ from: Day, until: Day }).nullable(),
    way: z.string(),
    /** Null where the station has not said. */
    wheelchair: Sentence.nullable(),
    offers: z.array(Sentence),
    /** How many hold each post there today; no names. */
    posts: z.array(z.object({ role: z.enum(roleNames), count: z.int() })),
    /** Can a time be booked? Only at stations and centres where somebody holds a post. */
    books: z.boolean(),
  }),
  fails: ['NOT_FOUND'],
})

export const getCalls = operation({
  id: 'stations.getCalls',
  method: 'GET',
  path: '/stations/:stationId/calls',
  summary: { zh: '正在叫的号，和后面的顺序', en: 'The numbers being called, and those that come next' },
  access: { public: true },
  params: idParams('stationId'),
  /** Lanes are not told: who is old or disabled is not for a screen. */
  returns: z.object({ called: Called, waiting: z.array(TicketNumber), missed: z.array(TicketNumber) }),
})

const atCounter = {
  may: 'handle:case',
  within: 'organisationId',
  expect: { CASE_OFFICER: ['own', 'child'], AGENCY_HEAD: ['own', 'child'] },
} as const

const Ticket = z.strictObject({
  id: Id,
  number: TicketNumber,
  lane: z.enum(lanes),
  state: z.enum(ticketStates),
  desk: Desk.nullable(),
  calls: z.int().min(0).max(mostCalls),
})

/** The queue of one day, whole: whoever has it can go on without a network (queue.ts). */
const QueueDay = z
  .strictObject({
    day: Day,
    taken: z.int().min(0).max(mostTaken),
    /** How many in a row have been called before whoever has waited longest. */
    ahead: z.int().min(0).max(mostTaken),
    /** Those that have not been served. */
    tickets: z.array(Ticket).max(mostTaken),
  })
  .refine(
    ({ taken, tickets }) =>
      tickets.every(
        ({ number, state, desk }, n) =>
          number <= taken &&
          number > (tickets[n - 1]?.number ?? 0) &&
          (state === 'CALLED' ? desk !== null && tickets.findIndex((one) => one.desk === desk) === n : desk === null),
      ),
    {
      path: ['tickets'],
      error: '号要从小到大、不超过已取的号，一个窗口只叫一个号 / numbers must rise and be among those taken, and a desk calls one',
    },
  )

const Queue = z.object({
  called: Called,
  /** As they will be called if nobody else comes. `due`: it has waited longest, and others have gone before it often enough. */
  waiting: z.array(z.object({ number: TicketNumber, lane: z.enum(lanes), due: z.boolean() })),
  missed: z.array(TicketNumber),
  /** So many in a row may go before whoever has waited longest. */
  mostAhead: z.int(),
  /** The last seven days on which numbers were taken, the newest first. This is all that is kept. */
  days: z.array(z.object({ day: Day, taken: z.int() })),
  today: QueueDay,
})

export const getQueue = operation({
  id: 'stations.getQueue',
  method: 'GET',
  path: '/organisations/:organisationId/queue',
  summary: { zh: '窗口今天的排队情况', en: 'Today’s queue at a counter' },
  access: atCounter,
  params: idParams('organisationId'),
  returns: Queue,
})

/** It takes the place of today's queue, unless that has given more numbers. One of another day changes nothing, nor one that leaps further than a day goes (queue.ts). */
export const putQueue = operation({
  id: 'stations.putQueue',
  method: 'PUT',
  path: '/organisations/:organisationId/queue',
  summary: { zh: '交回没有网络时排的队', en: 'Hand back a queue that went on without a network' },
  access: atCounter,
  params: idParams('organisationId'),
  body: QueueDay,
  returns: Queue,
})

export const putTicket = operation({
  id: 'stations.putTicket',
  method: 'PUT',
  path: '/organisations/:organisationId/tickets/:ticketId',
  summary: { zh: '取一个号', en: 'Take a number' },
  access: atCounter,
  params: idParams('organisationId', 'ticketId'),
  body: z.strictObject({ lane: z.enum(lanes) }),
  returns: z.object({ number: TicketNumber, ahead: z.int() }),
  fails: ['WRONG_STATE'],
})

export const callTicket = operation({
  id: 'stations.callTicket',
  method: 'POST',
  path: '/organisations/:organisationId/calls',
  summary: { zh: '叫下一位、再叫一次、过号，或让过号的回到队里', en: 'Call the next, call again, skip, or take back who was skipped' },
  access: atCounter,
  params: idParams('organisationId'),
  body: z.strictObject({
    act: z.enum(callActs),
    desk: Desk,
    /** With BACK the one that was skipped. Else the one that this desk sees, or null: if it has another by now, nothing happens, so a call sent twice skips nobody. */
    number: TicketNumber.nullable(),
  }),
  returns: Queue,
})

export const apiTag = { name: 'stations', description: '服务站和排队 / Stations and their queues' }
