/**
 * Study (学习): courses, which the API calls packs, collective study in gatherings, each member's study ledger, and questions to the
 * branch. Individual reading and reading time are not tracked.
 */
import { z } from 'zod'
import { gatheringAttenders, gatheringReaders, gatheringWriters } from './meetings.ts'
import { RichDocument } from '../media/document.ts'
import { QuizQuestion } from './quiz.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, line, Moment, page, PageQuery, Sentence, text, Version, optionalVersion } from '../schemas.ts'

export * from './studyLedger.ts'

export const partKinds = vocabulary({
  ARTICLE: { zh: '文章', en: 'Article' },
  AUDIO: { zh: '音频', en: 'Audio' },
  VIDEO: { zh: '视频', en: 'Video' },
  BOOKLET: { zh: '文档课件', en: 'Document' },
  QUIZ: { zh: '测验', en: 'Quiz' },
})
export const studyForms = vocabulary({
  COLLECTIVE: { zh: '集体学习', en: 'Group study' },
  TRAINING: { zh: '集中培训', en: 'Training' },
})

/** One chapter of a course. An article contains its text, a quiz names its questions, and other kinds refer to a file or an asset. */
export const PartInput = z.strictObject({
  id: Id,
  kind: z.enum(partKinds),
  title: line(80),
  /** Paragraphs, divided by line breaks; `## ` begins a heading. */
  text: text(20000).default(''),
  fileId: Id.nullable().default(null),
  /** An article's rich text, which replaces `text`. */
  document: RichDocument.nullable().optional(),
  /** Audio or video from the media library, which replaces `fileId`. */
  assetId: Id.nullable().optional(),
  /** A quiz's practice questions. Their latest versions are copied. */
  questionIds: z.array(Id).max(50).optional(),
})
export type PartInput = z.output<typeof PartInput>

/** WebVTT. */
export const Captions = z.object({ language: z.string(), label: Sentence, vtt: z.string() })

export const Part = z.object({
  id: Id,
  kind: z.enum(partKinds),
  title: z.string(),
  text: z.string(),
  fileId: Id.nullable(),
  mediaType: z.string(),
  /** Size of the file, or of the text in UTF-8. */
  bytes: z.int(),
  /** Hash of the file in hex; empty for an article. */
  sha256: z.string(),
  document: RichDocument.nullable(),
  assetId: Id.nullable(),
  questions: z.array(QuizQuestion),
  /** An article's pictures and files, or the pages of a document with their text. `getPartFile` takes their ids as `partId`. */
  attachments: z.array(
    z.object({
      id: Id,
      mediaType: z.string(),
      bytes: z.int(),
      sha256: z.string(),
      text: z.string(),
      isIncomplete: z.boolean().optional().describe('The page is blank or could not be drawn in full; its picture says so'),
    }),
  ),
  captions: z.array(Captions),
})
export type Part = z.output<typeof Part>

/** The states of the `study-pack` procedure. */
export const packReviewStates = vocabulary({
  FIRST: { zh: '待初审', en: 'First review' },
  SECOND: { zh: '待复审', en: 'Second review' },
  FINAL: { zh: '待终审', en: 'Final review' },
  RETURNED: { zh: '待修改', en: 'Awaiting revision' },
  DROPPED: { zh: '已取消发布', en: 'Cancelled' },
  APPROVED: { zh: '已通过', en: 'Approved' },
})

/** Reviewers take their steps in this case, with `cases.takeStep`. */
export const PackReview = z.object({
  caseId: Id,
  state: z.enum(packReviewStates),
  /** While `RETURNED`: the changes that the reviewer asked for. */
  returnReason: z.string(),
  /** Names the missing posts while a review has no person to take it. */
  notice: Sentence.optional(),
})

/** Readers get the content that last passed its reviews. Publishers and reviewers get the latest content. */
export const PackRow = z.object({
  id: Id,
  organisationId: Id,
  organisationName: z.string(),
  title: z.string(),
  summary: z.string(),
  topic: z.string(),
  partCount: z.int(),
  kinds: z.array(z.enum(partKinds)),
  /** The size of the download. */
  bytes: z.int(),
  /** The nominal study time, which a completed course adds to the ledger. */
  minutes: z.int(),
  /** Last day on which it is offered; null: until it is withdrawn. */
  expiresOn: Day.nullable(),
  /** Until the first publication, the time of submission. */
  publishedAt: Moment,
  withdrawnAt: Moment.nullable(),
  withdrawReason: z.string(),
  version: Version,
  /** False until the pack has passed its reviews for the first time. */
  isPublished: z.boolean(),
  /** The latest review. Null for readers, and for a pack that has not changed since before reviews were required. */
  review: PackReview.nullable(),
})

export const Pack = PackRow.extend({ parts: z.array(Part) })

export const PackInput = z.strictObject({
  title: line(80),
  summary: text(300).default(''),
  topic: text(20).trim().optional(),
  minutes: z.int().min(1, '至少 1 分钟 / at least one minute').max(480, '最多 480 分钟 / at most 480 minutes'),
  expiresOn: Day.nullable().default(null),
  parts: z.array(PartInput).min(1, '请至少添加一篇文章或一个文件 / add at least one article or file').max(50),
  version: Version.optional(),
})

const publishers = { EDITOR: ['own', 'child'], ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'] } as const
const officers = { BRANCH_SECRETARY: ['own', 'child'], RECORDER: ['own', 'child'] } as const

export const listPacks = operation({
  id: 'study.listPacks',
  method: 'GET',
  path: '/study/packs',
  summary: { zh: '查询本人所在党组织的学习包', en: 'List the study packs available to my organisation' },
  access: { self: true },
  /** `q` searches titles, summaries and the text of chapters. */
  query: PageQuery.extend({ q: line(60).optional(), topic: line(20).optional() }),
  returns: page(PackRow).extend({ topics: z.array(z.string()) }),
})

export const getPack = operation({
  id: 'study.getPack',
  method: 'GET',
  path: '/study/packs/:packId',
  summary: { zh: '查询学习包详情', en: 'Get a study pack' },
  access: { self: true },
  params: idParams('packId'),
  returns: Pack,
  fails: ['NOT_FOUND'],
})

/** Returns the file's bytes. Supports `Range`, so that an interrupted download can resume. */
export const getPartFile = operation({
  id: 'study.getPartFile',
  method: 'GET',
  path: '/study/packs/:packId/parts/:partId/content',
  summary: { zh: '下载学习包的文件（支持断点续传）', en: 'Download a study pack file (resumable)' },
  access: { self: true },
  params: idParams('packId', 'partId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

/** The size of a pack's audience in the subtree. Individual readers are never tracked. */
export const Reach = z.object({ branches: z.int(), members: z.int() })

export const PublishedPackRow = PackRow.extend({
  /** The first picture or document page of the latest content. `getPartFile` takes it as `partId`. */
  coverId: Id.nullable(),
})

export const listPublished = operation({
  id: 'study.listPublished',
  method: 'GET',
  path: '/organisations/:organisationId/study-packs',
  summary: { zh: '查询本组织发布的学习包（含已撤回）', en: "List an organisation's published packs, including withdrawn ones" },
  access: { may: 'write:study', within: 'organisationId', expect: publishers },
  params: idParams('organisationId'),
  query: PageQuery,
  returns: page(PublishedPackRow).extend({ reach: Reach }),
})

/** Members get the content after three reviews. Until then they keep the earlier content, if there is any. */
export const putPack = operation({
  id: 'study.putPack',
  method: 'PUT',
  path: '/organisations/:organisationId/study-packs/:packId',
  summary: { zh: '提交新增或修改的学习包送审', en: 'Submit a new or changed pack for review' },
  access: { may: 'write:study', within: 'organisationId', expect: publishers },
  params: idParams('organisationId', 'packId'),
  body: PackInput,
  returns: Pack,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'ID_TAKEN', 'WRONG_STATE'],
})

export const withdrawPack = operation({
  id: 'study.withdrawPack',
  method: 'PUT',
  path: '/organisations/:organisationId/study-packs/:packId/withdrawal',
  summary: { zh: '撤回学习包', en: 'Withdraw a pack' },
  access: { may: 'write:study', within: 'organisationId', afterEnd: true, expect: publishers },
  params: idParams('organisationId', 'packId'),
  body: z.strictObject({ reason: line(200) }),
  returns: Pack,
  fails: ['NOT_FOUND'],
})

/** One study topic of a gathering, with its duration. */
export const StudyItem = z.strictObject({
  id: Id,
  /** Null for material outside a pack, such as a document read aloud or a lecture. */
  packId: Id.nullable(),
  title: line(120),
  minutes: z.int().min(1, '至少 1 分钟 / at least one minute').max(480, '最多 480 分钟 / at most 480 minutes'),
  form: z.enum(studyForms).default('COLLECTIVE'),
})

export const StudyPlan = z.object({
  gatheringId: Id,
  items: z.array(StudyItem),
  minutes: z.int(),
  /** Minutes on record for each person present; null until the gathering is confirmed. */
  counted: z.int().nullable(),
  /** Changed after the gathering was confirmed. */
  addedLater: z.boolean(),
  /** True if the caller may edit the plan: the secretary or recorder before confirmation, only the secretary afterwards. */
  mayChange: z.boolean(),
  version: Version,
})

const gatheringPath = '/organisations/:organisationId/gatherings/:gatheringId/study' as const

export const getStudyPlan = operation({
  id: 'study.getStudyPlan',
  method: 'GET',
  path: gatheringPath,
  summary: { zh: '查询活动的学习内容和时长', en: "Get a gathering's study plan" },
  access: { may: 'read:gathering', within: 'organisationId', expect: gatheringReaders },
  params: idParams('organisationId', 'gatheringId'),
  returns: StudyPlan,
  fails: ['NOT_FOUND'],
})

export const putStudyPlan = operation({
  id: 'study.putStudyPlan',
  method: 'PUT',
  path: gatheringPath,
  summary: { zh: '安排集体学习内容', en: "Set a gathering's study plan" },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId', 'gatheringId'),
  body: z.strictObject({ items: z.array(StudyItem).max(20), version: Version }),
  returns: StudyPlan,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'WRONG_STATE', 'TIMES_IMPOSSIBLE'],
})

export const Question = z.object({
  id: Id,
  packId: Id.nullable(),
  about: z.string(),
  text: z.string(),
  byName: z.string(),
  askedAt: Moment,
  answer: z.string(),
  answeredBy: z.string(),
  answeredAt: Moment.nullable(),
  /** The version of the answer. */
  version: Version,
})

export const askQuestion = operation({
  id: 'study.askQuestion',
  method: 'PUT',
  path: '/organisations/:organisationId/study-questions/:questionId',
  summary: { zh: '向支部提问', en: 'Send a study question to the branch' },
  access: { may: 'attend:gathering', within: 'organisationId', expect: gatheringAttenders },
  params: idParams('organisationId', 'questionId'),
  body: z.strictObject({ packId: Id.nullable().default(null), text: line(500) }),
  returns: Question,
  fails: ['NOT_FOUND', 'ID_TAKEN'],
})

export const listQuestions = operation({
  id: 'study.listQuestions',
  method: 'GET',
  path: '/organisations/:organisationId/study-questions',
  summary: { zh: '查询党员向支部提出的问题', en: 'List the study questions sent to a branch' },
  access: { may: 'answer:study', within: 'organisationId', expect: officers },
  params: idParams('organisationId'),
  query: PageQuery,
  returns: page(Question),
})

export const answerQuestion = operation({
  id: 'study.answerQuestion',
  method: 'PUT',
  path: '/organisations/:organisationId/study-questions/:questionId/answer',
  summary: { zh: '答复学习提问', en: 'Answer a question' },
  access: { may: 'answer:study', within: 'organisationId', afterEnd: true, expect: officers },
  params: idParams('organisationId', 'questionId'),
  body: z.strictObject({ text: line(2000), ...optionalVersion }),
  returns: Question,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const listMyQuestions = operation({
  id: 'study.listMyQuestions',
  method: 'GET',
  path: '/me/study-questions',
  summary: { zh: '查询本人的提问及答复', en: 'List my study questions with their answers' },
  access: { self: true },
  returns: z.object({ items: z.array(Question) }),
})

export const apiTag = { name: 'study', description: '学习 / Study' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'study.collective.planned': { zh: '安排集体学习内容', en: 'Plan group study' },
  'study.listLedgers': { zh: '查看集体学习台账', en: 'View study records' },
  'study.listQuestions': { zh: '查看学习提问', en: 'View study questions' },
  'study.pack.submitted': { zh: '提交学习资料送审', en: 'Submit study material for review' },
  'study.credits.imported': { zh: '导入学时', en: 'Import study hours' },
  'study.credits.importUndone': { zh: '撤销导入学时', en: 'Undo the import of study hours' },
  'study.pack.published': { zh: '发布学习资料', en: 'Publish study material' },
  'study.pack.withdrawn': { zh: '撤回学习资料', en: 'Withdraw study material' },
  'study.question.answered': { zh: '答复学习提问', en: 'Answer a question' },
  'study.question.asked': { zh: '提出学习问题', en: 'Ask a question' },
}
