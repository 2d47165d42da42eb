/**
 * Published cases (公开的内容), such as articles, disclosures and classes, which are readable while in a published state. Also the options
 * of form fields.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { AreaCode, Day, Id, idParams, line, page, PageQuery, Sentence } from '../schemas.ts'

const Answers = z.record(z.string(), z.unknown())
const County = z.string().regex(/^\d{6}$/, '需要 6 位县级区划代码 / must be a six-digit county code')

const PublishedCaseRow = z.object({
  id: Id,
  procedure: z.string(),
  version: z.int(),
  words: Sentence,
  /** The category: the first listed choice field (such as 便民提示), otherwise the general name for cases of this kind. */
  column: Sentence,
  state: Sentence,
  /** The first form value that lists display. */
  name: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  /** First and last day of publication. */
  on: Day,
  until: Day.nullable(),
  said: Answers,
})

/**
 * Lists the public content of the caller's county and higher levels, and the content addressed to the caller's organisations and their
 * subordinates.
 */
export const listShown = operation({
  id: 'cases.listShown',
  method: 'GET',
  path: '/shown',
  summary: { zh: '查询资讯、公开事项、培训班等公开内容', en: 'List published articles, disclosures and classes' },
  access: { public: true },
  query: PageQuery.extend({
    procedure: z.string().max(60).optional(),
    /** Procedures to leave out, separated by commas. */
    except: line(200).optional(),
    /** Content of this county, its prefecture and the province. */
    county: County.optional(),
    /** Topics and projects of this community or village and its township. For a township, also those of all its villages. */
    area: AreaCode.optional(),
    /** For the notice screen of this village or township: public content, except that of other villages and townships. */
    postedAt: AreaCode.optional(),
    /** Only responses to this published case. */
    about: Id.optional(),
  }),
  returns: page(PublishedCaseRow),
})

export const getShown = operation({
  id: 'cases.getShown',
  method: 'GET',
  path: '/shown/:caseId',
  summary: { zh: '查询公开内容详情', en: 'Get a published case' },
  access: { public: true },
  params: idParams('caseId'),
  returns: PublishedCaseRow.extend({
    /** The full text of a notice released by the intranet. Such a notice has no procedure definition or forms. */
    text: z.string().optional(),
    /** The values of each form, without the offices' internal fields. */
    forms: z.record(z.string(), Answers),
    /** Follow-up procedures that can be started, each with the field that refers to this case. */
    leads: z.array(
      z.object({
        /** The page to open instead of the procedure's own form. */
        href: z.string().optional(),
        procedure: z.string(),
        words: Sentence,
        area: z.enum(['services', 'membership', 'education', 'governance', 'talent', 'data']),
        field: z.string(),
        /** True if users start it for themselves. */
        own: z.boolean(),
        /** True if the caller may start it for their organisation. */
        begins: z.boolean(),
      }),
    ),
  }),
  fails: ['NOT_FOUND'],
})

export const getShownFile = operation({
  id: 'cases.getShownFile',
  method: 'GET',
  path: '/shown/:caseId/files/:fileId',
  summary: { zh: '下载公开内容的附件', en: 'Download an attachment of a published case' },
  access: { public: true },
  params: idParams('caseId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const listChoices = operation({
  id: 'cases.listChoices',
  method: 'GET',
  path: '/procedures/:code/choices/:field',
  summary: { zh: '查询表单字段的可选项', en: 'List the options of a form field' },
  access: { self: true },
  params: z.strictObject({ code: z.string().max(60), field: z.string().max(60) }),
  /** `caseId` is the case that the form belongs to. */
  query: z.strictObject({ county: County.optional(), q: line(60).optional(), caseId: Id.optional() }),
  /** The caller's own or nearest options come first. `reason` explains an option's rank. Forms preselect a `suggested` option. */
  returns: z.object({
    items: z.array(
      z.object({
        entryId: Id,
        name: z.string(),
        organisationId: Id,
        organisationName: z.string(),
        reason: Sentence.optional(),
        suggested: z.literal(true).optional(),
      }),
    ),
  }),
  fails: ['NOT_FOUND'],
})
