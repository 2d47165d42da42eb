/**
 * Admission (发展党员): each applicant's progress through the 25 steps, and related records. Steps are taken with the ordinary case
 * operations (../core/cases.ts). Source: 发展党员工作细则 (2014).
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Field } from '../core/procedures.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Sentence } from '../schemas.ts'

export const stepMarks = vocabulary({
  DONE: { zh: '已办', en: 'Done' },
  NOW: { zh: '下一步', en: 'Next' },
  AHEAD: { zh: '还没到', en: 'Ahead' },
})
export const paperMarks = vocabulary({
  THERE: { zh: '已有', en: 'There' },
  ON_PAPER: { zh: '有纸质原件', en: 'There on paper' },
  MISSING: { zh: '缺', en: 'Missing' },
  NEXT: { zh: '这一步要的', en: 'Needed now' },
  TO_USE: { zh: '开会前用', en: 'For the meeting' },
})
export const motions = vocabulary({
  REVIEW: { zh: '审查发展对象', en: 'Review of a target' },
  ADMIT: { zh: '接收为预备党员', en: 'Admission' },
  FULL: { zh: '转为正式党员', en: 'Full membership' },
  EXTEND: { zh: '延长预备期', en: 'Extension of the probation' },
  CANCEL: { zh: '取消预备党员资格', en: 'Cancellation' },
})

/** A day with the sum that leads to it. */
const Reckoned = z.object({ day: Day, sentence: Sentence })

const Next = z.object({
  /** Of the 25. */
  number: z.int(),
  words: Sentence,
  /** The organisation that does it. */
  by: z.string(),
  earliest: Reckoned.nullable(),
  latest: Reckoned.nullable(),
  /** During a year of examinations: when it is over. */
  ahead: Sentence.nullable(),
  late: z.boolean(),
})

export const AdmissionRow = z.object({
  id: Id,
  memberId: Id,
  name: z.string(),
  /** The end of its number, by which people of one name are told apart. */
  tag: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  state: z.string(),
  stateWords: Sentence,
  /** Null once it has ended. */
  next: Next.nullable(),
  /** Papers that should be there by now. */
  missing: z.array(Sentence),
})

/** The five stages with their steps. A step that is done has no day where it was done before the platform, or needs none. */
const Stages = z.array(
  z.object({
    words: Sentence,
    steps: z.array(z.object({ number: z.int(), words: Sentence, stands: z.enum(stepMarks), on: Day.nullable() })),
  }),
)

export const Admission = AdmissionRow.extend({
  stages: Stages,
  /** Mentors, introducers, the number of the book. */
  facts: z.array(z.object({ words: Sentence, value: z.string() })),
  /** Every day that follows from those on record. */
  sums: z.array(Sentence),
  /** What is printed to be used, then the file in the order of the archive. `ON_PAPER`: the branch has it from before. `printed`: the platform writes it. */
  papers: z.array(
    z.object({
      paper: z.string(),
      words: Sentence,
      stands: z.enum(paperMarks),
      printed: z.boolean(),
    }),
  ),
  /** What the caller may do, by `cases.takeStep` at the organisation of their post; `main` is what it waits for. */
  acts: z.array(
    z.object({
      step: z.string(),
      words: Sentence,
      main: z.boolean(),
      form: z.record(z.string(), Field),
      /** With what its form comes filled in. */
      known: z.record(z.string(), z.unknown()),
    }),
  ),
  seen: z.int(),
  /** Why the committee sent it back, while the branch has not gone on. */
  returned: z.string().nullable(),
  /** What the last meeting resolved, while the committee has to decide on it. */
  resolved: Sentence.nullable(),
  /** Where a meeting can decide something now. */
  meeting: z
    .object({
      /** Empty for whoever may not plan it. */
      motions: z.array(z.enum(motions)),
      /** Those that it could be put on, or is. */
      gatherings: z.array(z.object({ id: Id, title: z.string(), day: Day, isOn: z.boolean() })),
      /** Why the last vote about this person decided nothing. */
      amiss: Sentence.nullable(),
    })
    .nullable(),
})

const below = ['own', 'child'] as const
const reading = {
  may: 'read:member',
  within: 'organisationId',
  afterEnd: true,
  expect: {
    PERSONNEL_OFFICER: below,
    PERSONNEL_HEAD: below,
    ORG_DEPARTMENT: below,
    COMMITTEE_ADMIN: below,
    BRANCH_SECRETARY: below,
    RECORDER: below,
  },
} as const
const ofSuperiors = {
  may: 'change:organisation',
  within: 'organisationId',
  expect: { ORG_DEPARTMENT: below, COMMITTEE_ADMIN: below },
} as const
const one = '/organisations/:organisationId/admissions/:admissionId'

export const listAdmissions = operation({
  id: 'admission.listAdmissions',
  method: 'GET',
  path: '/organisations/:organisationId/admissions',
  summary: { zh: '发展党员一览', en: 'Who is on the way to membership' },
  access: reading,
  params: idParams('organisationId'),
  query: z.strictObject({ ended: z.enum(['yes']).optional() }),
  returns: z.object({
    /** Those for whom something is due first stand first; of those that ended, the latest. */
    items: z.array(AdmissionRow),
    /** There are more: an organisation further down shows them. */
    more: z.boolean(),
    /** May the caller write down an application here? */
    begins: z.boolean(),
    /** On their way by the roster of this branch, and not here yet. */
    toJoin: z.array(z.object({ memberId: Id, name: z.string(), identityMasked: z.string(), stage: z.string() })),
    /** This year's, of this organisation or the nearest above that has one. It refuses nothing. */
    quota: z.object({ planned: z.int(), admitted: z.int(), underWay: z.int(), sentence: Sentence }).nullable(),
    /** Application books of this committee. */
    books: z.object({ free: z.int(), issued: z.int(), spoilt: z.int(), next: z.string().nullable() }).nullable(),
  }),
})

export const getAdmission = operation({
  id: 'admission.getAdmission',
  method: 'GET',
  path: one,
  summary: { zh: '一个人的入党进程', en: 'The way of one person' },
  access: reading,
  params: idParams('organisationId', 'admissionId'),
  returns: Admission,
  fails: ['NOT_FOUND'],
})

export const getAdmissionFile = operation({
  id: 'admission.getAdmissionFile',
  method: 'GET',
  path: `${one}/file`,
  summary: { zh: '发展党员材料（PDF）：全套，或其中一份', en: 'The whole file of an admission, or one paper of it (PDF)' },
  access: reading,
  params: idParams('organisationId', 'admissionId'),
  query: z.strictObject({ paper: z.string().max(20).optional() }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const joinAdmission = operation({
  id: 'admission.joinAdmission',
  method: 'PUT',
  path: one,
  summary: { zh: '已在培养中的人从现在的阶段接着办', en: 'Somebody who is on their way goes on at their stage' },
  access: { may: 'write:member', within: 'organisationId', expect: { COMMITTEE_ADMIN: below, BRANCH_SECRETARY: below } },
  params: idParams('organisationId', 'admissionId'),
  /** Of an applicant `appliedOn`, of an activist `activistOn`, of a target `targetOn` too; of somebody on probation at most `extendedUntil`. */
  body: z.strictObject({
    memberId: Id,
    appliedOn: Day.optional(),
    activistOn: Day.optional(),
    targetOn: Day.optional(),
    extendedUntil: Day.optional(),
  }),
  returns: Admission,
  fails: [
    'NOT_FOUND',
    'ID_TAKEN',
    'KIND_NOT_APPLICABLE',
    'DATES_DISAGREE',
    'WRONG_STATE',
    'SAME_PERSON',
    'AGREEMENT_NEEDED',
    'PROOF_NEEDED',
  ],
})

export const putOnAgenda = operation({
  id: 'admission.putOnAgenda',
  method: 'PUT',
  path: `${one}/gatherings/:gatheringId`,
  summary: { zh: '列入会议议程，一人一项', en: 'Put it on the agenda of a meeting, an item for each person' },
  access: {
    may: 'write:gathering',
    within: 'organisationId',
    expect: { COMMITTEE_ADMIN: ['own'], BRANCH_SECRETARY: below, RECORDER: below, GROUP_LEADER: below },
  },
  params: idParams('organisationId', 'admissionId', 'gatheringId'),
  /** `day` for a gathering that is new; `months` for an extension. */
  body: z.strictObject({ motion: z.enum(motions), day: Day.optional(), months: z.int().min(1).max(99).optional() }),
  returns: Admission,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'DATES_DISAGREE', 'ID_TAKEN', 'KIND_NOT_APPLICABLE'],
})

const BookNumber = z.string().regex(/^\d{4,15}$/, '编号是4到15位数字 / a number has 4 to 15 digits')

export const putBooks = operation({
  id: 'admission.putBooks',
  method: 'PUT',
  path: '/organisations/:organisationId/admission-books',
  summary: { zh: '登记领到的入党志愿书，或退回没有发出的', en: 'Take application books into stock, or give back those not issued' },
  access: ofSuperiors,
  params: idParams('organisationId'),
  body: z.strictObject({ first: BookNumber, last: BookNumber, kept: z.boolean().default(true) }),
  returns: z.object({ count: z.int() }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putQuota = operation({
  id: 'admission.putQuota',
  method: 'PUT',
  path: '/organisations/:organisationId/admission-quota',
  summary: { zh: '给下级下达年度发展党员计划', en: 'Set the yearly quota of an organisation below' },
  access: ofSuperiors,
  params: idParams('organisationId'),
  body: z.strictObject({ year: z.int().min(2000).max(2199), planned: z.int().min(0).max(1_000_000) }),
  returns: z.object({ planned: z.int() }),
  fails: ['SAME_PERSON'],
})

export const getMyAdmission = operation({
  id: 'admission.getMyAdmission',
  method: 'GET',
  path: '/me/admission',
  summary: { zh: '我的入党进程', en: 'My way to membership' },
  access: { self: true },
  /** Nothing of what others wrote about them. Null for whoever has not applied. */
  returns: AdmissionRow.pick({ organisationName: true, stateWords: true, next: true })
    .extend({ stages: Stages, ask: z.array(z.object({ words: Sentence, value: z.string() })) })
    .nullable(),
})

export const apiTag = { name: 'admission', description: '发展党员 / Admission' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'admission.listAdmissions': { zh: '查看发展党员一览', en: 'Read the list of admissions' },
  'admission.getAdmission': { zh: '查看入党进程', en: 'Read an admission' },
  'admission.getAdmissionFile': { zh: '打印发展党员材料', en: 'Print papers of an admission' },
  'admission.books.set': { zh: '登记或退回入党志愿书', en: 'Take application books into stock, or out of it' },
  'admission.quota.set': { zh: '下达发展党员计划', en: 'Set the quota of admissions' },
}
