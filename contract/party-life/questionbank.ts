/** The question bank (题库) of an organisation, and practice by topic. */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { Id, idParams, line, Moment, page, PageQuery, text, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { QuestionContent, questionTypes, QuizQuestion } from './quiz.ts'

/** The keys of practice questions are sent to phones, so an exam uses only exam questions. */
export const questionUsages = vocabulary({
  PRACTICE: { zh: '练习题', en: 'Practice' },
  EXAM: { zh: '考试题', en: 'Exam' },
})

export const BankQuestion = QuizQuestion.extend({
  organisationId: Id,
  organisationName: z.string(),
  usage: z.enum(questionUsages),
  topic: z.string(),
  /** No longer offered for practice, quizzes or new papers. */
  isRetired: z.boolean(),
  version: Version,
})
export type BankQuestion = z.output<typeof BankQuestion>

export const organisers = { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'] } as const
export const followers = { ...organisers, BRANCH_SECRETARY: ['own', 'child'], RECORDER: ['own', 'child'] } as const
/** Access rule for writing study packs and halls. */
export const authoring = { may: 'write:study', within: 'organisationId', expect: { ...organisers, EDITOR: ['own', 'child'] } } as const
const access = { may: 'publish:study', within: 'organisationId', expect: organisers } as const

const QuestionFilter = z.strictObject({
  q: line(60).optional(),
  type: z.enum(questionTypes).optional(),
  usage: z.enum(questionUsages).optional(),
  topic: line(40).optional(),
  retired: z.literal('true').optional(),
})

export const listBankQuestions = listOperation({
  id: 'questionbank.listQuestions',
  method: 'GET',
  path: '/organisations/:organisationId/questions',
  summary: { zh: '查询本级试题和上级的练习题', en: 'List an organisation’s questions and its superiors’ practice questions' },
  access: authoring,
  params: idParams('organisationId'),
  query: PageQuery.extend(QuestionFilter.shape),
  sorts: ['stem', 'topic'],
  returns: page(BankQuestion).extend({
    /** The questions in use, whatever the filter. */
    counts: z.array(z.object({ topic: z.string(), type: z.enum(questionTypes), usage: z.enum(questionUsages), count: z.int() })),
  }),
})

export const putBankQuestion = operation({
  id: 'questionbank.putQuestion',
  method: 'PUT',
  path: '/organisations/:organisationId/questions/:questionId',
  summary: { zh: '新增、修改或停用试题（保留历史版本）', en: 'Add, change or retire a question; earlier versions are kept' },
  access,
  params: idParams('organisationId', 'questionId'),
  /** `type` and `usage` cannot change. */
  body: z.strictObject({
    ...QuestionContent.shape,
    usage: z.enum(questionUsages),
    topic: text(40).trim(),
    isRetired: z.boolean().default(false),
    version: Version.optional(),
  }),
  returns: BankQuestion,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION'],
})

export const listQuestionVersions = operation({
  id: 'questionbank.listVersions',
  method: 'GET',
  path: '/organisations/:organisationId/questions/:questionId/versions',
  summary: { zh: '查询试题的历史版本', en: 'List the versions of a question, newest first' },
  access,
  params: idParams('organisationId', 'questionId'),
  returns: z.object({ items: z.array(QuestionContent.extend({ version: Version, authorName: z.string(), savedAt: Moment })) }),
})

export const listPracticeTopics = operation({
  id: 'questionbank.listPracticeTopics',
  method: 'GET',
  path: '/study/practice-topics',
  summary: { zh: '查询可练习的专题', en: 'List the topics that I can practise' },
  access: { self: true },
  returns: z.object({ items: z.array(z.object({ topic: z.string(), count: z.int() })) }),
})

export const drawPractice = operation({
  id: 'questionbank.drawPractice',
  method: 'GET',
  path: '/study/practice',
  summary: { zh: '随机抽取练习题（不记录作答）', en: 'Draw practice questions; answers are not recorded' },
  access: { self: true },
  query: z.strictObject({ topic: text(40).optional(), count: z.coerce.number().int().min(1).max(100).default(10) }),
  returns: z.object({ items: z.array(QuizQuestion) }),
})

export const apiTag = { name: 'questionbank', description: '题库 / Question bank' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'questionbank.question.saved': { zh: '保存试题', en: 'Save a question' },
  'questionbank.questions.imported': { zh: '导入试题', en: 'Import questions' },
  'questionbank.questions.retired': { zh: '停用导入的试题', en: 'Retire imported questions' },
}
