/**
 * The class page (培训班). A class is a `training-class` case and each learner an `enrolment` case, so these operations take steps in those
 * cases, and classes from earlier releases need no conversion.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { followers, organisers } from '../party-life/questionbank.ts'
import { Day, Done, Id, idParams, line, page, PageQuery, Sentence, text, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'

export const enrolmentActions = vocabulary({
  ADMIT: { zh: '录取', en: 'Admit' },
  WAITLIST: { zh: '列入候补', en: 'Add to waiting list' },
  REMOVE: { zh: '移出本班', en: 'Remove' },
})
export const classPapers = vocabulary({
  ROSTER: { zh: '学员名册', en: 'Roster' },
  SIGN_IN_SHEET: { zh: '签到表', en: 'Sign-in sheet' },
  NAME_CARDS: { zh: '桌牌', en: 'Name cards' },
  TIMETABLE: { zh: '课程表', en: 'Timetable' },
  EXAM_PAPER: { zh: '试卷及答案', en: 'Exam paper and key' },
})
export const feedbackAspects = vocabulary({
  CONTENT: { zh: '课程内容', en: 'Content' },
  TEACHING: { zh: '授课质量', en: 'Teaching' },
  ARRANGEMENTS: { zh: '组织安排', en: 'Arrangements' },
})

/** The states of an enrolment that hold a place in the class. */
export const admittedStates: readonly string[] = ['PLACED', 'HELD', 'ATTENDED', 'CERTIFIED', 'GRADUATED', 'MISSED', 'ABSENT']
/** Learners in these states can still be marked present and take the exam. */
export const activeStates: readonly string[] = ['PLACED', 'HELD']
/** With fewer responses, an organiser could guess who wrote what. */
export const minFeedbackCount = 3
/** Learners per request. A page sends longer lists in parts. */
export const learnerBatchSize = 25

export const TrainingClass = z.object({
  id: Id,
  organisationId: Id,
  organisationName: z.string(),
  title: z.string(),
  audience: z.string(),
  firstDay: Day,
  lastDay: Day,
  hours: z.number(),
  places: z.int(),
  roomName: z.string(),
  /** A state of the `training-class` procedure, and its label. */
  state: z.string(),
  stateName: Sentence,
  admittedCount: z.int(),
  /** Applications that await a decision or a free place. */
  waitingCount: z.int(),
  /** Learners whose hours are booked. */
  attendedCount: z.int(),
  graduatedCount: z.int(),
})
export type TrainingClass = z.output<typeof TrainingClass>

export const Learner = z.object({
  /** The enrolment. */
  caseId: Id,
  memberId: Id,
  name: z.string(),
  organisationName: z.string(),
  /** A state of the `enrolment` procedure, and its label. */
  state: z.string(),
  stateName: Sentence,
})
export type Learner = z.output<typeof Learner>

/** The most places that an organisation and those below it may take. */
export const Quota = z.strictObject({ organisationId: Id, places: z.int().min(0).max(10_000) })
export const NamedQuota = z.object({ ...Quota.shape, organisationName: z.string() })

export const ClassDetail = TrainingClass.extend({
  /** The caller runs this class. Others see only the learners of their own organisations. */
  isOrganiser: z.boolean(),
  /** For the organiser: a room that is too small, or a room or teacher that another class uses. */
  warnings: z.array(Sentence),
  /** By organisation. Applications that await a place come last, oldest first. */
  learners: z.array(Learner),
  quotas: z.array(NamedQuota.extend({ taken: z.int() })),
  minAttendancePercent: z.int(),
  /** Of the quotas and the attendance requirement; 0 if they were never set. */
  version: Version,
})
export type ClassDetail = z.output<typeof ClassDetail>

/** One row per learner of the request. Each succeeds or fails by itself. */
const BatchResult = z.object({ items: z.array(z.object({ memberId: Id, isDone: z.boolean(), message: Sentence })) })
export type BatchResult = z.output<typeof BatchResult>

const followerAccess = { may: 'follow:study', within: 'organisationId', expect: followers } as const
/** `organisationId` must be the organisation that runs the class. */
export const organiserAccess = { may: 'publish:study', within: 'organisationId', expect: organisers } as const
export const classPath = '/organisations/:organisationId/classes/:classId'
export const classParams = idParams('organisationId', 'classId')
const MemberIds = z.array(Id).min(1, '请至少选择一名学员 / choose at least one learner').max(learnerBatchSize)

export const listClasses = operation({
  id: 'training.listClasses',
  method: 'GET',
  path: '/organisations/:organisationId/classes',
  summary: { zh: '查询本级、下级的培训班和上级正在报名的培训班', en: 'List own and subordinate classes, and superiors’ open ones' },
  access: followerAccess,
  params: idParams('organisationId'),
  query: PageQuery.extend({
    own: z.literal('true').optional(),
    state: line(60).optional(),
    /** Searches the title, audience, venue and organiser. With `q`, `from` or `until`, one request examines 2,000 classes; `next` continues. */
    q: line(60).optional(),
    /** The period in which the class starts. */
    from: Day.optional(),
    until: Day.optional(),
  }),
  returns: page(TrainingClass),
})

export const getClass = operation({
  id: 'training.getClass',
  method: 'GET',
  path: classPath,
  summary: { zh: '查询培训班及学员', en: 'Get a class with its learners' },
  access: followerAccess,
  params: classParams,
  returns: ClassDetail,
  fails: ['NOT_FOUND'],
})

export const putClassSettings = operation({
  id: 'training.putClassSettings',
  method: 'PUT',
  path: `${classPath}/settings`,
  summary: { zh: '设置名额分配和出勤要求', en: 'Set the places per unit and the required attendance' },
  access: organiserAccess,
  params: classParams,
  body: z.strictObject({ quotas: z.array(Quota).max(300), minAttendancePercent: z.int().min(0).max(100), version: Version }),
  returns: Done,
  fails: ['NOT_FOUND', 'STALE_VERSION'],
})

/** The organiser's choices are admitted at once, or wait if the places are taken. Other organisations' choices await approval. */
export const enrolMembers = operation({
  id: 'training.enrolMembers',
  method: 'POST',
  path: `${classPath}/enrolments`,
  summary: { zh: '批量报名', en: 'Enrol several members' },
  access: followerAccess,
  params: classParams,
  body: z.strictObject({ memberIds: MemberIds }),
  returns: BatchResult,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const decideEnrolments = operation({
  id: 'training.decideEnrolments',
  method: 'POST',
  path: `${classPath}/decisions`,
  summary: { zh: '批量录取、候补或移出学员', en: 'Admit, queue or remove several learners' },
  access: organiserAccess,
  params: classParams,
  body: z.strictObject({ memberIds: MemberIds, action: z.enum(enrolmentActions), reason: text(200).trim().default('') }),
  returns: BatchResult,
  fails: ['NOT_FOUND'],
})

/** The substitute takes the place ahead of the waiting list. */
export const substituteLearner = operation({
  id: 'training.substituteLearner',
  method: 'POST',
  path: `${classPath}/substitutions`,
  summary: { zh: '更换学员', en: 'Give a learner’s place to a substitute' },
  access: organiserAccess,
  params: classParams,
  body: z.strictObject({ memberId: Id, substituteId: Id, reason: line(200) }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'SAME_PERSON'],
})

export const listResults = operation({
  id: 'training.listResults',
  method: 'GET',
  path: `${classPath}/results`,
  summary: { zh: '查询学员的出勤、成绩和结业条件', en: 'List each learner’s attendance, mark and eligibility' },
  access: organiserAccess,
  params: classParams,
  returns: z.object({
    items: z.array(
      Learner.extend({
        /** Null if the class has no timetable. */
        attendancePercent: z.int().nullable(),
        /** The best mark. */
        mark: z.number().nullable(),
        /** The class's hours, in proportion to attendance. */
        hours: z.number(),
        /** Why the learner cannot graduate; null if they can, or hold a valid certificate. */
        obstacle: Sentence.nullable(),
      }),
    ),
  }),
  fails: ['NOT_FOUND'],
})

/** Ends the class if its last session is over. */
export const graduateLearners = operation({
  id: 'training.graduateLearners',
  method: 'POST',
  path: `${classPath}/graduations`,
  summary: { zh: '结业：发放证书并计入学时', en: 'Issue certificates and book the hours' },
  access: organiserAccess,
  params: classParams,
  body: z.strictObject({ memberIds: MemberIds }),
  returns: BatchResult,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const getClassPaper = operation({
  id: 'training.getClassPaper',
  method: 'GET',
  path: `${classPath}/paper`,
  summary: {
    zh: '下载名册、签到表、桌牌、课程表或试卷（A4 PDF）',
    en: 'Download a roster, sign-in sheet, name cards, timetable or exam (PDF)',
  },
  access: organiserAccess,
  params: classParams,
  query: z.strictObject({ kind: z.enum(classPapers).default('ROSTER') }),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

const Rating = z.int().min(1).max(5)

export const giveFeedback = operation({
  id: 'training.giveFeedback',
  method: 'PUT',
  path: '/me/classes/:classId/feedback',
  summary: { zh: '匿名评价培训班（每人一次）', en: 'Evaluate a class anonymously, once' },
  access: { self: true },
  params: idParams('classId'),
  body: z.strictObject({
    ratings: z.strictObject({ CONTENT: Rating, TEACHING: Rating, ARRANGEMENTS: Rating }),
    comment: text(500).trim().default(''),
  }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const getFeedback = operation({
  id: 'training.getFeedback',
  method: 'GET',
  path: `${classPath}/feedback`,
  summary: { zh: '查询匿名评价汇总', en: 'Get the summary of a class’s evaluations' },
  access: organiserAccess,
  params: classParams,
  /** Both lists are empty with fewer than `minFeedbackCount` responses. */
  returns: z.object({
    count: z.int(),
    averages: z.array(z.object({ aspect: z.enum(feedbackAspects), average: z.number() })),
    comments: z.array(z.string()),
  }),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'training', description: '培训中心 / Training centre' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'training.getClass': { zh: '查看培训班学员', en: 'View the learners of a class' },
  'training.getClassPaper': { zh: '打印培训班材料', en: 'Print the papers of a class' },
  'training.listResults': { zh: '查看培训成绩', en: 'View the results of a class' },
  'training.settings.saved': { zh: '设置培训名额分配', en: 'Set the places per unit' },
}
