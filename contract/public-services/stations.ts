/**
 * Service stations (服务站): public station details and the counter queue. A ticket is only a number; its owner and call time are not
 * stored.
 */
import { z } from 'zod'
import { Agency } from '../directory/agencies.ts'
import { operation } from '../operation.ts'
import { roleNames } from '../roles.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Sentence } from '../schemas.ts'

/** Queue lanes in calling order. Source: rule QUEUE-ORDER. */
export const lanes = vocabulary({
  FIRST: { zh: '老年人、残疾人', en: 'Senior or disabled' },
  BOOKED: { zh: '已预约', en: 'Booked' },
  USUAL: { zh: '普通', en: 'Standard' },
})
export const callActs = vocabulary({
  NEXT: { zh: '呼叫下一位', en: 'Call next' },
  AGAIN: { zh: '重新呼叫', en: 'Call again' },
  SKIP: { zh: '过号并呼叫下一位', en: 'Skip and call next' },
  BACK: { zh: '恢复排队', en: 'Rejoin queue' },
})
export const ticketStates = vocabulary({
  WAITING: { zh: '等候中', en: 'Waiting' },
  CALLED: { zh: '叫号中', en: 'Calling' },
  MISSED: { zh: '已过号', en: 'Skipped' },
})
export const mostDesks = 9
/** Maximum tickets per day. */
export const mostTaken = 2000
/** Cap on a ticket's call counter. */
export const mostCalls = 1_000_000

const TicketNumber = z.int().min(1).max(9999)
const Desk = z.int().min(1).max(mostDesks)
/** The ticket that each desk is serving. `calls` counts how often it was called. */
const Called = z.array(z.object({ number: TicketNumber, desk: Desk, calls: z.int() }))

export const getStation = operation({
  id: 'stations.getStation',
  method: 'GET',
  path: '/stations/:stationId',
  summary: {
    zh: '查询服务站的时间、路线、无障碍设施、服务和岗位',
    en: "Get a station's hours, directions, accessibility, services and posts",
  },
  access: { public: true },
  params: idParams('stationId'),
  returns: Agency.pick({ id: true, name: true, address: true, phone: true, hours: true, areaCode: true }).extend({
    /** The days of the week on which it is open; empty: official working days. */
    days: z.array(Sentence),
    /** A current or upcoming closure; `until` is inclusive. */
    closed: z.object({ from: Day, until: Day }).nullable(),
    way: z.string(),
    /** Null if the station has not entered it. */
    wheelchair: Sentence.nullable(),
    offers: z.array(Sentence),
    /** How many hold each post there today; no names. */
    posts: z.array(z.object({ role: z.enum(roleNames), count: z.int() })),
    /** True if appointments can be booked, which needs a staffed station or centre. */
    books: z.boolean(),
  }),
  fails: ['NOT_FOUND'],
})

export const getCalls = operation({
  id: 'stations.getCalls',
  method: 'GET',
  path: '/stations/:stationId/calls',
  summary: { zh: '查询当前叫号和等候顺序', en: 'Get the numbers being called and the waiting order' },
  access: { public: true },
  params: idParams('stationId'),
  /** Omits the lanes, so that a public screen does not reveal who is old or disabled. */
  returns: z.object({ called: Called, waiting: z.array(TicketNumber), missed: z.array(TicketNumber) }),
})

const counterAccess = {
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

/** The complete queue state of one day, enough to continue offline (queue.ts). */
const QueueDay = z
  .strictObject({
    day: Day,
    taken: z.int().min(0).max(mostTaken),
    /** Consecutive calls that overtook the oldest ticket. */
    ahead: z.int().min(0).max(mostTaken),
    /** The tickets not yet served. */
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
      error: '号码须递增且不超过已取号码，每个窗口限叫一个号 / numbers must be ascending and already issued, one per counter',
    },
  )

const Queue = z.object({
  called: Called,
  /** In calling order, assuming no new arrivals. `due`: the oldest ticket, which has been overtaken often enough. */
  waiting: z.array(z.object({ number: TicketNumber, lane: z.enum(lanes), due: z.boolean() })),
  missed: z.array(TicketNumber),
  /** Maximum consecutive calls that may overtake the oldest ticket. */
  mostAhead: z.int(),
  /** The last seven days with tickets, newest first. No other history is stored. */
  days: z.array(z.object({ day: Day, taken: z.int() })),
  today: QueueDay,
})

export const getQueue = operation({
  id: 'stations.getQueue',
  method: 'GET',
  path: '/organisations/:organisationId/queue',
  summary: { zh: '查询窗口当日排队情况', en: "Get today's queue at a counter" },
  access: counterAccess,
  params: idParams('organisationId'),
  returns: Queue,
})

/**
 * Replaces today's queue unless the stored one has issued more numbers. A queue from another day, or an implausibly large one, is ignored
 * (queue.ts).
 */
export const putQueue = operation({
  id: 'stations.putQueue',
  method: 'PUT',
  path: '/organisations/:organisationId/queue',
  summary: { zh: '上传离线期间的排队数据', en: 'Upload a queue that continued offline' },
  access: counterAccess,
  params: idParams('organisationId'),
  body: QueueDay,
  returns: Queue,
})

export const putTicket = operation({
  id: 'stations.putTicket',
  method: 'PUT',
  path: '/organisations/:organisationId/tickets/:ticketId',
  summary: { zh: '排队取号', en: 'Take a number' },
  access: counterAccess,
  params: idParams('organisationId', 'ticketId'),
  body: z.strictObject({ lane: z.enum(lanes) }),
  returns: z.object({ number: TicketNumber, ahead: z.int() }),
  fails: ['WRONG_STATE'],
})

export const callTicket = operation({
  id: 'stations.callTicket',
  method: 'POST',
  path: '/organisations/:organisationId/calls',
  summary: { zh: '叫号、重呼、过号或恢复排队', en: 'Call, recall, skip or restore a ticket' },
  access: counterAccess,
  params: idParams('organisationId'),
  body: z.strictObject({
    act: z.enum(callActs),
    desk: Desk,
    /**
     * For BACK, the skipped number. Otherwise the number that the desk currently shows, or null. If the desk has moved on, nothing happens,
     * so a duplicate request skips no ticket.
     */
    number: TicketNumber.nullable(),
  }),
  returns: Queue,
})

export const apiTag = { name: 'stations', description: '服务站和排队 / Stations and their queues' }
