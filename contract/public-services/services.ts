/** 政务服务事项: the catalogue as everybody reads it. An item is applied for as any procedure is (../core/cases.ts), under its `code`. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { getProcedure } from '../core/procedures.ts'
import { atOffice } from './ratings.ts'
import { vocabulary } from '../vocabulary.ts'
import { AreaCode, Day, Id, idParams, line, page, PageQuery, Sentence } from '../schemas.ts'

const Key = z.string().max(60)

export const ItemRow = z.object({
  /** That of its procedure: `service.…`, or `life.…` for one thing in life. */
  code: z.string(),
  version: z.int(),
  name: Sentence,
  about: Sentence,
  /** Its name in pinyin and by its initials. */
  spelt: z.string(),
  /** Keys of the words in `#procedures/services`; one thing in life has none of the first three. */
  category: z.string().nullable(),
  type: z.string().nullable(),
  level: z.string().nullable(),
  status: z.string(),
  /** Decided on the spot. */
  instant: z.boolean(),
  /** It only fills a demo. */
  example: z.boolean(),
})

export const itemFilters = {
  /** Words of its name or of what it is about, its pinyin, or the initials; the best first. */
  q: line(60).optional(),
  category: Key.optional(),
  type: Key.optional(),
  level: Key.optional(),
}

export const listItems = operation({
  id: 'services.listItems',
  method: 'GET',
  path: '/items',
  summary: { zh: '查找办事事项', en: 'Find service items' },
  access: { public: true },
  query: PageQuery.extend({
    ...itemFilters,
    /** `common`: what people ask for most · `offered`: all that are in use · `all`: also those suspended or cancelled, and new ones before their first day, whose status is `AHEAD`. */
    view: z.enum(['common', 'offered', 'all']).default('offered'),
  }),
  returns: page(ItemRow).extend({ total: z.int() }),
})

const Paper = z.object({
  key: z.string(),
  name: Sentence,
  /** The law that asks for it. */
  basis: z.string(),
  /** The key of the situation in which alone it is needed. */
  when: z.string().nullable(),
  /** Why it need not be brought: a department holds it, or another item of the same form issues it. */
  spared: Sentence.nullable(),
  /** It may be brought after the acceptance. */
  later: z.boolean(),
  original: z.boolean(),
})

export const getItem = operation({
  id: 'services.getItem',
  method: 'GET',
  path: '/items/:code',
  summary: { zh: '一个事项的办事指南', en: 'The guide of an item' },
  access: { public: true },
  params: z.strictObject({ code: Key }),
  /** `area`: where somebody lives. `version`: today's unless told. */
  query: z.strictObject({ area: AreaCode.optional(), version: z.coerce.number().int().min(1).optional() }),
  returns: ItemRow.extend({
    from: Day,
    basis: z.array(z.string()),
    conditions: z.array(z.object({ says: Sentence, basis: z.string() })),
    /** What papers depend on, by the keys of the answer `situations`. */
    situations: z.record(z.string(), Sentence),
    papers: z.array(Paper),
    /** In 分; empty: free of charge. */
    fees: z.array(z.object({ name: Sentence, fen: z.int(), basis: z.string(), rates: z.string().optional() })),
    statutory: Sentence,
    /** Null: on the spot. */
    promised: Sentence.nullable(),
    /** Their time is not counted. */
    links: z.array(Sentence),
    deliveries: z.array(Sentence),
    results: z.array(Sentence),
    /** Journeys to the county town, before there were stations and now. */
    trips: z.object({ before: z.int(), now: z.int() }),
    /** Of one thing in life. */
    parts: z.array(z.object({ code: z.string(), name: Sentence })),
    /** With `area`: the counters that receive it, the nearest first, then who `decides` it. */
    offices: z.array(
      z.object({
        id: z.string(),
        name: z.string(),
        address: z.string(),
        phone: z.string(),
        hours: z.string(),
        receives: z.boolean(),
        decides: z.boolean(),
      }),
    ),
  }),
  fails: ['NOT_FOUND'],
})

export const listItemForms = operation({
  id: 'services.listItemForms',
  method: 'GET',
  path: '/item-forms',
  summary: { zh: '在用事项的表格，供窗口断网时使用', en: 'The forms of the items in use, for a counter to keep' },
  access: { public: true },
  query: PageQuery,
  /** Without examples. */
  returns: page(getProcedure.returns.extend({ spelt: z.string() })),
})

/** What the agent 代办员 does at a house. */
export const errands = vocabulary({
  VISIT: { zh: '约了上门', en: 'Visit' },
  AGREE: { zh: '当面签委托', en: 'Have it signed' },
  COLLECT: { zh: '收材料', en: 'Collect papers' },
  DELIVER: { zh: '送结果', en: 'Bring the result' },
  RETURN: { zh: '还原件', en: 'Return originals' },
})

export const listRound = operation({
  id: 'services.listRound',
  method: 'GET',
  path: '/organisations/:organisationId/round',
  summary: { zh: '上门清单：去哪几户，收什么、送什么', en: 'The round: which houses, and what is fetched or brought' },
  access: atOffice,
  params: idParams('organisationId'),
  /** By house. Each is a case, and goes when its step is taken. */
  returns: z.object({
    items: z.array(
      z.object({
        id: Id,
        errand: z.enum(errands),
        house: z.string(),
        name: z.string(),
        /** Empty unless one was given for the visit. */
        phone: z.string(),
        words: Sentence,
        /** What is missing, asked for or held; may be empty. */
        what: Sentence,
        due: Day.nullable(),
      }),
    ),
  }),
})

export const apiTag = { name: 'services', description: '政务服务事项、一件事 / Service items and life events' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'services.catalogue.amended': { zh: '调整事项目录', en: 'Amend the catalogue of items' },
}
