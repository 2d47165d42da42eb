/** The record of a gathering: written, signed, checked, confirmed by a second person, and archived. Later changes are visible amendments. */
import { z } from 'zod'
import { AgendaItem, Gathering, gatheringAttenders, gatheringPath, gatheringWriters, ResolutionInput, Speech } from './meetings.ts'
import { operation } from '../operation.ts'
import { Id, idParams, line, Moment, Sentence, text, Version } from '../schemas.ts'

const gatheringParams = idParams('organisationId', 'gatheringId')
const secretaries = { COMMITTEE_ADMIN: ['own'], BRANCH_SECRETARY: ['own', 'child'] } as const
/** Often the secretary alone holds a post: then the others of the branch committee confirm, and where all had a hand in it, the superior. */
const confirmers = {
  COMMITTEE_ADMIN: ['own', 'child'],
  BRANCH_SECRETARY: ['own', 'child'],
  RECORDER: ['own', 'child'],
  MEMBER: ['own'],
  GUEST: ['own'],
} as const

export const RecordInput = z.strictObject({
  actualStart: Moment,
  actualEnd: Moment,
  hostId: Id,
  agenda: z.array(AgendaItem).max(50),
  speeches: z.array(Speech).max(500).default([]),
  minutes: text(50000),
  resolutions: z.array(ResolutionInput).max(50).default([]),
  fileIds: z.array(Id).max(20).default([]),
  /** Needed when the record is written later than the rule allows (补录). */
  lateReason: text(200).default(''),
  /** The recorder signs what is sent with it. */
  sign: z.boolean().default(false),
  version: Version,
})

export const putRecord = operation({
  id: 'meetings.putRecord',
  method: 'PUT',
  path: `${gatheringPath}/record`,
  summary: { zh: '会议记录：议程、发言要点、决议', en: 'Minutes: agenda, gists, resolutions' },
  offline: true,
  access: { may: 'write:gathering', within: 'organisationId', afterEnd: true, expect: gatheringWriters },
  params: gatheringParams,
  body: RecordInput,
  returns: Gathering,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'WRONG_STATE', 'NOT_ON_ROSTER', 'TIMES_IMPOSSIBLE', 'LATE_REASON_NEEDED', 'VOTES_DO_NOT_ADD_UP'],
})

/** The host signs the record as it stands. Written again, it has to be signed again. */
export const signRecord = operation({
  id: 'meetings.signRecord',
  method: 'PUT',
  path: `${gatheringPath}/signature`,
  summary: { zh: '主持人签名确认记录', en: 'The host signs the record' },
  offline: true,
  access: { may: 'attend:gathering', within: 'organisationId', afterEnd: true, expect: gatheringAttenders },
  params: gatheringParams,
  body: z.strictObject({ version: Version }),
  returns: Gathering,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'WRONG_STATE', 'NOT_YOURS', 'RECORD_INCOMPLETE'],
})

export const Advice = z.object({
  about: z.enum(['TIMES', 'OVERLAP', 'TEXT', 'PHOTO', 'HEADS', 'PARTS', 'LINES']),
  sentence: Sentence,
  ruleId: z.string(),
})

/** Before signing and before confirming: what is worth a second look. Advice only; made anew each time, kept nowhere, seen by nobody above. */
export const checkRecord = operation({
  id: 'meetings.checkRecord',
  method: 'GET',
  path: `${gatheringPath}/record-check`,
  summary: { zh: '签名和确认前的记录检查（只给本支部看，不留存）', en: 'Record check before signing and confirming, for the branch only' },
  access: {
    may: 'check:gathering',
    within: 'organisationId',
    only: { MEMBER: { zh: '主持人和支部委员', en: 'the host and the members of the branch committee' } },
    expect: { ...gatheringWriters, MEMBER: ['own'] },
  },
  params: gatheringParams,
  returns: z.object({ items: z.array(Advice) }),
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

const confirming = {
  may: 'confirm:gathering',
  within: 'organisationId',
  notSameAs: { zh: '写过记录、替别人点过名或没有到会的人', en: 'Whoever wrote the record, marked others on the roll or was not there' },
  afterEnd: true,
  only: {
    MEMBER: { zh: '支部委员', en: 'members of the branch committee' },
    GUEST: { zh: '委员', en: 'members of the committee' },
  },
  expect: confirmers,
} as const

export const confirmGathering = operation({
  id: 'meetings.confirmGathering',
  method: 'PUT',
  path: `${gatheringPath}/confirmation`,
  summary: { zh: '确认会议记录（没有改过记录的人）', en: 'Confirm the record, by someone who changed no part of it' },
  access: confirming,
  params: gatheringParams,
  body: z.strictObject({ version: Version }),
  returns: Gathering,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'WRONG_STATE', 'RECORD_INCOMPLETE'],
})

/** Instead of confirming: whoever wrote it is told what is wrong, and writes it again. */
export const giveRecordBack = operation({
  id: 'meetings.giveRecordBack',
  method: 'PUT',
  path: `${gatheringPath}/record-back`,
  summary: { zh: '退回会议记录，说明哪里不对', en: 'Give the record back, saying what is wrong' },
  access: confirming,
  params: gatheringParams,
  body: z.strictObject({ reason: line(200), version: Version }),
  returns: Gathering,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'WRONG_STATE'],
})

export const archiveGathering = operation({
  id: 'meetings.archiveGathering',
  method: 'PUT',
  path: `${gatheringPath}/archive`,
  summary: { zh: '归档', en: 'Archive' },
  access: { may: 'archive:gathering', within: 'organisationId', afterEnd: true, expect: secretaries },
  params: gatheringParams,
  returns: Gathering,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** What of a confirmed record can be corrected. */
export const amendable = ['minutes', 'attendance', 'actualStart', 'actualEnd', 'agenda', 'votes', 'place', 'title'] as const

export const amendGathering = operation({
  id: 'meetings.amendGathering',
  method: 'PUT',
  path: `${gatheringPath}/amendments/:amendmentId`,
  summary: {
    zh: '确认后更正（另一人同意后生效，原文保留可见）',
    en: 'Amend after confirmation, once another person agrees; the old text stays visible',
  },
  access: { may: 'amend:gathering', within: 'organisationId', afterEnd: true, expect: secretaries },
  params: idParams('organisationId', 'gatheringId', 'amendmentId'),
  body: z.strictObject({
    field: z.enum(amendable),
    /** The member, for `attendance`; the item of the agenda, for `agenda` and `votes`. */
    of: Id.nullable().default(null),
    /** A text; a moment of the same day for the hours; a state of the roll; votes as `9 1 0`: for, against, abstained. */
    new: text(50000),
    reason: line(200),
  }),
  returns: Gathering,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN', 'AGREEMENT_NEEDED', 'TIMES_IMPOSSIBLE', 'VOTES_DO_NOT_ADD_UP'],
})
