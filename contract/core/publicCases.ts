/** 公开的内容: cases that can be read while they stand in a state that shows them — articles, disclosures, classes — and what may be chosen in an answer. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { AreaCode, Day, Id, idParams, line, page, PageQuery, Sentence } from '../schemas.ts'

const Answers = z.record(z.string(), z.unknown())
const County = z.string().regex(/^\d{6}$/, '需要 6 位县级区划代码 / must be a six-digit county code')

const ShownRow = z.object({
  id: Id,
  procedure: z.string(),
  version: z.int(),
  words: Sentence,
  /** Under what readers look for it: its first choice that lists show, 便民提示 for example, else what all of its kind are. */
  column: Sentence,
  state: Sentence,
  /** Its first answer that lists show. */
  name: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  /** Since when it can be read, and until when. */
  on: Day,
  until: Day.nullable(),
  said: Answers,
})

/** For whoever asks: what is for everybody in their county and above it, and what is for those at and below an organisation of theirs. */
export const listShown = operation({
  id: 'cases.listShown',
  method: 'GET',
  path: '/shown',
  summary: { zh: '公开的内容：资讯、公开事项、培训班等', en: 'What can be read: articles, disclosures, classes' },
  access: { public: true },
  query: PageQuery.extend({
    procedure: z.string().max(60).optional(),
    /** Of this county, its prefecture and the province. */
    county: County.optional(),
    /** Topics and projects of this community or village and of its township; of a township, also those of all in it. */
    area: AreaCode.optional(),
    /** For the notice screen of this village or township: what is for everybody, without what other villages and townships show. */
    postedAt: AreaCode.optional(),
    /** What was said about one of them. */
    about: Id.optional(),
  }),
  returns: page(ShownRow),
})

export const getShown = operation({
  id: 'cases.getShown',
  method: 'GET',
  path: '/shown/:caseId',
  summary: { zh: '公开的一项内容', en: 'One thing that can be read' },
  access: { public: true },
  params: idParams('caseId'),
  returns: ShownRow.extend({
    /** Of a notice that the intranet has released: all that it says. It has no definition and no forms. */
    text: z.string().optional(),
    /** What it says, by form; what offices keep to themselves is not in it. */
    forms: z.record(z.string(), Answers),
    /** What may be asked or done about it: procedure, and the question that it answers. */
    leads: z.array(
      z.object({
        procedure: z.string(),
        words: Sentence,
        area: z.enum(['services', 'membership', 'education', 'governance', 'talent', 'data']),
        field: z.string(),
        /** People begin it for themselves. */
        own: z.boolean(),
        /** Whoever asks may begin it for their organisation. */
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
  summary: { zh: '公开内容里的一个文件', en: 'A file in something that can be read' },
  access: { public: true },
  params: idParams('caseId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const listChoices = operation({
  id: 'cases.listChoices',
  method: 'GET',
  path: '/procedures/:code/choices/:field',
  summary: { zh: '一个问题可以选的内容', en: 'What can be chosen as an answer' },
  access: { self: true },
  params: z.strictObject({ code: z.string().max(60), field: z.string().max(60) }),
  /** `caseId`: the case in which it is asked. */
  query: z.strictObject({ county: County.optional(), q: line(60).optional(), caseId: Id.optional() }),
  /** What is one's own or nearest first; `reason` says why it stands where it does. */
  returns: z.object({
    items: z.array(
      z.object({ entryId: Id, name: z.string(), organisationId: Id, organisationName: z.string(), reason: Sentence.optional() }),
    ),
  }),
  fails: ['NOT_FOUND'],
})
