/** Members: the 16 national data items, four independent status axes, and one home branch at a time. */
import { z } from 'zod'
import { IssuedCodes } from '../administration/activation.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, line, Month, optionalVersion, page, PageQuery, Sentence, text, Version } from '../schemas.ts'

/** Source: GB/T 2261.1. */
export const genders = vocabulary({
  '0': { zh: '未知', en: 'Unknown' },
  '1': { zh: '男', en: 'Male' },
  '2': { zh: '女', en: 'Female' },
  '9': { zh: '未说明', en: 'Not stated' },
})
export const stages = vocabulary({
  APPLICANT: { zh: '入党申请人', en: 'Applicant' },
  ACTIVIST: { zh: '入党积极分子', en: 'Activist' },
  DEVELOPMENT_TARGET: { zh: '发展对象', en: 'Development target' },
  PROBATIONARY: { zh: '预备党员', en: 'Probationary member' },
  FULL: { zh: '正式党员', en: 'Full member' },
  FORMER: { zh: '已不在册', en: 'Former member' },
})
export const memberships = vocabulary({
  NONE: { zh: '未取得', en: 'None' },
  NORMAL: { zh: '正常', en: 'Normal' },
  SUSPENDED: { zh: '停止党籍', en: 'Suspended' },
  TERMINATED: { zh: '终止', en: 'Terminated' },
})
export const contacts = vocabulary({
  IN_CONTACT: { zh: '正常联系', en: 'In contact' },
  LOST_CONTACT: { zh: '失去联系', en: 'Lost contact' },
})
export const mobilities = vocabulary({
  RESIDENT: { zh: '未流动', en: 'Local' },
  FLOW_OUT: { zh: '流出', en: 'Outbound' },
  FLOW_IN_GUEST: { zh: '流入', en: 'Inbound' },
  ABROAD: { zh: '出国（境）', en: 'Abroad' },
})

/**
 * Kinds of membership change (党员变动). Expulsion and its reason are discipline matters and are not stored here: it is recorded as
 * `OTHER_END`.
 */
export const memberChanges = vocabulary({
  REGISTERED: { zh: '登记入册', en: 'Registered' },
  ADMITTED: { zh: '发展入党', en: 'Admitted' },
  MADE_FULL: { zh: '转为正式党员', en: 'Became a full member' },
  MOVED_IN: { zh: '转入', en: 'Transferred in' },
  MOVED_OUT: { zh: '转出', en: 'Transferred out' },
  SUSPENDED: { zh: '停止党籍', en: 'Suspended' },
  RESTORED: { zh: '恢复党籍', en: 'Restored' },
  DIED: { zh: '去世', en: 'Died' },
  RESIGNED: { zh: '退党', en: 'Resigned' },
  REMOVED: { zh: '除名', en: 'Removed' },
  OTHER_END: { zh: '其他原因出党', en: 'Left for other reasons' },
  DISQUALIFIED: { zh: '取消预备党员资格', en: 'Probation cancelled' },
  CORRECTED_IN: { zh: '更正增加', en: 'Added by correction' },
  CORRECTED_OUT: { zh: '更正减少', en: 'Removed by correction' },
  CORRECTED: { zh: '更正', en: 'Corrected' },
  LOST_CONTACT: { zh: '失去联系', en: 'Lost contact' },
  FOUND: { zh: '恢复联系', en: 'Contact restored' },
  ABROAD: { zh: '出国（境）', en: 'Went abroad' },
  BACK: { zh: '回国', en: 'Returned from abroad' },
})

/** The dates of a member of which a roster may give only the month. */
export const memberDates = ['bornOn', 'joinedOn', 'fullMemberOn', 'branchSince', 'lostContactSince'] as const
export type MemberDate = (typeof memberDates)[number]

/** A member in a list. Has no identity number, and the phone number is masked. */
export const MemberRow = z.object({
  id: Id,
  county: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  groupId: Id.nullable(),
  name: z.string(),
  gender: z.enum(genders),
  stage: z.enum(stages),
  membership: z.enum(memberships),
  contact: z.enum(contacts),
  mobility: z.enum(mobilities),
  joinedOn: Day.nullable(),
  /** The date fields for which only the month is known; they hold the first of that month. Absent when there are none. */
  monthOnlyDates: z.array(z.enum(memberDates)).optional(),
  phoneMasked: z.string(),
  seats: z.array(z.string()),
  /** Counts in the denominator of a vote today: a full member whose membership and rights are not suspended. */
  counts: z.boolean(),
})

/** A member's sign-in status: has an account, gets one at the first sign-in with the recorded number, or cannot sign in yet. */
export const signIns = vocabulary({
  OPEN: { zh: '已开通', en: 'Active' },
  READY: { zh: '待激活：请本人使用该手机号登录', en: 'Not activated: the member must sign in with this number' },
  NO_NUMBER: { zh: '无法登录：请填写本人手机号', en: 'Cannot sign in: enter the member’s mobile number' },
  NUMBER_SHARED: {
    zh: '无法登录：该手机号已被他人使用，请填写本人手机号',
    en: 'Cannot sign in: this number is in use. Enter the member’s own number',
  },
})

export const Member = MemberRow.extend({
  ethnicity: z.string(),
  bornOn: Day,
  education: z.string(),
  fullMemberOn: Day.nullable(),
  /** The day the member joined the current branch (进入当前党支部日期); null if they no longer belong to one. */
  branchSince: Day.nullable(),
  /** No such day was given, so `branchSince` is the day of the entry, or the opening day of the import. Absent otherwise. */
  isBranchSinceAssumed: z.literal(true).optional(),
  work: z.string(),
  landline: z.string(),
  address: z.string(),
  lostContactSince: Day.nullable(),
  flowDestination: z.string(),
  rightsSuspendedUntil: Day.nullable(),
  identityMasked: z.string(),
  /** Membership changes in this county, oldest first. `enteredOn` is the day that was entered, if it was impossible and `on` was used. */
  changes: z.array(z.object({ on: Day, kind: z.enum(memberChanges), paper: z.string(), enteredOn: Day.optional() })),
  /** Null for a person who is not a member. */
  signIn: z.enum(signIns).nullable(),
  /** A sex or birthday that contradicts the identity number, or joining as a minor. Absent when there are none. */
  warnings: z.array(Sentence).optional(),
  version: Version,
  /** The `version` for `putStanding`. Absent when members read their own record. */
  standingVersion: Version.optional(),
})

/** The 16 national data items as input. Three of them are stored in the status axes. */
export const MemberInput = z.strictObject({
  name: line(60),
  gender: z.enum(genders),
  identityNumber: z.string().trim().max(18),
  ethnicity: z.string().regex(/^\d{2}$/, '民族代码须为 2 位数字（GB/T 3304） / a two-digit GB/T 3304 code'),
  bornOn: Day,
  education: z.string().regex(/^\d{2}$/, '学历代码须为 2 位数字（GB/T 4658） / a two-digit GB/T 4658 code'),
  stage: z.enum(stages),
  joinedOn: Day.nullable(),
  fullMemberOn: Day.nullable(),
  /** The day the member joined the current branch (进入当前党支部日期). Null means today for a new member, otherwise no change. */
  branchSince: Day.nullable().default(null),
  /** Dates, given as the first of a month, of which only the month is known. Left out, a date that stays the same keeps its precision. */
  monthOnlyDates: z.array(z.enum(memberDates)).max(memberDates.length).optional(),
  work: text(80),
  phone: z
    .string()
    .regex(/^1\d{10}$/, '请输入 11 位手机号 / an 11-digit mobile number')
    .nullable(),
  /** Confirms that another person in scope has the same number on purpose, as when a family shares a phone. */
  sharesPhone: z.boolean().optional(),
  landline: text(20).default(''),
  address: text(120),
  membership: z.enum(memberships),
  contact: z.enum(contacts),
  lostContactSince: Day.nullable().default(null),
  mobility: z.enum(mobilities),
  flowDestination: text(80).default(''),
  groupId: Id.nullable().default(null),
  /** The reason for the correction, if the input changes the recorded status. */
  reason: text(200).optional(),
  /** The version last seen; absent when the record is new. */
  version: Version.optional(),
})

/**
 * The status fields: the four axes and their dates. Once stored, they change only by an official document or by a correction with a reason.
 */
export const standingItems = ['stage', 'membership', 'joinedOn', 'fullMemberOn', 'contact', 'lostContactSince', 'mobility'] as const

const branchReaders = {
  PERSONNEL_OFFICER: ['own', 'child'],
  PERSONNEL_HEAD: ['own', 'child'],
  ORG_DEPARTMENT: ['own', 'child'],
  COMMITTEE_ADMIN: ['own', 'child'],
  BRANCH_SECRETARY: ['own', 'child'],
  RECORDER: ['own', 'child'],
} as const

const CodeList = z.string().regex(/^\d{1,2}(,\d{1,2}){0,99}$/, '请填写代码，多个用逗号隔开 / must be codes separated by commas')

export const listMembers = operation({
  id: 'members.listMembers',
  method: 'GET',
  path: '/organisations/:organisationId/members',
  summary: { zh: '查询党组织及其下级的党员', en: 'List the members of an organisation and its subordinates' },
  access: { may: 'read:member', within: 'organisationId', expect: branchReaders },
  params: idParams('organisationId'),
  query: PageQuery.extend({
    q: text(40).default(''),
    /** `MEMBER`: full and probationary. */
    stage: z.enum([...stages, 'MEMBER']).optional(),
    membership: z.enum(memberships).optional(),
    mobility: z.enum(mobilities).optional(),
    /** Lists of codes, separated by commas. These filters cannot be combined with `asOf`. */
    gender: CodeList.optional(),
    ethnicity: CodeList.optional(),
    /** Education levels: the first digit of the code. */
    education: CodeList.optional(),
    bornFrom: Day.optional(),
    bornUntil: Day.optional(),
    /** The first and last month of joining. */
    joinedFrom: Month.optional(),
    joinedUntil: Month.optional(),
    /** With "-" for descending. Members without a joining date come last. */
    sort: z.enum(['name', '-name', 'joinedOn', '-joinedOn']).default('name'),
    asOf: Day.optional(),
  }),
  /** `more` is true if the matches exceed the counting limit. The totals then cover only the first matches. */
  returns: page(MemberRow).extend({ total: z.int(), full: z.int(), counts: z.int(), more: z.boolean() }),
})

export const getMember = operation({
  id: 'members.getMember',
  method: 'GET',
  path: '/organisations/:organisationId/members/:memberId',
  summary: { zh: '查询党员详情', en: 'Get a member' },
  access: { may: 'read:member', within: 'organisationId', expect: branchReaders },
  params: idParams('organisationId', 'memberId'),
  returns: Member,
  fails: ['NOT_FOUND'],
})

export const putMember = operation({
  id: 'members.putMember',
  method: 'PUT',
  path: '/organisations/:organisationId/members/:memberId',
  summary: { zh: '登记或更新党员信息', en: 'Register or update a member' },
  access: {
    may: 'write:member',
    within: 'organisationId',
    expect: { COMMITTEE_ADMIN: ['own', 'child'], BRANCH_SECRETARY: ['own', 'child'] },
  },
  params: idParams('organisationId', 'memberId'),
  body: MemberInput,
  /** `activation`: without SMS, the code for a changed mobile number, if the caller may issue it. It is shown this once. */
  returns: Member.extend({ activation: IssuedCodes.optional() }),
  fails: [
    'NOT_FOUND',
    'KIND_NOT_APPLICABLE',
    'STALE_VERSION',
    'IDENTITY_NUMBER_INVALID',
    'IDENTITY_NUMBER_TAKEN',
    'DATES_DISAGREE',
    'ID_TAKEN',
    'PHONE_SHARED',
    'AGREEMENT_NEEDED',
  ],
})

export const putStanding = operation({
  id: 'members.putStanding',
  method: 'PUT',
  path: '/organisations/:organisationId/members/:memberId/standing',
  summary: {
    zh: '更正党籍和状态（须说明原因，经上级同意）',
    en: "Correct a member's status, with a reason and the superior's approval",
  },
  access: putMember.access,
  params: idParams('organisationId', 'memberId'),
  /** Omitted fields keep their value. */
  body: MemberInput.pick({ stage: true, membership: true, joinedOn: true, fullMemberOn: true, contact: true, mobility: true })
    .partial()
    .extend({ lostContactSince: Day.nullable().optional(), reason: line(200), ...optionalVersion }),
  returns: Member,
  fails: ['NOT_FOUND', 'DATES_DISAGREE', 'ASK_SUPERIOR', 'AGREEMENT_NEEDED', 'STALE_VERSION'],
})

export const transferMember = operation({
  id: 'members.transferMember',
  method: 'PUT',
  path: '/organisations/:organisationId/members/:memberId/branch',
  summary: { zh: '转接组织关系（由共同上级办理）', en: 'Transfer a member between branches as their common superior' },
  access: {
    may: 'change:organisation',
    within: 'organisationId',
    expect: { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'] },
  },
  params: idParams('organisationId', 'memberId'),
  /** `since`: the first day in the new branch. Sending the member's last such transfer again with another day corrects that day. */
  body: z.strictObject({ branchId: Id, since: Day }),
  returns: Member,
  fails: ['NOT_FOUND', 'KIND_NOT_APPLICABLE', 'DATES_DISAGREE', 'ENDED', 'WRONG_STATE'],
})

export const revealIdentity = operation({
  id: 'members.revealIdentity',
  method: 'POST',
  path: '/organisations/:organisationId/members/:memberId/identity',
  summary: {
    zh: '查看完整身份证号和手机号（写明用途，留痕）',
    en: "Reveal a member's identity and phone numbers (purpose required, audited)",
  },
  access: {
    may: 'reveal:member',
    within: 'organisationId',
    purpose: true,
    afterEnd: true,
    expect: { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'], BRANCH_SECRETARY: ['own', 'child'] },
  },
  params: idParams('organisationId', 'memberId'),
  returns: z.object({ identityNumber: z.string(), phone: z.string().nullable() }),
  fails: ['NOT_FOUND', 'PURPOSE_NEEDED', 'TOO_MANY_ATTEMPTS'],
})

/** Reveals only the phone number, for calling the member. */
export const revealPhone = operation({
  ...revealIdentity,
  id: 'members.revealPhone',
  path: '/organisations/:organisationId/members/:memberId/phone',
  summary: { zh: '查看完整手机号（写明用途，留痕）', en: "Reveal a member's phone number (purpose required, audited)" },
  returns: z.object({ phone: z.string().nullable() }),
})

export const findMember = operation({
  id: 'members.findMember',
  method: 'POST',
  onlyReads: true,
  path: '/members/find',
  summary: { zh: '按完整身份证号或手机号精确查找', en: 'Find a member by exact identity or phone number' },
  access: {
    may: 'read:member',
    within: 'post',
    expect: {
      PERSONNEL_OFFICER: ['own'],
      PERSONNEL_HEAD: ['own'],
      ORG_DEPARTMENT: ['own'],
      COMMITTEE_ADMIN: ['own'],
      BRANCH_SECRETARY: ['own'],
      RECORDER: ['own'],
    },
  },
  body: z.strictObject({ identityNumber: z.string().trim().length(18).optional(), phone: z.string().trim().length(11).optional() }),
  returns: z.object({ items: z.array(MemberRow) }),
  fails: ['IDENTITY_NUMBER_INVALID', 'TOO_MANY_ATTEMPTS'],
})

export const getMyMember = operation({
  id: 'members.getMyMember',
  method: 'GET',
  path: '/me/member',
  summary: { zh: '查询本人党员信息', en: 'Get my member record' },
  access: { self: true },
  returns: Member.nullable(),
})

export const apiTag = { name: 'members', description: '党员 / Members' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'members.getMember': { zh: '查看党员信息', en: 'View member record' },
  'members.listMembers': { zh: '查看党员名单', en: 'View member list' },
}
