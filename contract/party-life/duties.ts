/** Duties: an organisation's obligations in a period, computed from its records. Each cites its article. */
import { z } from 'zod'
import { gatheringWriters, segmentKinds } from './meetings.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Moment, Month, page, PageQuery, Sentence } from '../schemas.ts'

export const dutyStates = vocabulary({
  NOT_APPLICABLE: { zh: '不适用', en: 'Not applicable' },
  UPCOMING: { zh: '未到期', en: 'Upcoming' },
  DUE_SOON: { zh: '快到期', en: 'Due soon' },
  MET: { zh: '已完成', en: 'Met' },
  MET_LATE_ENTRY: { zh: '已补录', en: 'Met, entered late' },
  MISSED: { zh: '逾期', en: 'Missed' },
  EXEMPT: { zh: '已批准例外', en: 'Excepted' },
})

/** States that are asked for together. */
export const dutyGroups = {
  DONE: ['MET', 'MET_LATE_ENTRY'],
  OPEN: ['UPCOMING', 'DUE_SOON'],
  /** All that are asked for at all: a share is of these. */
  ASKED: ['MET', 'MET_LATE_ENTRY', 'UPCOMING', 'DUE_SOON', 'MISSED'],
} as const

export const Duty = z.object({
  organisationId: Id,
  organisationName: z.string(),
  county: z.string(),
  ruleId: z.string(),
  ruleName: z.string(),
  /** The kind of gathering that meets it; null where no gathering does (thresholds, terms of office). */
  kind: z.enum(segmentKinds).nullable(),
  ruleVersion: z.string(),
  /** 《…》第…条, or only the document where the article is not verified. */
  citation: z.string(),
  /** `2026-03`, `2026-Q1`, `2026`, or `-` for a standing duty. */
  period: z.string(),
  periodStart: Day,
  /** `2199-12-31` for a standing duty without a last day. */
  periodEnd: Day,
  state: z.enum(dutyStates),
  required: z.int(),
  done: z.int(),
  gatheringIds: z.array(Id),
  why: Sentence,
})

export const dutyReaders = {
  ORG_DEPARTMENT: ['own', 'child'],
  COMMITTEE_ADMIN: ['own', 'child'],
  BRANCH_SECRETARY: ['own', 'child'],
  RECORDER: ['own', 'child'],
  MEMBER: ['own'],
} as const

export const listDuties = operation({
  id: 'duties.listDuties',
  method: 'GET',
  path: '/organisations/:organisationId/duties',
  summary: { zh: '党组织及其下级的应办事项', en: 'Duties of an organisation and those below it' },
  access: { may: 'read:duty', within: 'organisationId', expect: dutyReaders },
  params: idParams('organisationId'),
  query: PageQuery.extend({
    /** `DONE`: met, also by late entry · `OPEN`: neither met nor missed yet. */
    state: z.enum([...dutyStates, 'DONE', 'OPEN', 'ASKED']).optional(),
    ruleId: z.string().max(40).optional(),
    /** As in `Duty.period`. */
    period: z.string().max(7).optional(),
    from: Day.optional(),
    until: Day.optional(),
    /** Only what has to be done by the end of this month: its period ends in it. */
    endsIn: Month.optional(),
    /** `own` only this organisation; `below` its whole subtree. */
    reach: z.enum(['own', 'below']).default('own'),
  }),
  returns: page(Duty),
})

export const summariseDuties = operation({
  id: 'duties.summariseDuties',
  method: 'GET',
  path: '/organisations/:organisationId/duty-summary',
  summary: { zh: '本期应办事项汇总（只有数量，没有排名）', en: 'Duties of the current period, counts only' },
  access: { may: 'read:duty', within: 'organisationId', expect: dutyReaders },
  params: idParams('organisationId'),
  /** Of the month, quarter and year that hold this day; without one, of today's and of what is open without a period. */
  query: z.strictObject({ on: Day.optional() }),
  returns: z.object({
    items: z.array(
      z.object({
        ruleId: z.string(),
        ruleName: z.string(),
        kind: Duty.shape.kind,
        citation: z.string(),
        period: z.string(),
        counts: z.record(z.enum(dutyStates), z.int()),
      }),
    ),
  }),
})

export const listToHelp = operation({
  id: 'duties.listToHelp',
  method: 'GET',
  path: '/organisations/:organisationId/to-help',
  summary: {
    zh: '可以帮一把的党组织：到期没办成的和本月还差的事，按地区或等了多久排列，不计数不排名',
    en: 'Organisations to help: what was not done in time and what this month still lacks, by area or by how long it has waited, without counts or ranks',
  },
  access: { may: 'read:duty', within: 'organisationId', expect: dutyReaders },
  params: idParams('organisationId'),
  query: PageQuery.extend({
    /** `area`: all, place by place; `waiting`: only the first, what has waited longest on top. */
    order: z.enum(['area', 'waiting']).default('area'),
  }),
  returns: page(
    z.object({
      organisationId: Id,
      organisationName: z.string(),
      /** Where it lies: its superiors below the one that asks, the highest first. */
      trail: z.string(),
      /** By `waiting`: more is missing below the same secretary. */
      others: z.boolean(),
      /** Whom to ring: of the highest organisation on the way there, below the one that asks, that has a secretary on record. */
      secretary: z.object({ organisationId: Id, organisationName: z.string(), memberId: Id, name: z.string() }).nullable(),
      items: z.array(
        Duty.pick({ ruleId: true, ruleName: true, kind: true, period: true, periodStart: true, periodEnd: true, citation: true }).extend({
          /** What help would do, one sentence. */
          help: Sentence,
        }),
      ),
    }),
  ),
})

export const listToRing = operation({
  id: 'duties.listToRing',
  method: 'GET',
  path: '/organisations/:organisationId/to-ring',
  summary: {
    zh: '要打电话告诉的人：在应到名单上、手机上收不到通知',
    en: 'Whom to ring: expected soon, and not reached by the app or by text message',
  },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId'),
  returns: z.object({
    items: z.array(
      z.object({
        /** Of the gathering, or of the branch whose review it is. */
        id: Id,
        /** The year whose 民主评议 they are asked to take part in; null for a gathering. */
        review: z.string().nullable(),
        title: z.string(),
        plannedStart: Moment.nullable(),
        place: z.string(),
        /** They have to hear that it does not take place. */
        calledOff: z.boolean(),
        people: z.array(z.object({ memberId: Id, name: z.string() })),
      }),
    ),
  }),
})

export const apiTag = { name: 'duties', description: '应办事项 / Duties' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'duties.listToRing': { zh: '查看要打电话告诉的人', en: 'See whom to ring' },
}
