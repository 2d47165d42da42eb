/** A class's exam (考试). The server keeps the time, and sends a learner no key before the exam has closed. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { QuestionContent, QuestionResponse, questionTypes } from '../party-life/quiz.ts'
import { Done, Id, idParams, line, Moment, Sentence, text, Version, optionalVersion } from '../schemas.ts'
import { classParams, classPath, organiserAccess } from './classes.ts'

export const maxPaperQuestions = 200
/** Answers that arrive this long after the time limit still count, to allow for a slow network. */
export const graceSeconds = 30

const Marks = z.number().min(0).max(100).multipleOf(0.5)

/** A part of the paper: the named questions in their order, or else `count` questions drawn for each attempt. */
export const ExamSection = z.strictObject({
  type: z.enum(questionTypes),
  /** For each question. */
  marks: Marks.min(0.5),
  questionIds: z.array(Id).max(maxPaperQuestions).default([]),
  count: z.int().min(0).max(maxPaperQuestions).default(0),
  /** Draws from this topic only; empty for all. */
  topic: text(40).default(''),
})
export type ExamSection = z.output<typeof ExamSection>

const examFields = {
  title: line(80),
  opensAt: Moment,
  closesAt: Moment,
  /** The time limit. An attempt also ends at `closesAt`. */
  minutes: z.int().min(1).max(480),
  /** The best attempt counts. */
  maxAttempts: z.int().min(1).max(10),
  passPercent: z.int().min(1).max(100),
}

export const Exam = z.object({
  ...examFields,
  shufflesOptions: z.boolean(),
  isResit: z.boolean(),
  sections: z.array(ExamSection),
  version: Version,
})
export type Exam = z.output<typeof Exam>

export const AttemptRow = z.object({
  id: Id,
  memberId: Id,
  number: z.int(),
  submittedAt: Moment.nullable(),
  /** Null until it is handed in and its essays are marked. */
  mark: z.number().nullable(),
  fullMarks: z.number(),
  isPassed: z.boolean(),
  /** Some answers arrived after it ended. They count only if the organiser accepts them. */
  hasLateAnswers: z.boolean(),
})
export type AttemptRow = z.output<typeof AttemptRow>

/** `maxAttempts` is the learner's own limit, which includes their attempts before a resit. */
export const MyExam = z.object({
  ...examFields,
  maxAttempts: z.int().min(1),
  isResit: z.boolean(),
  isOpen: z.boolean(),
  attempts: z.array(AttemptRow),
})

/** `editedAt` is in milliseconds since the attempt started. Of two answers to a question, the later edit holds. */
export const SavedResponse = z.strictObject({
  index: z.int().min(0).max(maxPaperQuestions),
  value: QuestionResponse,
  editedAt: z.int().min(0),
  /** For a fill-in question: the blanks that were edited, from 0. The others keep their stored text. */
  blanks: z.array(z.int().min(0).max(9)).max(10).optional(),
})
export type SavedResponse = z.output<typeof SavedResponse>

export const AttemptState = AttemptRow.extend({
  /** Milliseconds by the server's clock. */
  elapsed: z.int(),
  remaining: z.int(),
  responses: z.array(SavedResponse),
})
export type AttemptState = z.output<typeof AttemptState>

export const Attempt = AttemptState.extend({
  classId: Id,
  title: z.string(),
  questions: z.array(
    QuestionContent.pick({ type: true, stem: true, options: true }).extend({
      marks: z.number(),
      blankCount: z.int(),
      /** Null for a learner until the exam has closed. */
      solution: QuestionContent.pick({ key: true, explanation: true }).extend({ earned: z.number().nullable() }).nullable(),
    }),
  ),
  lateResponses: z.array(SavedResponse),
})
export type Attempt = z.output<typeof Attempt>

/** If a closed exam is reopened, no learner gets a question whose key they could read. */
export const putExam = operation({
  id: 'training.putExam',
  method: 'PUT',
  path: `${classPath}/exam`,
  summary: { zh: '设置考试和组卷方式', en: 'Set a class’s exam; attempts that have started keep their paper' },
  access: organiserAccess,
  params: classParams,
  body: z.strictObject({
    ...examFields,
    sections: z.array(ExamSection).min(1, '请至少添加一个大题 / add at least one section').max(20),
    /** Gives each attempt its own order of options. If omitted, the setting stays; a new resit turns it on. */
    shufflesOptions: z.boolean().optional(),
    /** True reopens a closed exam as a resit (补考): learners who have not passed get `maxAttempts` new attempts. */
    isResit: z.boolean().optional(),
    version: Version.optional(),
  }),
  returns: Exam,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION', 'WRONG_STATE'],
})

export const getExam = operation({
  id: 'training.getExam',
  method: 'GET',
  path: `${classPath}/exam`,
  summary: { zh: '查询考试、成绩和试题分析', en: 'Get a class’s exam with its attempts and an analysis per question' },
  access: organiserAccess,
  params: classParams,
  returns: z.object({
    exam: Exam.nullable(),
    /** The exam has ended and learners can read its keys, so a resit can be set. */
    isClosed: z.boolean(),
    /** The bank cannot replace all questions whose keys learners may know. */
    warning: Sentence.nullable(),
    attempts: z.array(AttemptRow),
    /** One row per version of a question in the attempts that were handed in. */
    analysis: z.array(
      QuestionContent.extend({
        questionId: Id,
        version: Version,
        attemptCount: z.int(),
        /** The average share of its marks; null while no answer is marked. */
        rightPercent: z.int().nullable(),
        /** How often each option was chosen. */
        optionCounts: z.array(z.int()),
        /** The bank has another key by now. */
        hasNewKey: z.boolean(),
      }),
    ),
  }),
  fails: ['NOT_FOUND'],
})

export const listAttempts = operation({
  id: 'training.listAttempts',
  method: 'GET',
  path: `${classPath}/exam/attempts`,
  summary: { zh: '查阅一名学员已交的答卷', en: 'List the papers that a learner has handed in' },
  access: organiserAccess,
  params: classParams,
  query: z.strictObject({ memberId: Id.optional() }),
  /** `version` covers the marks that were given by hand. */
  returns: z.object({ items: z.array(Attempt.extend({ version: Version })) }),
  fails: ['NOT_FOUND'],
})

export const markAttempt = operation({
  id: 'training.markAttempt',
  method: 'PUT',
  path: `${classPath}/exam/attempts/:attemptId`,
  summary: { zh: '阅卷，或处理迟到的答案', en: 'Mark essays and blanks, or decide on late answers' },
  access: organiserAccess,
  params: idParams('organisationId', 'classId', 'attemptId'),
  body: z.strictObject({
    marks: z.array(z.strictObject({ index: z.int().min(0), earned: Marks })).max(maxPaperQuestions),
    /** True counts the late answers, and false discards them. */
    acceptsLateAnswers: z.boolean().optional(),
    ...optionalVersion,
  }),
  returns: AttemptRow,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'SAME_PERSON', 'STALE_VERSION'],
})

/** Certificates that were issued stay valid. */
export const regradeQuestion = operation({
  id: 'training.regradeQuestion',
  method: 'POST',
  path: `${classPath}/exam/regradings`,
  summary: { zh: '按更正后的答案重新评分', en: 'Grade all attempts again with a question’s corrected key' },
  access: organiserAccess,
  params: classParams,
  body: z.strictObject({ questionId: Id }),
  returns: z.object({ changedCount: z.int(), newlyPassedCount: z.int(), newlyFailedCount: z.int() }),
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** Returns the attempt in progress, if there is one, whatever its id. */
export const startAttempt = operation({
  id: 'training.startAttempt',
  method: 'PUT',
  path: '/me/classes/:classId/attempts/:attemptId',
  summary: { zh: '开始或继续考试', en: 'Start or continue an attempt' },
  access: { self: true },
  params: idParams('classId', 'attemptId'),
  returns: Attempt,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN'],
})

export const getMyAttempt = operation({
  id: 'training.getMyAttempt',
  method: 'GET',
  path: '/me/attempts/:attemptId',
  summary: { zh: '查询本人的答卷', en: 'Get one of my attempts' },
  access: { self: true },
  params: idParams('attemptId'),
  returns: Attempt,
  fails: ['NOT_FOUND'],
})

/** Send only the answers that changed, so that a second tab erases nothing. */
export const saveResponses = operation({
  id: 'training.saveResponses',
  method: 'PUT',
  path: '/me/attempts/:attemptId/responses',
  summary: { zh: '保存答案或交卷', en: 'Save answers, or hand in' },
  access: { self: true },
  params: idParams('attemptId'),
  body: z.strictObject({ responses: z.array(SavedResponse).max(maxPaperQuestions), handsIn: z.boolean().default(false) }),
  returns: AttemptState,
  fails: ['NOT_FOUND'],
})

export const deleteExam = operation({
  id: 'training.deleteExam',
  method: 'DELETE',
  path: `${classPath}/exam`,
  summary: { zh: '取消尚无人作答的考试', en: 'Delete an exam that has no attempts' },
  access: organiserAccess,
  params: classParams,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'training.exam.saved': { zh: '设置考试', en: 'Save an exam' },
  'training.exam.deleted': { zh: '取消考试', en: 'Delete an exam' },
  'training.exam.regraded': { zh: '重新评分', en: 'Regrade an exam' },
  'training.attempt.marked': { zh: '阅卷', en: 'Mark an exam paper' },
  'training.listAttempts': { zh: '查阅答卷', en: 'View exam papers' },
}
