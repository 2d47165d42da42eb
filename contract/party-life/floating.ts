/** Floating members (流动党员): departure, arrival at a host, assignment, moves and return. Member, home and host share one record. */
import { z } from 'zod'
import { floatActions, floatStates, tracingMethods } from '#rules'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Moment, page, PageQuery, Sentence, text, Version } from '../schemas.ts'
import { segmentKinds } from './meetingLabels.ts'

export const floatReasons = vocabulary({
  WORK: { zh: '务工', en: 'Work' },
  BUSINESS: { zh: '经商', en: 'Business' },
  STUDY: { zh: '求学', en: 'Study' },
  FAMILY: { zh: '照顾家人', en: 'Family care' },
  RETIREMENT_MOVE: { zh: '退休随迁', en: 'Retirement relocation' },
  JOB_SEEKING: { zh: '求职', en: 'Job seeking' },
  OTHER: { zh: '其他', en: 'Other' },
})
export const passStates = vocabulary({
  ACTIVE: { zh: '有效', en: 'Valid' },
  SUSPENDED: { zh: '已暂停', en: 'Suspended' },
  REVOKED: { zh: '已收回', en: 'Revoked' },
  EXPIRED: { zh: '已到期', en: 'Expired' },
  CLOSED: { zh: '已停用', en: 'Deactivated' },
})
export const floatSides = vocabulary({
  HOME: { zh: '流出地支部', en: 'Home branch' },
  HOME_COMMITTEE: { zh: '流出地党委', en: 'Home committee' },
  HOST: { zh: '流入地', en: 'Host' },
  MEMBER: { zh: '本人', en: 'Member' },
  RECORD: { zh: '活动记录', en: 'Record' },
})

/** A twelve-digit area code (GB/T 2260 plus townships), or the six-digit code of a county or another province. */
const AreaCode = z.string().regex(/^\d{6}(\d{6})?$/, '需要 6 位或 12 位区划代码 / must be an area code of 6 or 12 digits')

/** The member's stated place of work or residence. Never a phone's location. */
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
  /** The member's contact person in the home branch (支部联系人). */
  contactId: Id.nullable().default(null),
  note: text(200).default(''),
  version: Version.optional(),
})

export const Clock = z.object({ ruleId: z.string(), dueOn: Day, late: z.boolean(), sentence: Sentence })

/** One history entry. For a contact, only the fact and the method are stored, never the content. */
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

/** The electronic activity pass (电子流动党员活动证) as member, home and host see it. */
export const Pass = z.object({
  id: Id,
  /** The pass number, for manual entry at a counter. */
  number: z.string(),
  state: z.enum(passStates),
  issuedOn: Day,
  validUntil: Day,
  issuerId: Id,
  issuerName: z.string(),
  /** The host that registered the member's arrival and thereby co-signed the pass. */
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
  /** The host's branch to which the member is assigned. */
  branchId: Id.nullable(),
  branchName: z.string(),
  passState: z.enum(passStates).nullable(),
  /** The earliest deadline. */
  clock: Clock.nullable(),
  /** From a spreadsheet. */
  imported: z.boolean().optional(),
})

export const Registration = RegistrationRow.extend({
  contactId: Id.nullable(),
  contactName: z.string(),
  note: z.string(),
  groupId: Id.nullable(),
  reportedOn: Day.nullable(),
  /** The home branch can look up the full number. */
  phoneMasked: z.string(),
  pass: Pass.nullable(),
  clocks: z.array(Clock),
  entries: z.array(FloatEntry),
  /**
   * True if the member's current branch has issued a letter of membership for this absence. A former branch's letter is no longer valid.
   */
  hasLetter: z.boolean(),
  /** Steps the caller may take now. */
  may: z.array(z.enum(floatActions)),
  /** True if the caller's post can issue passes, but another person must, because the caller registered the absence or is the member. */
  ownHand: z.boolean(),
  /** The advice at departure: a letter, a transfer or a pass, and a (temporary) branch if several members went together. */
  advice: z.array(z.object({ ruleId: z.string(), sentence: Sentence })),
  /** If the member cannot be reached: the search methods not yet tried. */
  toTry: z.array(z.object({ kind: z.enum(tracingMethods.map(({ kind }) => kind)), sentence: Sentence })),
  version: Version,
})

/** The same for home and host: each reads a registration through its own organisation. */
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
  summary: { zh: '查询流出和流入的流动党员', en: 'List outbound or inbound floating members' },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  query: PageQuery.extend({
    /** `OUT`: own members who are away. `IN`: guests from elsewhere. */
    side: z.enum(['OUT', 'IN']).default('OUT'),
    state: z.enum(floatStates).optional(),
    /** A rule id. Selects registrations whose deadline under this rule has passed or is within a month. */
    clock: z.string().max(40).optional(),
    /** A rule id. Selects the registrations that `late` counts for it. */
    overdue: z.string().max(40).optional(),
    areaCode: z.string().max(12).optional(),
    /** The county of origin, as in `Flow`. */
    fromCode: z
      .string()
      .regex(/^\d{6}$/)
      .optional(),
    q: text(40).default(''),
    /** Includes closed registrations. */
    all: z.enum(['true', 'false']).default('false'),
  }),
  returns: page(RegistrationRow).extend({
    /** Number of registrations by state, under the other filters. */
    counts: z.record(z.enum(floatStates), z.int()),
    /** Number of overdue open registrations by rule, under the other filters. */
    late: z.record(z.string(), z.int()),
  }),
})

export const getRegistration = operation({
  id: 'floating.getRegistration',
  method: 'GET',
  path: registrationPath,
  summary: { zh: '查询流动党员的外出登记', en: "Get a floating member's registration" },
  access: { may: 'read:floating', within: 'organisationId', side: 'EITHER', expect: floatingReaders },
  params: registrationParams,
  returns: Registration,
  fails: ['NOT_FOUND'],
})

export const putRegistration = operation({
  id: 'floating.putRegistration',
  method: 'PUT',
  path: registrationPath,
  summary: { zh: '登记外出（支部办理）', en: "Register a member's absence, as the branch" },
  offline: true,
  access: { may: 'write:floating', within: 'organisationId', side: 'HOME', expect: floatingWriters },
  params: registrationParams,
  body: RegistrationInput,
  returns: Registration,
  fails: ['NOT_FOUND', 'NOT_ON_ROSTER', 'ALREADY_OUT', 'STALE_VERSION', 'ID_TAKEN', 'DATES_DISAGREE'],
})

/** A step's action and its details. */
export const StepInput = z.strictObject({
  action: z.enum(floatActions),
  on: Day,
  /** rules/party-life/floatSteps.ts defines which fields each step needs. ASSIGN takes the branch and group. */
  branchId: Id.nullable().default(null),
  groupId: Id.nullable().default(null),
  destination: Destination.nullable().default(null),
  /** For CONTACT: a search method, or `TALK`. Only the date and kind are stored, no content. */
  how: z
    .enum([...tracingMethods.map(({ kind }) => kind), 'TALK'])
    .nullable()
    .default(null),
  /** For ATTEND_OUTSIDE: the kind of meeting. */
  kind: z.enum(segmentKinds).optional(),
  /** Evidence, a reason, the report, the name of a host outside the platform, or the title of its meeting. */
  note: text(1000).default(''),
})

export const takeStep = operation({
  id: 'floating.takeStep',
  method: 'PUT',
  path: `${registrationPath}/steps/:stepId`,
  summary: {
    zh: '办理流动党员的发证、编入支部、返回查验等步骤',
    en: 'Take a step in a registration, such as issuing the pass or closing it',
  },
  offline: true,
  access: {
    may: 'write:floating',
    within: 'organisationId',
    side: 'EITHER',
    // Applies to steps that members cannot take for themselves (`requiresOtherPerson` in rules/party-life/floatSteps.ts).
    notSameAs: { zh: '本人或外出登记经办人', en: 'The member or the registrar' },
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

/** Registers a member's arrival (报到) at the host, by the pass's QR code or, at a counter, its number. */
export const takeIn = operation({
  id: 'floating.takeIn',
  method: 'PUT',
  path: '/organisations/:organisationId/arrivals/:stepId',
  summary: { zh: '办理报到（扫活动证或输入证号）', en: "Register a floating member's arrival by pass code or number" },
  access: { may: 'write:floating', within: 'organisationId', expect: floatingWriters },
  params: idParams('organisationId', 'stepId'),
  body: z.strictObject({ presented: z.string().trim().min(1).max(900), on: Day }),
  returns: Registration,
  fails: ['PASS_REFUSED', 'NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN'],
})

/** The caller's registration with pass and host, or the data needed to register. */
export const MyFloating = z.object({
  registration: Registration.nullable(),
  /** Home branch of the member. */
  homeId: Id.nullable(),
  homeName: z.string(),
  /** Members of the home branch who can be the contact person. */
  contacts: z.array(z.object({ memberId: Id, name: z.string() })),
})

export const getMyFloating = operation({
  id: 'floating.getMyFloating',
  method: 'GET',
  path: '/me/floating',
  summary: { zh: '查询本人的外出登记和活动证', en: 'Get my registration and pass' },
  access: { self: true },
  returns: MyFloating,
})

export const registerMyself = operation({
  id: 'floating.registerMyself',
  method: 'PUT',
  path: '/me/floating/:registrationId',
  summary: { zh: '登记外出（本人）', en: 'Register my own absence' },
  offline: true,
  access: { self: true },
  params: idParams('registrationId'),
  body: RegistrationInput.omit({ memberId: true }),
  returns: MyFloating,
  fails: ['NOT_FOUND', 'ALREADY_OUT', 'STALE_VERSION', 'ID_TAKEN', 'DATES_DISAGREE'],
})

/** The member's own steps: REPORT_IN (through the host's link or poster), REPORT_OUTSIDE, MOVE and REPORT_BACK. */
export const takeMyStep = operation({
  id: 'floating.takeMyStep',
  method: 'PUT',
  path: '/me/floating/:registrationId/steps/:stepId',
  summary: { zh: '本人办理报到、变更地点或向支部汇报', en: 'Report my arrival, change my location or report to my branch' },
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
 * Pending tasks (轮到谁) for floating members, in this order: 发证, 开证明信, 换证, 定联系人, 没有报到, 半年联系, 该回来了, 商量转接,
 * 编入支部, 很久没来, 答复异议. The home committee handles 发证 and 换证, the host the last three, and the home branch the rest.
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
  /** `title` describes the task; `act` is the button label. */
  title: Sentence,
  act: Sentence,
  side: z.enum(['OUT', 'IN']),
  /** Total number of waiting members. `people` may list only the first ones. */
  count: z.int(),
  people: z.array(
    z.object({
      registrationId: Id,
      memberId: Id,
      name: z.string(),
      /** The member's home organisation or place of work, as text. */
      about: z.string(),
      /** `about` in both languages. */
      note: Sentence.optional(),
    }),
  ),
})

export const listFloatTurns = operation({
  id: 'floating.listFloatTurns',
  method: 'GET',
  path: '/me/floating/turns',
  summary: { zh: '查询本人的流动党员待办', en: 'List my pending tasks for floating members' },
  access: { self: true },
  returns: z.object({ items: z.array(FloatTurn) }),
})

/** A flow of members between two areas. Counts below five are suppressed and cannot be derived by subtraction. */
export const Flow = z.object({
  fromCode: z.string(),
  fromName: z.string(),
  toCode: z.string(),
  toName: z.string(),
  /** Null if below five, or if suppressed so that another count below five cannot be derived. */
  members: z.int().nullable(),
})

export const listFlows = operation({
  id: 'floating.listFlows',
  method: 'GET',
  path: '/organisations/:organisationId/flows',
  summary: { zh: '查询流动党员流向（少于 5 人不显示）', en: 'List member flows between areas, hiding counts below five' },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  query: z.strictObject({ side: z.enum(['OUT', 'IN']).default('OUT') }),
  returns: z.object({ items: z.array(Flow), total: z.int().nullable(), asOf: Moment }),
})

export const apiTag = { name: 'floating', description: '流动党员、电子活动证、参加记录 / Floating members, activity pass, participations' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'floating.door.checked': { zh: '扫码核验活动证', en: 'Verify pass' },
  'floating.gathering.opened': { zh: '设置活动是否向流动党员开放', en: 'Set meeting access for floating members' },
  'floating.getRegistration': { zh: '查看外出登记', en: 'View registration' },
  'floating.hostPlace.put': { zh: '发布报到地点', en: 'Publish reporting location' },
  'floating.participation.answered': { zh: '答复参加记录异议', en: 'Reply to attendance dispute' },
  'floating.participation.disputed': { zh: '对参加记录提出异议', en: 'Dispute a record' },
  'floating.registration.rowImported': { zh: '导入外出登记', en: 'Import a registration' },
  'floating.registration.importUndone': { zh: '撤销导入外出登记', en: 'Undo the import of a registration' },
  'floating.registration.changed': { zh: '修改外出登记', en: 'Edit registration' },
  'floating.registration.imported': { zh: '导入省外参加记录', en: 'Import out-of-province attendance' },
  'floating.registration.introduced': { zh: '开具组织关系介绍信', en: 'Issue transfer letter' },
  'floating.registration.opinionPut': { zh: '填写流入地年度评议意见', en: 'Enter host’s annual assessment' },
  'floating.registration.passBound': { zh: '活动证绑定手机', en: 'Bind a pass to a phone' },
  'floating.registration.passPrinted': { zh: '打印纸质活动证', en: 'Print a pass' },
  'floating.registration.passSet': { zh: '暂停、恢复或吊销活动证', en: 'Suspend, resume or revoke a pass' },
  'floating.registration.registered': { zh: '登记外出党员', en: 'Register a floating member' },
  'floating.registration.stepped': { zh: '办理流动党员事项', en: 'Process registration' },
  'floating.trustedKey.opened': { zh: '启用发证授权', en: 'Activate issuer key' },
  'floating.trustedKey.partner': { zh: '登记互认省份', en: 'Register partner province key' },
  'floating.trustedKey.withdrawn': { zh: '撤销发证授权', en: 'Withdraw a key' },
}
