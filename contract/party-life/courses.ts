/**
 * Courses (课程), which the API calls study packs: a learner's progress, assignments and learning paths, and the conversion of documents.
 * Only finished chapters are stored. Positions, notes and practice stay on the learner's device.
 */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { Day, Id, idParams, line, Moment, page, PageQuery, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { authoring, followers, organisers } from './questionbank.ts'
import { QuestionResponse } from './quiz.ts'

export const assignmentAudiences = vocabulary({
  ALL_MEMBERS: { zh: '全体党员', en: 'All members' },
  SECRETARIES: { zh: '党组织书记', en: 'Secretaries' },
  NEW_SECRETARIES: { zh: '新任书记（任职一年内）', en: 'Secretaries in their first year' },
  COMMITTEE_MEMBERS: { zh: '班子成员', en: 'Committee members' },
  ORGANISATION_OFFICERS: { zh: '组织委员', en: 'Organisation officers' },
  PROBATIONARY_MEMBERS: { zh: '预备党员', en: 'Probationary members' },
  FLOATING_MEMBERS: { zh: '流动党员', en: 'Floating members' },
})

export const documentLimits = { megabytes: 50, pages: 200 } as const

export const CourseProgress = z.object({ packId: Id, finishedPartIds: z.array(Id), completedOn: Day.nullable() })

/** Required courses in order. With an audience that is a post, it is that post's learning path. */
export const Assignment = z.object({
  id: Id,
  organisationId: Id,
  organisationName: z.string(),
  title: z.string(),
  audience: z.enum(assignmentAudiences),
  /** Withdrawn and expired courses are left out. */
  courses: z.array(z.object({ packId: Id, title: z.string(), minutes: z.int() })),
  dueOn: Day.nullable(),
  isEnded: z.boolean(),
  version: Version,
})
export type Assignment = z.output<typeof Assignment>

export const getMyStudy = operation({
  id: 'study.getMyStudy',
  method: 'GET',
  path: '/me/study',
  summary: { zh: '查询本人的必修任务和课程进度', en: 'Get my assignments and my progress in each course' },
  access: { self: true },
  returns: z.object({ assignments: z.array(Assignment), progress: z.array(CourseProgress) }),
})

export const finishChapter = operation({
  id: 'study.finishChapter',
  method: 'PUT',
  path: '/me/study/packs/:packId/parts/:partId',
  summary: { zh: '登记本人学完一个章节', en: 'Record that I finished a chapter' },
  offline: true,
  access: { self: true },
  params: idParams('packId', 'partId'),
  /** `responses` to a quiz, by question id, are graded and not stored. */
  body: z.strictObject({ deviceAt: Moment, responses: z.record(Id, QuestionResponse).default({}) }),
  returns: CourseProgress,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const listAssignments = listOperation({
  id: 'study.listAssignments',
  method: 'GET',
  path: '/organisations/:organisationId/study-assignments',
  summary: { zh: '查询本级和上级布置的学习任务', en: 'List the assignments of an organisation and its superiors' },
  access: { may: 'follow:study', within: 'organisationId', expect: followers },
  params: idParams('organisationId'),
  query: PageQuery,
  sorts: ['title', 'dueOn'],
  returns: page(Assignment),
})

export const listAssignableCourses = operation({
  id: 'study.listAssignableCourses',
  method: 'GET',
  path: '/organisations/:organisationId/assignable-courses',
  summary: { zh: '查询本级和上级在用的课程', en: 'List the courses that an organisation and its superiors offer' },
  access: { may: 'publish:study', within: 'organisationId', expect: organisers },
  params: idParams('organisationId'),
  /** The latest 500. */
  returns: z.object({ items: z.array(z.object({ id: Id, title: z.string() })) }),
})

export const putAssignment = operation({
  id: 'study.putAssignment',
  method: 'PUT',
  path: '/organisations/:organisationId/study-assignments/:assignmentId',
  summary: { zh: '布置、修改或结束学习任务', en: 'Add, change or end an assignment' },
  access: { may: 'publish:study', within: 'organisationId', expect: organisers },
  params: idParams('organisationId', 'assignmentId'),
  body: z.strictObject({
    title: line(80),
    audience: z.enum(assignmentAudiences),
    packIds: z.array(Id).min(1, '请至少选择一门课程 / choose at least one course').max(20),
    dueOn: Day.nullable().default(null),
    isEnded: z.boolean().default(false),
    version: Version.optional(),
  }),
  returns: Assignment,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION'],
})

export const listCompletions = operation({
  id: 'study.listCompletions',
  method: 'GET',
  path: '/organisations/:organisationId/study-assignments/:assignmentId/completions',
  summary: { zh: '查询学习任务中各门课程是否学完', en: 'List which of an assignment’s courses each learner has completed' },
  access: { may: 'follow:study', within: 'organisationId', expect: followers },
  params: idParams('organisationId', 'assignmentId'),
  query: PageQuery.extend({ incomplete: z.literal('true').optional() }),
  /** By branch, in roster order. */
  returns: page(z.object({ memberId: Id, name: z.string(), organisationName: z.string(), completedPackIds: z.array(Id) })).extend({
    learnerCount: z.int(),
    completedCount: z.int(),
  }),
  fails: ['NOT_FOUND'],
})

export const putCourseDocument = operation({
  id: 'study.putCourseDocument',
  method: 'PUT',
  path: '/organisations/:organisationId/course-documents/:fileId',
  slow: true,
  summary: {
    zh: '上传 PDF、Word 文档或幻灯片并转为可在手机阅读的页面',
    en: 'Upload a PDF, a Word file or slides, and convert them to pages for phones',
  },
  access: authoring,
  params: idParams('organisationId', 'fileId'),
  query: z.strictObject({ name: line(120) }),
  bodyType: 'bytes',
  bodyLimit: documentLimits.megabytes * 1024 * 1024,
  returns: z.object({
    fileId: Id,
    pageCount: z.int(),
    incompletePages: z.array(z.int()).describe('Numbers, from 1, of the pages that are blank or could not be drawn in full'),
  }),
  fails: ['ID_TAKEN', 'QUOTA_FULL', 'FILE_TYPE_REFUSED', 'FILE_NOT_READABLE'],
})

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'study.assignment.saved': { zh: '布置学习任务', en: 'Save a study assignment' },
  'study.listCompletions': { zh: '查看必修课完成情况', en: 'View the completion of required courses' },
}
