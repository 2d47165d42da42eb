/**
 * Participation records (参加记录) of floating members at a host. Member, home and host see the same row, including any dispute and its
 * answer.
 */
import { z } from 'zod'
import { Destination, floatingReaders, floatingWriters } from './floating.ts'
import { segmentKinds } from './meetings.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, largePageQuery, line, Moment, Month, page, Sentence, optionalVersion, Version } from '../schemas.ts'

/** Outcomes of a member's dispute: the record is upheld or corrected. */
export const disputeOutcomes = ['STANDS', 'CORRECTED'] as const
export const participationStates = vocabulary({
  PRESENT: { zh: '到会', en: 'Present' },
  LEAVE: { zh: '请假', en: 'On leave' },
  ABSENT: { zh: '缺席', en: 'Absent' },
})

export const Participation = z.object({
  id: Id,
  memberId: Id,
  name: z.string(),
  homeId: Id,
  homeName: z.string(),
  /** Null for a host outside the province. */
  hostId: Id.nullable(),
  hostName: z.string(),
  gatheringId: Id.nullable(),
  title: z.string(),
  kinds: z.array(z.enum(segmentKinds)),
  on: Day,
  attendance: z.enum(participationStates),
  recordedByName: z.string(),
  dispute: z
    .object({
      text: z.string(),
      at: Moment,
      answer: z.object({ outcome: z.enum(disputeOutcomes), text: z.string(), byName: z.string(), at: Moment }).nullable(),
    })
    .nullable(),
})

const Year = z.coerce.number().int().min(1990).max(2199)

export const listParticipations = operation({
  id: 'floating.listParticipations',
  method: 'GET',
  path: '/organisations/:organisationId/participations',
  summary: { zh: '查询流动党员参加记录（流出地、流入地共用）', en: "List floating members' participation records, as home or host" },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  query: largePageQuery(500).extend({
    memberId: Id.optional(),
    year: Year.optional(),
    disputed: z.enum(['true', 'false']).default('false'),
  }),
  returns: page(Participation),
})

export const answerDispute = operation({
  id: 'floating.answerDispute',
  method: 'PUT',
  path: '/organisations/:organisationId/participations/:participationId/answer',
  summary: { zh: '答复党员对参加记录的异议（流入地）', en: 'Answer a dispute about a participation record, as the host' },
  access: {
    may: 'write:floating',
    within: 'organisationId',
    side: 'HOST',
    notSameAs: { zh: '异议提出人', en: 'The member who raised the dispute' },
    afterEnd: true,
    expect: floatingWriters,
  },
  params: idParams('organisationId', 'participationId'),
  body: z.strictObject({
    outcome: z.enum(disputeOutcomes),
    attendance: z.enum(participationStates).nullable().default(null),
    text: line(400),
  }),
  returns: Participation,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** A floating member's status for one duty of the home branch. */
export const Credit = z.object({
  ruleId: z.string(),
  ruleName: z.string(),
  kind: z.enum(segmentKinds),
  period: z.string(),
  periodStart: Day,
  periodEnd: Day,
  credit: z.enum(['MET_AT_HOME', 'MET_AT_HOST', 'EXCUSED', 'OPEN', 'NOT_YET']),
  sentence: Sentence,
})

export const Opinion = z.object({ year: z.int(), text: z.string(), hostName: z.string(), byName: z.string(), at: Moment })

/**
 * A floating member's yearly ledger (流动党员年度台账): participations and the status of each duty. Member, home and host see the same
 * data, except that the host cannot see reports to the home branch.
 */
export const YearLedger = z.object({
  year: z.int(),
  memberId: Id,
  name: z.string(),
  homeName: z.string(),
  hostName: z.string(),
  participations: z.array(Participation),
  credits: z.array(Credit),
  /** The host's yearly opinion for the democratic review (民主评议). */
  opinion: Opinion.nullable(),
  /** The version for `putOpinion`. */
  opinionVersion: Version,
  /** Reports back to the home branch in that year. */
  reports: z.array(z.object({ on: Day, text: z.string() })),
  /** A draft of the yearly report, prefilled from the records. */
  draft: z.string(),
  /** A reminder that dues are paid to the home branch. */
  dues: Sentence,
})

export const getMyLedger = operation({
  id: 'floating.getMyLedger',
  method: 'GET',
  path: '/me/floating-years/:year',
  summary: { zh: '查询本人的流动党员年度台账', en: 'Get my yearly ledger as a floating member' },
  access: { self: true },
  params: z.strictObject({ year: Year }),
  returns: YearLedger,
  fails: ['NOT_FOUND'],
})

export const getLedger = operation({
  id: 'floating.getLedger',
  method: 'GET',
  path: '/organisations/:organisationId/floating/:registrationId/years/:year',
  summary: { zh: '查询流动党员的年度台账', en: "Get a floating member's yearly ledger" },
  access: { may: 'read:floating', within: 'organisationId', side: 'EITHER', expect: floatingReaders },
  params: z.strictObject({ organisationId: Id, registrationId: Id, year: Year }),
  returns: YearLedger,
  fails: ['NOT_FOUND'],
})

export const putOpinion = operation({
  id: 'floating.putOpinion',
  method: 'PUT',
  path: '/organisations/:organisationId/floating/:registrationId/years/:year/opinion',
  summary: { zh: '流入地向流出地通报民主评议意见（每年一次）', en: "Submit the host's opinion for the home branch's yearly review" },
  access: {
    may: 'write:floating',
    within: 'organisationId',
    side: 'HOST',
    notSameAs: { zh: '本人', en: 'The member themselves' },
    afterEnd: true,
    expect: floatingWriters,
  },
  params: z.strictObject({ organisationId: Id, registrationId: Id, year: Year }),
  body: z.strictObject({ text: line(1000), ...optionalVersion }),
  returns: YearLedger,
  fails: ['NOT_FOUND', 'STALE_VERSION'],
})

export const disputeParticipation = operation({
  id: 'floating.disputeParticipation',
  method: 'PUT',
  path: '/me/participations/:participationId/dispute',
  summary: { zh: '对一条参加记录提出异议', en: 'Dispute a participation' },
  offline: true,
  access: { self: true },
  params: idParams('participationId'),
  body: z.strictObject({ text: line(400) }),
  returns: Participation,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** One gathering in a floating member's month, at home or at a host. */
export const MonthItem = z.object({
  side: z.enum(['HOME', 'HOST', 'OPEN']),
  organisationId: Id,
  organisationName: z.string(),
  gatheringId: Id,
  title: z.string(),
  kinds: z.array(z.enum(segmentKinds)),
  plannedStart: Moment,
  plannedEnd: Moment.nullable(),
  place: z.string(),
  mode: z.enum(['ONSITE', 'HYBRID', 'ONLINE']),
  state: z.string(),
  /** The caller's attendance state; null if they are not on the roster. */
  my: z.string().nullable(),
  /** Set if another gathering is at the same time: which one to attend (`rather`), and why. */
  overlap: z.object({ gatheringId: Id, rather: z.enum(['HOME', 'HOST']), ruleId: z.string(), sentence: Sentence }).nullable(),
})

export const getMyMonth = operation({
  id: 'floating.getMyMonth',
  method: 'GET',
  path: '/me/floating-months/:month',
  summary: { zh: '按月查询本人在流出地和流入地的活动', en: 'List my home and host gatherings in a month' },
  access: { self: true },
  params: z.strictObject({ month: Month }),
  returns: z.object({ items: z.array(MonthItem), credits: z.array(Credit) }),
})

/** Lists the members who return in the homecoming season, and suggests gatherings for those weeks. */
export const getHomecoming = operation({
  id: 'floating.getHomecoming',
  method: 'GET',
  path: '/organisations/:organisationId/homecoming',
  summary: { zh: '查询集中返乡人员和活动建议', en: "Get the homecoming season's members and suggested gatherings" },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  returns: z.object({
    from: Day,
    until: Day,
    sentence: Sentence,
    people: z.array(
      z.object({ registrationId: Id, name: z.string(), destination: Destination, expectedBackOn: Day.nullable(), open: z.int() }),
    ),
    proposals: z.array(z.object({ kind: z.enum(segmentKinds), title: Sentence, day: Day })),
  }),
})
