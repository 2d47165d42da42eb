/** Gatherings (三会一课, 主题党日, 组织生活会): planned, announced, held, recorded, confirmed by a second person, and archived. */
import { z } from 'zod'
import {
  attendanceStates,
  ballots,
  capacities,
  gatheringModes,
  gatheringStates,
  leaveReasons,
  resolutionKinds,
  rollMarkers,
  segmentKinds,
  verdictReadings,
} from './meetingLabels.ts'
import { operation } from '../operation.ts'
import { gatheringStepNames } from '../steps.ts'
import { Day, Id, idParams, line, Moment, Month, page, PageQuery, Sentence, text, Version } from '../schemas.ts'

export * from './meetingLabels.ts'

export const AttendanceRow = z.object({
  memberId: Id,
  name: z.string(),
  /** Tells people of the same name on one roster apart: their group, or the year they were born in. */
  apart: Sentence.nullable(),
  capacity: z.enum(capacities),
  /** Counts in the denominator of a vote at this meeting. */
  hasVote: z.boolean(),
  /** 应到. */
  expected: z.boolean(),
  state: z.enum(attendanceStates),
  leaveReason: z.enum(leaveReasons).nullable(),
  /** Said before the gathering that they will come. Whether somebody has seen the notice is never known. */
  coming: z.boolean(),
  confirmedBy: z.enum(rollMarkers).nullable(),
  /** When the device says it happened. */
  deviceAt: Moment.nullable(),
  /** When the platform received it. */
  confirmedAt: Moment.nullable(),
})

export const AgendaItem = z.strictObject({ id: Id, title: line(120), note: text(4000).default('') })
export const Speech = z.strictObject({
  memberId: Id,
  gist: text(2000),
  /** The item of the agenda it belongs to. */
  itemId: Id.nullable().default(null),
  /** Something to be decided, not only said. */
  proposal: z.boolean().default(false),
})
/** The papers of a secret ballot: given out, come back, of which void. */
export const BallotPapers = z.strictObject({
  given: z.int().min(0).max(100000),
  returned: z.int().min(0).max(100000),
  invalid: z.int().min(0).max(100000),
})
export const ResolutionInput = z.strictObject({
  itemId: Id,
  title: line(200),
  kind: z.enum(resolutionKinds).default('ORDINARY'),
  ballot: z.enum(ballots),
  agree: z.int().min(0).max(100000),
  against: z.int().min(0).max(100000),
  abstain: z.int().min(0).max(100000),
  /** Written opinions of absent full members. They count in admission votes only. */
  writtenOpinions: z.int().min(0).max(100000).default(0),
  papers: BallotPapers.nullable().default(null),
})
export const Resolution = ResolutionInput.extend({
  eligible: z.int(),
  present: z.int(),
  passed: z.boolean(),
  sentence: Sentence,
  ruleId: z.string(),
  ruleVersion: z.string(),
})

export const Segment = z.strictObject({ id: Id, kind: z.enum(segmentKinds) })
/** Whether the segment is valid, in words: 应到 / 实到 / by how many short / article. */
export const SegmentVerdict = z.object({
  segmentId: Id,
  kind: z.enum(segmentKinds),
  valid: z.boolean(),
  eligible: z.int(),
  present: z.int(),
  need: z.int(),
  sentence: Sentence,
  ruleId: z.string().nullable(),
  reads: z.enum(verdictReadings),
})

export const Amendment = z.object({
  id: Id,
  at: Moment,
  byName: z.string(),
  /** `title`, or with whom or what it is about: `attendance:<member>`. */
  field: z.string(),
  old: z.string(),
  new: z.string(),
  reason: z.string(),
  /** The same as people read it. */
  words: z.object({ what: Sentence, old: Sentence, new: Sentence }),
})

/** 列席 and 双重组织生活: somebody invited who does not belong to the branch, or not to its members. */
export const Guest = z.strictObject({
  /** Made for this invitation; stands for the person on the roster when there is no record of a member. */
  id: Id,
  memberId: Id.nullable().default(null),
  name: line(60),
  capacity: z.enum(['OBSERVER', 'LEADER']),
})

export const signers = ['HOST', 'RECORDER'] as const
/** A person's own act, with its time: no picture, nothing drawn. */
export const Signature = z.object({ as: z.enum(signers), name: z.string(), at: Moment })

/** What a member on the way said to the gathering: spoken or written, stored with it. */
export const Contribution = z.object({
  id: Id,
  memberId: Id,
  name: z.string(),
  text: z.string(),
  file: z.object({ fileId: Id, name: z.string(), mediaType: z.string() }).nullable(),
  /** When the device says it was made, and when the platform received it. */
  deviceAt: Moment,
  receivedAt: Moment,
  /** Does it count as present online? The recorder decides; null until then. */
  counts: z.boolean().nullable(),
  decidedByName: z.string(),
})

export const GatheringRow = z.object({
  id: Id,
  county: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  title: z.string(),
  state: z.enum(gatheringStates),
  mode: z.enum(gatheringModes),
  plannedStart: Moment,
  plannedEnd: Moment.nullable(),
  heldOn: Day.nullable(),
  place: z.string(),
  segments: z.array(Segment),
  expected: z.int(),
  present: z.int(),
  lateEntry: z.boolean(),
})

export const Gathering = GatheringRow.extend({
  /** Held by a committee above branches, whose meetings have rules of their own. */
  aboveBranches: z.boolean(),
  groupId: Id.nullable(),
  actualStart: Moment.nullable(),
  actualEnd: Moment.nullable(),
  hostId: Id.nullable(),
  hostName: z.string(),
  recorderName: z.string(),
  confirmedByName: z.string(),
  guests: z.array(Guest),
  roster: z.array(AttendanceRow),
  contributions: z.array(Contribution),
  agenda: z.array(AgendaItem),
  speeches: z.array(Speech),
  minutes: z.string(),
  resolutions: z.array(Resolution),
  verdicts: z.array(SegmentVerdict),
  amendments: z.array(Amendment),
  signatures: z.array(Signature),
  lateReason: z.string(),
  cancelReason: z.string(),
  /** When those who were told had expected it, and why it was put off; of the last time. */
  putOff: z.object({ from: Moment, reason: z.string() }).nullable(),
  /** SHA-256 of the confirmed record, hex. */
  digest: z.string().nullable(),
  /** It was changed in the database since it was confirmed or last corrected. */
  altered: z.boolean(),
  files: z.array(z.object({ fileId: Id, name: z.string(), mediaType: z.string() })),
  version: Version,
  /** What the caller may do with it now (steps.ts). */
  may: z.array(z.enum(gatheringStepNames)),
  /** Whoever was to confirm it gave it back to be corrected; nobody confirms it until it is written again. */
  givenBack: z.boolean(),
  /** Whose turn it is to confirm: those of the branch who changed no part, or of its superior. Empty unless it waits for that. */
  confirmers: z.array(z.object({ name: z.string(), role: Sentence, organisationName: z.string() })),
})

export const GatheringInput = z.strictObject({
  title: line(120),
  segments: z.array(Segment).min(1, '至少选一种活动 / at least one kind').max(7),
  groupId: Id.nullable().default(null),
  mode: z.enum(gatheringModes),
  place: text(120).default(''),
  plannedStart: Moment,
  plannedEnd: Moment.nullable().default(null),
  hostId: Id.nullable().default(null),
  agenda: z.array(AgendaItem).max(50).default([]),
  guests: z.array(Guest).max(30).default([]),
  version: Version.optional(),
})

/** Whom the contract lets read, write and attend gatherings; for whatever else these permissions open. */
export const gatheringReaders = {
  ORG_DEPARTMENT: ['own', 'child'],
  COMMITTEE_ADMIN: ['own', 'child'],
  BRANCH_SECRETARY: ['own', 'child'],
  RECORDER: ['own', 'child'],
  GROUP_LEADER: ['own', 'child'],
  MEMBER: ['own'],
  GUEST: ['own'],
} as const
/** A group's leader stands at the group, and does there what concerns that group's meetings; a committee's administrator keeps those of the committee only. */
export const gatheringWriters = {
  COMMITTEE_ADMIN: ['own'],
  BRANCH_SECRETARY: ['own', 'child'],
  RECORDER: ['own', 'child'],
  GROUP_LEADER: ['own', 'child'],
} as const
export const gatheringAttenders = { MEMBER: ['own'], GUEST: ['own'] } as const
export const gatheringPath = '/organisations/:organisationId/gatherings/:gatheringId' as const
const gatheringParams = idParams('organisationId', 'gatheringId')

export const listGatherings = operation({
  id: 'meetings.listGatherings',
  method: 'GET',
  path: '/organisations/:organisationId/gatherings',
  summary: { zh: '党组织及其下级的会议和活动', en: 'Gatherings of an organisation and those below it' },
  access: { may: 'read:gathering', within: 'organisationId', expect: gatheringReaders },
  params: idParams('organisationId'),
  query: PageQuery.extend({
    /** Only the organisation's own, or those below it too. */
    reach: z.enum(['own', 'below']).default('below'),
    from: Day.optional(),
    until: Day.optional(),
    /** Held in this month or on this day, whenever it was planned for. */
    heldIn: z.union([Month, Day]).optional(),
    kind: z.enum(segmentKinds).optional(),
    /** `BEGUN`: whatever has begun, whether it is on record yet or not · `ON_RECORD`: confirmed, and valid as the kind asked for. */
    state: z.enum([...gatheringStates, 'BEGUN', 'ON_RECORD']).optional(),
    q: text(40).default(''),
    /** `soonest`: only the first ones, those that come first on top. */
    order: z.enum(['newest', 'soonest']).default('newest'),
  }),
  /** `may` without the steps that are about the caller's own attendance · `there`: people marked present so far. */
  returns: page(GatheringRow.extend({ may: z.array(z.enum(gatheringStepNames)), there: z.int() })),
})

export const getGathering = operation({
  id: 'meetings.getGathering',
  method: 'GET',
  path: gatheringPath,
  summary: { zh: '一次会议或活动', en: 'One gathering' },
  access: { may: 'read:gathering', within: 'organisationId', expect: gatheringReaders },
  params: gatheringParams,
  returns: Gathering,
  fails: ['NOT_FOUND'],
})

/** Access follows the record that holds the file. Answers with the bytes of the file. */
export const getGatheringFile = operation({
  id: 'meetings.getGatheringFile',
  method: 'GET',
  path: `${gatheringPath}/files/:fileId`,
  summary: { zh: '会议记录的附件', en: 'A paper that belongs to the record' },
  access: { may: 'read:gathering', within: 'organisationId', expect: gatheringReaders },
  params: idParams('organisationId', 'gatheringId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const putGathering = operation({
  id: 'meetings.putGathering',
  method: 'PUT',
  path: gatheringPath,
  summary: { zh: '安排会议或活动', en: 'Plan a gathering' },
  offline: true,
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: gatheringParams,
  body: GatheringInput,
  returns: Gathering,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'WRONG_STATE', 'KIND_NOT_APPLICABLE', 'ID_TAKEN'],
})

/** Leading cadres of the organisations above, to be invited to take part (双重组织生活). */
export const listLeaders = operation({
  id: 'meetings.listLeaders',
  method: 'GET',
  path: '/organisations/:organisationId/leaders',
  summary: { zh: '可以邀请参加的上级领导', en: 'Leaders of the superiors who may be invited' },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId'),
  returns: z.object({ items: z.array(z.object({ memberId: Id, name: z.string(), organisationName: z.string(), role: z.string() })) }),
})

export const notifyGathering = operation({
  id: 'meetings.notifyGathering',
  method: 'PUT',
  path: `${gatheringPath}/notice`,
  summary: { zh: '发出会议通知', en: 'Notify the members' },
  offline: true,
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: gatheringParams,
  returns: Gathering,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const startGathering = operation({
  id: 'meetings.startGathering',
  method: 'PUT',
  path: `${gatheringPath}/start`,
  summary: { zh: '开始：按当天名册生成应到名单', en: 'Start: snapshot the roster of the day' },
  offline: true,
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: gatheringParams,
  body: z.strictObject({ at: Moment }),
  returns: Gathering,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** What was started by mistake goes back to its plan, while nobody has been marked as there or absent; answers to the notice stay. */
export const takeBackStart = operation({
  id: 'meetings.takeBackStart',
  method: 'DELETE',
  path: `${gatheringPath}/start`,
  summary: { zh: '还没有开始：收回“开始”', en: 'It has not begun: take the start back' },
  offline: true,
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: gatheringParams,
  returns: Gathering,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const cancelGathering = operation({
  id: 'meetings.cancelGathering',
  method: 'PUT',
  path: `${gatheringPath}/cancellation`,
  summary: { zh: '取消', en: 'Cancel' },
  access: { may: 'write:gathering', within: 'organisationId', afterEnd: true, expect: gatheringWriters },
  params: gatheringParams,
  body: z.strictObject({ reason: line(200) }),
  returns: Gathering,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const postponeGathering = operation({
  id: 'meetings.postponeGathering',
  method: 'PUT',
  path: `${gatheringPath}/postponement`,
  summary: { zh: '延期', en: 'Postpone' },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: gatheringParams,
  body: z.strictObject({ reason: line(200), plannedStart: Moment, plannedEnd: Moment.nullable().default(null) }),
  returns: Gathering,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const MyGathering = GatheringRow.extend({ my: AttendanceRow.nullable() })

/** Does it count in what somebody was to come to? Whoever was exempted or takes part elsewhere was not asked; coming all the same counts. */
export const isAsked = (my: Pick<z.output<typeof AttendanceRow>, 'expected' | 'state'> | null): boolean =>
  my?.expected === true && my.state !== 'EXCUSED_LONG_TERM'

/** Taken part in at a host (流入地) that is known by its record only: it is outside the province, or one has left it. */
export const TakenPart = z.object({
  id: Id,
  title: z.string(),
  hostName: z.string(),
  on: Day,
  kinds: z.array(z.enum(segmentKinds)),
  attendance: z.enum(['PRESENT', 'LEAVE', 'ABSENT']),
})

export const listMyGatherings = operation({
  id: 'meetings.listMyGatherings',
  method: 'GET',
  path: '/me/gatherings',
  summary: { zh: '我的会议和活动', en: 'My gatherings and my attendance' },
  access: { self: true },
  query: z.strictObject({ month: Month.optional(), limit: z.coerce.number().int().min(1).max(200).default(60) }),
  returns: z.object({ items: z.array(MyGathering), elsewhere: z.array(TakenPart), present: z.int(), expected: z.int() }),
})

export const apiTag = { name: 'meetings', description: '三会一课、主题党日、组织生活会 / Meetings' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'meetings.exemption.put': { zh: '登记长期免到', en: 'Set an exemption' },
  'meetings.exemption.visited': { zh: '登记送学上门', en: 'Note a home visit' },
  'meetings.gathering.amended': { zh: '更正已确认的会议记录', en: 'Amend a confirmed record' },
  'meetings.gathering.archived': { zh: '会议记录归档', en: 'Archive a record' },
  'meetings.gathering.cancelled': { zh: '取消会议或活动', en: 'Cancel a gathering' },
  'meetings.gathering.confirmed': { zh: '确认会议记录', en: 'Confirm a record' },
  'meetings.gathering.givenBack': { zh: '退回会议记录', en: 'Give a record back to be corrected' },
  'meetings.gathering.notified': { zh: '发出会议通知', en: 'Send the notice of a gathering' },
  'meetings.gathering.planned': { zh: '安排会议或活动', en: 'Plan a gathering' },
  'meetings.gathering.postponed': { zh: '会议或活动改期', en: 'Postpone a gathering' },
  'meetings.gathering.recorded': { zh: '写会议记录', en: 'Write a record' },
  'meetings.gathering.rollCalled': { zh: '点名', en: 'Call the roll' },
  'meetings.gathering.signed': { zh: '在会议记录上签名', en: 'Sign a record' },
  'meetings.gathering.startTakenBack': { zh: '收回会议的“开始”', en: 'Take back the start of a gathering' },
  'meetings.gathering.started': { zh: '会议或活动开始', en: 'Start a gathering' },
}
