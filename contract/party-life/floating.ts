/** Floating members (流动党员): departure, arrival at a host, assignment, moves and return. Member, home and host share one record. */
import { z } from 'zod'
import { floatActions, floatStates, lookingFor } from '#rules'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Moment, page, PageQuery, Sentence, text, Version } from '../schemas.ts'

export const floatReasons = vocabulary({
  WORK: { zh: '务工', en: 'Work' },
  BUSINESS: { zh: '经商', en: 'Business' },
  STUDY: { zh: '求学', en: 'Study' },
  FAMILY: { zh: '照顾家人', en: 'Family' },
  RETIREMENT_MOVE: { zh: '退休随迁', en: 'Moved after retiring' },
  JOB_SEEKING: { zh: '找工作', en: 'Looking for work' },
  OTHER: { zh: '其他', en: 'Other' },
})
export const passStates = vocabulary({
  ACTIVE: { zh: '有效', en: 'Valid' },
  SUSPENDED: { zh: '已暂停', en: 'Suspended' },
  REVOKED: { zh: '已收回', en: 'Taken back' },
  EXPIRED: { zh: '已到期', en: 'Expired' },
  CLOSED: { zh: '已停用', en: 'Ended' },
})
export const floatSides = vocabulary({
  HOME: { zh: '流出地支部', en: 'Home branch' },
  HOME_COMMITTEE: { zh: '流出地党委', en: 'Home committee' },
  HOST: { zh: '流入地', en: 'Host' },
  MEMBER: { zh: '本人', en: 'The member' },
  RECORD: { zh: '活动记录', en: 'Record' },
})

/** Twelve-digit area code (GB/T 2260 and its townships), or the six digits of a county or of a province outside. */
const AreaCode = z.string().regex(/^\d{6}(\d{6})?$/, '需要 6 位或 12 位区划代码 / must be an area code of 6 or 12 digits')

/** Where somebody goes, in codes and words: the place of work or residence, never where a phone is. */
export const Destination = z.strictObject({
  areaCode: AreaCode,
  place: text(120).default(''),
  unit: text(80).default(''),
  /** A fixed place of work or residence. */
  fixed: z.boolean(),
})

export const RegistrationInput = z.strictObject({
  memberId: Id,
  reason: z.enum(floatReasons),
  destination: Destination,
  outOn: Day,
  expectedBackOn: Day.nullable().default(null),
  /** 支部联系人: who of the home branch keeps contact. */
  contactId: Id.nullable().default(null),
  note: text(200).default(''),
  version: Version.optional(),
})

export const Clock = z.object({ ruleId: z.string(), dueOn: Day, late: z.boolean(), sentence: Sentence })

/** One entry of the history. A contact says that it took place and how, never what was said. */
export const FloatEntry = z.object({
  id: Id,
  action: z.enum(floatActions),
  on: Day,
  at: Moment,
  side: z.enum(floatSides),
  byName: z.string(),
  how: z.string(),
  note: z.string(),
})

/** 电子流动党员活动证, as the three sides see it. */
export const Pass = z.object({
  id: Id,
  /** To be typed at a counter. */
  number: z.string(),
  state: z.enum(passStates),
  issuedOn: Day,
  validUntil: Day,
  issuerId: Id,
  issuerName: z.string(),
  /** The host that took the member in, and so signed too. */
  coSignedByName: z.string(),
  coSignedOn: Day.nullable(),
  reason: z.string(),
})

export const RegistrationRow = z.object({
  id: Id,
  county: z.string(),
  memberId: Id,
  name: z.string(),
  homeId: Id,
  homeName: z.string(),
  reason: z.enum(floatReasons),
  destination: Destination,
  destinationName: z.string(),
  outOn: Day,
  expectedBackOn: Day.nullable(),
  state: z.enum(floatStates),
  hostId: Id.nullable(),
  hostName: z.string(),
  /** The branch of the host the member takes part in, and its group. */
  branchId: Id.nullable(),
  branchName: z.string(),
  passState: z.enum(passStates).nullable(),
  /** The clock that ends first. */
  clock: Clock.nullable(),
})

export const Registration = RegistrationRow.extend({
  contactId: Id.nullable(),
  contactName: z.string(),
  note: z.string(),
  groupId: Id.nullable(),
  reportedOn: Day.nullable(),
  /** How to reach the member: masked; the home branch knows the number. */
  phoneMasked: z.string(),
  pass: Pass.nullable(),
  clocks: z.array(Clock),
  entries: z.array(FloatEntry),
  /** Has the branch that the member belongs to written a letter of membership for it? One of a former branch is not good any more. */
  hasLetter: z.boolean(),
  /** Steps the caller may take now. */
  may: z.array(z.enum(floatActions)),
  /** The caller's post issues passes, but they registered it or are the member: another person does. */
  ownHand: z.boolean(),
  /** What was advised at departure: a letter, a transfer, or the pass; and a (temporary) branch where several went together. */
  advice: z.array(z.object({ ruleId: z.string(), sentence: Sentence })),
  /** When contact is failing: what is still to be tried. */
  toTry: z.array(z.object({ kind: z.enum(lookingFor.map(({ kind }) => kind)), sentence: Sentence })),
  version: Version,
})

/** Home and host alike; a party to it reads it from its own organisation. */
export const floatingReaders = {
  ORG_DEPARTMENT: ['own', 'child'],
  COMMITTEE_ADMIN: ['own', 'child'],
  BRANCH_SECRETARY: ['own', 'child'],
} as const
export const floatingWriters = { COMMITTEE_ADMIN: ['own', 'child'], BRANCH_SECRETARY: ['own', 'child'] } as const
const registrationPath = '/organisations/:organisationId/floating/:registrationId' as const
const registrationParams = idParams('organisationId', 'registrationId')

export const listFloating = operation({
  id: 'floating.listFloating',
  method: 'GET',
  path: '/organisations/:organisationId/floating',
  summary: { zh: '流动党员：流出和流入', en: 'Floating members, out and in' },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  query: PageQuery.extend({
    /** `OUT` members of the organisations here who are away; `IN` guests who are here. */
    side: z.enum(['OUT', 'IN']).default('OUT'),
    state: z.enum(floatStates).optional(),
    /** Only those a clock of this rule has run out for, or will within a month. */
    clock: z.string().max(40).optional(),
    areaCode: z.string().max(12).optional(),
    q: text(40).default(''),
    /** Closed ones too. */
    all: z.enum(['true', 'false']).default('false'),
  }),
  returns: page(RegistrationRow).extend({
    /** Registrations here that are open, in this state each. */
    counts: z.record(z.enum(floatStates), z.int()),
    /** Open ones whose clock of this rule has run out. */
    late: z.record(z.string(), z.int()),
  }),
})

export const getRegistration = operation({
  id: 'floating.getRegistration',
  method: 'GET',
  path: registrationPath,
  summary: { zh: '一名流动党员的外出登记', en: 'One registration' },
  access: { may: 'read:floating', within: 'organisationId', side: 'EITHER', expect: floatingReaders },
  params: registrationParams,
  returns: Registration,
  fails: ['NOT_FOUND'],
})

export const putRegistration = operation({
  id: 'floating.putRegistration',
  method: 'PUT',
  path: registrationPath,
  summary: { zh: '登记外出（支部办理）', en: 'Register a member out, by the branch' },
  offline: true,
  access: { may: 'write:floating', within: 'organisationId', side: 'HOME', expect: floatingWriters },
  params: registrationParams,
  body: RegistrationInput,
  returns: Registration,
  fails: ['NOT_FOUND', 'NOT_ON_ROSTER', 'ALREADY_OUT', 'STALE_VERSION', 'ID_TAKEN', 'DATES_DISAGREE'],
})

/** What a step carries beside its name. */
export const StepInput = z.strictObject({
  action: z.enum(floatActions),
  on: Day,
  /** Which of these a step asks stands in rules/party-life/floatSteps.ts. ASSIGN: the branch and group. */
  branchId: Id.nullable().default(null),
  groupId: Id.nullable().default(null),
  destination: Destination.nullable().default(null),
  /** CONTACT: one of the ways of looking for somebody, or `TALK`. Date and kind only; no content. */
  how: z
    .enum([...lookingFor.map(({ kind }) => kind), 'TALK'])
    .nullable()
    .default(null),
  /** Evidence, a reason, the number of the letter, or the report. */
  note: text(1000).default(''),
})

export const takeStep = operation({
  id: 'floating.takeStep',
  method: 'PUT',
  path: `${registrationPath}/steps/:stepId`,
  summary: {
    zh: '办理一步：发证、编入支部、变更地点、联系、返回查验、转接、失联、办结',
    en: 'Take a step: issue the pass, assign, move, contact, inspect, transfer, lose, close',
  },
  offline: true,
  access: {
    may: 'write:floating',
    within: 'organisationId',
    side: 'EITHER',
    // Of steps that members do not take for themselves (`isAnothers` in rules/party-life/floatSteps.ts).
    notSameAs: { zh: '本人或登记外出的人', en: 'The member, or whoever registered the absence,' },
    afterEnd: true,
    expect: floatingWriters,
  },
  params: idParams('organisationId', 'registrationId', 'stepId'),
  body: StepInput,
  returns: Registration,
  fails: [
    'NOT_FOUND',
    'WRONG_STATE',
    'NOT_YOURS',
    'ID_TAKEN',
    'EVIDENCE_NEEDED',
    'DATES_DISAGREE',
    'KIND_NOT_APPLICABLE',
    'ISSUER_KEY_NEEDED',
    'ENDED',
  ],
})

/** 报到 at the host: by the code of the pass, or by its number at a counter. */
export const takeIn = operation({
  id: 'floating.takeIn',
  method: 'PUT',
  path: '/organisations/:organisationId/arrivals/:stepId',
  summary: { zh: '办理报到（扫活动证或输入证号）', en: 'Take a floating member in, by code or number of the pass' },
  access: { may: 'write:floating', within: 'organisationId', expect: floatingWriters },
  params: idParams('organisationId', 'stepId'),
  body: z.strictObject({ presented: z.string().trim().min(1).max(900), on: Day }),
  returns: Registration,
  fails: ['PASS_REFUSED', 'NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN'],
})

/** The member's own: registration, pass and host, or what to do to get one. */
export const MyFloating = z.object({
  registration: Registration.nullable(),
  /** Home branch of the member. */
  homeId: Id.nullable(),
  homeName: z.string(),
  /** People of the home branch who may keep contact. */
  contacts: z.array(z.object({ memberId: Id, name: z.string() })),
})

export const getMyFloating = operation({
  id: 'floating.getMyFloating',
  method: 'GET',
  path: '/me/floating',
  summary: { zh: '我的外出登记和活动证', en: 'My registration and my pass' },
  access: { self: true },
  returns: MyFloating,
})

export const registerMyself = operation({
  id: 'floating.registerMyself',
  method: 'PUT',
  path: '/me/floating/:registrationId',
  summary: { zh: '登记外出（本人）', en: 'Register myself out' },
  offline: true,
  access: { self: true },
  params: idParams('registrationId'),
  body: RegistrationInput.omit({ memberId: true }),
  returns: MyFloating,
  fails: ['NOT_FOUND', 'ALREADY_OUT', 'STALE_VERSION', 'ID_TAKEN', 'DATES_DISAGREE'],
})

/** REPORT_IN by the host's link or poster, MOVE, REPORT_BACK. */
export const takeMyStep = operation({
  id: 'floating.takeMyStep',
  method: 'PUT',
  path: '/me/floating/:registrationId/steps/:stepId',
  summary: { zh: '本人办理：报到、变更地点、向支部汇报', en: 'Report in, move, report back, by the member' },
  offline: true,
  access: { self: true },
  params: idParams('registrationId', 'stepId'),
  body: StepInput.extend({
    /** REPORT_IN: the host whose link was opened. */
    hostId: Id.nullable().default(null),
  }),
  returns: MyFloating,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'NOT_YOURS', 'ID_TAKEN', 'DATES_DISAGREE', 'KIND_NOT_APPLICABLE'],
})

/**
 * 轮到谁: what somebody away waits for. 发证 · 开证明信 · 换证 · 定联系人 · 没有报到 · 半年联系 · 该回来了 · 商量转接 · 编入支部 · 很久没来 · 答复异议.
 * 发证 and 换证 are up to the committee at home, the last three to the host, the others to the home branch.
 */
export const floatTurns = [
  'ISSUE',
  'CERTIFY',
  'RENEW',
  'NAME_CONTACT',
  'ARRIVE',
  'CONTACT',
  'RETURN',
  'TRANSFER',
  'ASSIGN',
  'RING',
  'ANSWER',
] as const

export const FloatTurn = z.object({
  turn: z.enum(floatTurns),
  /** Who waits for what, and the word on the button. */
  title: Sentence,
  act: Sentence,
  side: z.enum(['OUT', 'IN']),
  /** All who wait; of many, only the first are named. */
  count: z.int(),
  people: z.array(
    z.object({
      registrationId: Id,
      memberId: Id,
      name: z.string(),
      /** Where they belong or where they work, in words. */
      about: z.string(),
    }),
  ),
})

export const listFloatTurns = operation({
  id: 'floating.listFloatTurns',
  method: 'GET',
  path: '/me/floating/turns',
  summary: { zh: '流动党员的事中轮到我办的', en: 'What members who are away wait for from me' },
  access: { self: true },
  returns: z.object({ items: z.array(FloatTurn) }),
})

/** A flow between two areas; numbers below five are not shown, nor found by taking others away. */
export const Flow = z.object({
  fromCode: z.string(),
  fromName: z.string(),
  toCode: z.string(),
  toName: z.string(),
  /** Null where it is below five or kept back so that one below five cannot be worked out. */
  members: z.int().nullable(),
})

export const listFlows = operation({
  id: 'floating.listFlows',
  method: 'GET',
  path: '/organisations/:organisationId/flows',
  summary: { zh: '流向：从哪些县流出、流入到哪里（少于 5 人不显示）', en: 'Flows from counties to places, none below five' },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  query: z.strictObject({ side: z.enum(['OUT', 'IN']).default('OUT') }),
  returns: z.object({ items: z.array(Flow), total: z.int().nullable(), asOf: Moment }),
})

export const apiTag = { name: 'floating', description: '流动党员、电子活动证、参加记录 / Floating members, activity pass, participations' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'floating.door.checked': { zh: '门口核验活动证', en: 'Check a pass at the door' },
  'floating.gathering.opened': { zh: '把会议或活动向流动党员开放或收回', en: 'Open a gathering to floating members, or close it' },
  'floating.getRegistration': { zh: '查看外出登记', en: 'Read a registration' },
  'floating.hostPlace.put': { zh: '公布报到地点', en: 'Publish where floating members report in' },
  'floating.participation.answered': { zh: '答复参加记录的异议', en: 'Answer a dispute of a record' },
  'floating.participation.disputed': { zh: '对参加记录提出异议', en: 'Dispute a record' },
  'floating.registration.changed': { zh: '修改外出登记', en: 'Change a registration' },
  'floating.registration.imported': { zh: '导入省外参加记录', en: 'Take in what a host of another province recorded' },
  'floating.registration.introduced': { zh: '开具组织关系介绍信', en: 'Write a letter of transfer' },
  'floating.registration.opinionPut': { zh: '流入地写年度意见', en: 'The host writes its opinion of the year' },
  'floating.registration.passBound': { zh: '活动证绑定手机', en: 'Bind a pass to a phone' },
  'floating.registration.passPrinted': { zh: '打印纸质活动证', en: 'Print a pass' },
  'floating.registration.passSet': { zh: '暂停、恢复或吊销活动证', en: 'Suspend, resume or revoke a pass' },
  'floating.registration.registered': { zh: '登记外出党员', en: 'Register a floating member' },
  'floating.registration.stepped': { zh: '办理流动党员的一步', en: 'Take a step of a registration' },
  'floating.trustedKey.opened': { zh: '启用发证密钥', en: 'Open an issuer key' },
  'floating.trustedKey.partner': { zh: '信任外省的密钥', en: 'Trust the key of another province' },
  'floating.trustedKey.withdrawn': { zh: '停用密钥', en: 'Withdraw a key' },
}
