/** The local knowledge base (政策问答): an office's documents and answers, and questions to the superior. */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { AreaCode, County, Day, Done, Id, idParams, line, Moment, page, PageQuery, Sentence, text, Version } from '../schemas.ts'
import { vocabulary, type Words } from '../vocabulary.ts'

export const knowledgeKinds = vocabulary({
  DOCUMENT: { zh: '政策文件', en: 'Documents' },
  ANSWER: { zh: '本地问答', en: 'Local answers' },
})

export const knowledgeAudiences = vocabulary({
  PUBLIC: { zh: '向群众公开', en: 'Public' },
  MEMBERS: { zh: '本级及下级党员、工作人员', en: 'Members and staff here and below' },
  STAFF: { zh: '仅本级及下级工作人员', en: 'Only staff here and below' },
})

export const knowledgeStates = vocabulary({
  IN_FORCE: { zh: '现行有效', en: 'In force' },
  FUTURE: { zh: '待生效', en: 'Not yet in force' },
  EXPIRED: { zh: '已失效', en: 'Expired' },
  WITHDRAWN: { zh: '已撤回', en: 'Withdrawn' },
})

/** What the user must check in an imported file. */
export const knowledgeWarnings = vocabulary({
  START_UNREAD: { zh: '未能识别生效日期，请对照原文填写。', en: 'The effective date could not be read. Enter it from the original.' },
  START_FROM_ISSUE: {
    zh: '生效日期按印发或成文日期推算，请核对实际公布日期。',
    en: 'The effective date is counted from the date of printing or signing. Check the date of publication.',
  },
  START_VARIES: {
    zh: '部分条款可能另有生效日期。全文按同一日期生效，请核对，必要时分开导入。',
    en: 'Some articles may start on another date. A document has one effective date, so check them and import them separately if needed.',
  },
  EXPIRY_UNREAD: {
    zh: '文中提到期限，但未能识别。请核对“有效期至”，不填则长期有效。',
    en: 'The text mentions an expiry that could not be read. Without a last day, the document never expires.',
  },
  PDF_TABLES: {
    zh: 'PDF 中如有表格，数值可能错列；水印也可能混入正文。请对照原文核对，或改用 Word 原稿。',
    en: 'Values in PDF tables may move to another column, and a watermark may remain. Check the articles, or import the Word original.',
  },
  WATERMARK: {
    zh: '已去除疑似水印的文字，请核对正文和发布范围。',
    en: 'Text that looks like a watermark was removed. Check the articles and the audience.',
  },
})
export type KnowledgeWarning = (typeof knowledgeWarnings)[number]

/** In characters, except `articles` and `megabytes`. */
export const knowledgeLimits = { title: 100, documentNo: 60, question: 500, text: 2000, total: 300_000, articles: 2000, megabytes: 20 }

const Article = z.strictObject({
  label: text(40).describe('Such as 第五条. Empty for a preamble, a plain paragraph or an answer'),
  text: line(knowledgeLimits.text),
})
export type KnowledgeArticle = z.output<typeof Article>

const DocumentRow = z.object({
  id: Id,
  kind: z.enum(knowledgeKinds),
  title: z.string(),
  documentNo: z.string(),
  issuerName: z.string(),
  audience: z.enum(knowledgeAudiences),
  effectiveFrom: Day,
  effectiveUntil: Day.nullable(),
  state: z.enum(knowledgeStates),
  canEdit: z.boolean(),
  version: Version,
})
export type KnowledgeRow = z.output<typeof DocumentRow>

const Document = DocumentRow.extend({ articles: z.array(Article) })
export type KnowledgeDocument = z.output<typeof Document>

const Question = z.object({
  id: Id,
  text: z.string(),
  askerName: z.string(),
  askerOrganisation: z.string().nullable().describe('Null for a resident'),
  askedAt: Moment,
  officeName: z.string().describe('The office that must reply, or has replied'),
  reply: z.string().nullable(),
  repliedAt: Moment.nullable(),
})
export type KnowledgeQuestion = z.output<typeof Question>

const own = ['own'] as const
const keepers = {
  may: 'keep:register',
  within: 'post',
  expect: { ORG_DEPARTMENT: own, COMMITTEE_ADMIN: own, BRANCH_SECRETARY: own, RECORDER: own, AGENCY_HEAD: own, CASE_OFFICER: own },
} as const

export const previewKnowledgeFile = operation({
  id: 'knowledge.previewFile',
  method: 'POST',
  path: '/knowledge/previews',
  slow: true,
  summary: { zh: '读取 Word、PDF 或文本文件并分条预览', en: 'Split a Word, PDF or text file into articles, without saving it' },
  access: keepers,
  body: z.unknown(),
  bodyType: 'bytes',
  bodyLimit: knowledgeLimits.megabytes * 1024 ** 2,
  returns: z.object({
    title: z.string(),
    documentNo: z.string(),
    effectiveFrom: Day.nullable(),
    effectiveUntil: Day.nullable(),
    articles: z.array(Article),
    unreadParts: z.int().describe('Pictures, charts, broken characters and PDF pages without text'),
    warnings: z.array(z.enum(knowledgeWarnings)),
  }),
  fails: ['FILE_NOT_READABLE', 'FILE_TYPE_REFUSED'],
})

export const putKnowledgeDocument = operation({
  id: 'knowledge.putDocument',
  method: 'PUT',
  path: '/knowledge/documents/:documentId',
  summary: { zh: '保存政策文件或本地问答', en: 'Save a document or a local answer' },
  access: keepers,
  params: idParams('documentId'),
  bodyLimit: 2 * 1024 ** 2,
  body: z
    .strictObject({
      kind: z.enum(knowledgeKinds),
      title: line(knowledgeLimits.title).describe('For an answer, its question'),
      documentNo: text(knowledgeLimits.documentNo).default(''),
      audience: z.enum(knowledgeAudiences),
      effectiveFrom: Day,
      effectiveUntil: Day.nullable().default(null).describe('The last day in force'),
      articles: z.array(Article).min(1).max(knowledgeLimits.articles),
      version: Version.optional(),
    })
    .refine(({ effectiveFrom, effectiveUntil }) => effectiveUntil === null || effectiveUntil >= effectiveFrom, {
      path: ['effectiveUntil'],
      error: '不得早于生效日期 / must not be before the effective date',
    })
    .refine(({ kind, articles }) => kind === 'DOCUMENT' || articles.length === 1, {
      path: ['articles'],
      error: '问答只能有一条答复 / an answer must have exactly one article',
    }),
  returns: Done,
  fails: ['ID_TAKEN', 'STALE_VERSION'],
})

export const putKnowledgeWithdrawal = operation({
  id: 'knowledge.putWithdrawal',
  method: 'PUT',
  path: '/knowledge/documents/:documentId/withdrawal',
  summary: { zh: '撤回或恢复政策文件、本地问答', en: 'Withdraw or restore a document or a local answer' },
  access: keepers,
  params: idParams('documentId'),
  body: z.strictObject({ isWithdrawn: z.boolean() }),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const listKnowledgeDocuments = listOperation({
  id: 'knowledge.listDocuments',
  method: 'GET',
  path: '/knowledge/documents',
  summary: { zh: '查询政策文件和本地问答', en: 'List the documents and local answers that I may read or edit' },
  access: { public: true },
  query: PageQuery.extend({
    q: text(100).optional().describe('Part of the title or document number'),
    kind: z.enum(knowledgeKinds).optional(),
    state: z.enum(knowledgeStates).optional(),
    county: County.optional(),
  }),
  sorts: ['title', 'documentNo', 'effectiveFrom'],
  returns: page(DocumentRow),
})

export const getKnowledgeDocument = operation({
  id: 'knowledge.getDocument',
  method: 'GET',
  path: '/knowledge/documents/:documentId',
  summary: { zh: '查看政策文件或本地问答', en: 'Read a document or a local answer' },
  access: { public: true },
  params: idParams('documentId'),
  returns: Document,
  fails: ['NOT_FOUND'],
})

export const askSuperior = operation({
  id: 'knowledge.askSuperior',
  method: 'PUT',
  path: '/me/knowledge/questions/:questionId',
  summary: { zh: '向上级提问', en: 'Ask the nearest office above me' },
  access: { self: true },
  params: idParams('questionId'),
  body: z.strictObject({
    text: line(knowledgeLimits.question),
    areaCode: AreaCode.optional().describe('Where a caller without a post lives. Default: the area of the top organisation'),
  }),
  returns: Question,
  fails: ['ID_TAKEN', 'WRONG_STATE'],
})

export const listAskedQuestions = listOperation({
  id: 'knowledge.listAskedQuestions',
  method: 'GET',
  path: '/me/knowledge/questions',
  summary: { zh: '查询我的提问及答复', en: 'List my questions and their replies' },
  access: { self: true },
  query: PageQuery,
  sorts: ['askerName', 'askedAt'],
  returns: page(Question),
})

export const listReceivedQuestions = listOperation({
  id: 'knowledge.listReceivedQuestions',
  method: 'GET',
  path: '/knowledge/questions',
  summary: { zh: '查询收到的提问', en: 'List the questions to my office, waiting ones first' },
  access: keepers,
  query: PageQuery,
  sorts: ['askerName', 'askedAt'],
  returns: page(Question),
})

export const replyToQuestion = operation({
  id: 'knowledge.replyToQuestion',
  method: 'PUT',
  path: '/knowledge/questions/:questionId/reply',
  summary: { zh: '答复提问，可同时发布为本地问答', en: 'Reply to a question, and optionally publish a local answer' },
  access: keepers,
  params: idParams('questionId'),
  body: z.strictObject({
    reply: line(knowledgeLimits.text),
    answer: z
      .strictObject({ title: line(knowledgeLimits.title), text: line(knowledgeLimits.text), audience: z.enum(knowledgeAudiences) })
      .optional(),
  }),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const escalateQuestion = operation({
  id: 'knowledge.escalateQuestion',
  method: 'POST',
  path: '/knowledge/questions/:questionId/escalation',
  summary: { zh: '将提问转请上级答复', en: 'Pass a question up to the next office' },
  access: keepers,
  params: idParams('questionId'),
  body: z.strictObject({}),
  returns: Question,
  fails: ['WRONG_STATE'],
})

const AnswerVersion = z.strictObject({ answerId: line(60), version: line(20).describe('Changes with the wording.') })
const reviewers = { may: 'set:rule', within: 'post', expect: { ORG_DEPARTMENT: own } } as const

export const listBuiltInAnswers = operation({
  id: 'knowledge.listBuiltInAnswers',
  method: 'GET',
  path: '/knowledge/built-in-answers',
  summary: { zh: '查询内置问答及审定情况', en: 'List the built-in answers that need confirmation' },
  access: reviewers,
  returns: z.object({
    items: z.array(
      z.object({
        ...AnswerVersion.shape,
        topic: Sentence,
        title: Sentence,
        text: Sentence,
        source: Sentence,
        isUnverified: z.boolean().describe('The source was not checked against the official text.'),
        confirmation: z.object({ byName: z.string(), confirmedAt: Moment }).nullable(),
      }),
    ),
  }),
})

export const listAnswerConfirmations = operation({
  id: 'knowledge.listAnswerConfirmations',
  method: 'GET',
  path: '/knowledge/answer-confirmations',
  summary: { zh: '查询已审定的内置问答', en: 'List the confirmed built-in answers' },
  access: { public: true },
  returns: z.object({ items: z.array(z.object(AnswerVersion.shape)) }),
})

export const putAnswerConfirmations = operation({
  id: 'knowledge.putAnswerConfirmations',
  method: 'PUT',
  path: '/knowledge/answer-confirmations',
  summary: { zh: '审定内置问答或撤销审定（最上级党组织）', en: 'Confirm built-in answers, or take that back; top organisation only' },
  access: reviewers,
  /** Answers that are not listed stay as they are. */
  body: z.strictObject({ answers: z.array(AnswerVersion).min(1).max(1000), isConfirmed: z.boolean() }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE'],
})

/** Names of this feature's events, as the audit log shows them. */
export const auditNames: Record<string, Words> = {
  'knowledge.answers.confirmed': { zh: '审定内置问答', en: 'Confirm built-in answers' },
  'knowledge.answers.unconfirmed': { zh: '撤销内置问答的审定', en: 'Take back the confirmation of built-in answers' },
  'knowledge.document.saved': { zh: '保存政策文件或问答', en: 'Save a document or local answer' },
  'knowledge.document.withdrawn': { zh: '撤回政策文件或问答', en: 'Withdraw a document or local answer' },
  'knowledge.document.restored': { zh: '恢复政策文件或问答', en: 'Restore a document or local answer' },
  'knowledge.question.asked': { zh: '向上级提问', en: 'Ask the superior' },
  'knowledge.question.escalated': { zh: '转请上级答复', en: 'Pass a question up' },
  'knowledge.question.answered': { zh: '答复提问', en: 'Reply to a question' },
}

export const apiTag = { name: 'knowledge', description: '政策问答 / Local documents and answers' }
