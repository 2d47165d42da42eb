/** Keeping the catalogue of items 事项目录: its versions, and the workbook in which it is amended. What residents read of it is in services.ts. */
import { z } from 'zod'
import { matters } from '../directory/agencies.ts'
import { operation } from '../operation.ts'
import { itemFilters } from './services.ts'
import { Day, idParams, line, Sentence, text } from '../schemas.ts'

/** Of one request; a longer workbook goes in parts. */
export const mostItems = 100
export const mostItemRows = 2500

const Part = z.enum(['item', 'conditions', 'situations', 'papers', 'questions'])

/** A row of one of the workbook's sheets; `line` as Excel numbers it, `cells` by the keys of their columns (procedures/services/itemElements.ts). */
const Row = z.strictObject({ part: Part, line: z.int().min(0).max(1_048_576), cells: z.record(z.string().max(40), z.string().max(4000)) })
const Rows = z.array(Row).min(1).max(mostItemRows)

const Verdict = z.object({
  code: z.string(),
  name: z.string(),
  /** Of its first row. */
  line: z.int(),
  verdict: z.enum(['added', 'changed', 'same', 'wrong']),
  /** From the latest version; of a new item, all that it says. */
  difference: z.array(Sentence),
  /** `column` is the head; empty where it is the whole row. */
  faults: z.array(z.object({ part: Part, line: z.int(), column: z.string(), says: Sentence })),
})

const Limit = z.strictObject({ n: z.int().min(1).max(366), unit: z.enum(['workingDays', 'days']) })
const Lines = z.array(line(500)).max(50)

/** What one row of a flat list says of an item. `status`, `type`, `category` and `level` are keys of the words in `#procedures/services`. */
export const ItemSummary = z.strictObject({
  name: line(500),
  status: line(40),
  basicCode: text(500).trim(),
  about: text(500).trim(),
  type: line(40),
  category: line(40),
  matter: z.enum(matters),
  level: line(40),
  statutory: Limit,
  /** Null: decided on the spot. */
  promised: Limit.nullable(),
  conditions: Lines,
  papers: Lines,
  /** In 分. */
  feeFen: z.int().min(0).max(999_999_999),
  /** The wording of a fee that is not one fixed amount; otherwise empty. */
  feeRates: text(500).trim(),
  /** Titles without 《》; an article follows after a space. */
  basis: z.array(line(4000)).max(50),
})
export type ItemSummary = z.output<typeof ItemSummary>

export const getItemRecord = operation({
  id: 'services.getItemRecord',
  method: 'GET',
  path: '/items/:code/record',
  summary: { zh: '一个事项的各个版本、生效日和改了什么', en: 'The versions of an item, their first days and what changed' },
  access: { public: true },
  params: z.strictObject({ code: z.string().max(60) }),
  returns: z.object({
    /** Of the version that holds today, or of the latest where none has `begun`. */
    version: z.int(),
    begun: z.boolean(),
    status: z.string(),
    elements: z.array(z.object({ head: Sentence, says: Sentence })),
    lists: z.array(z.object({ head: Sentence, entries: z.array(z.object({ name: Sentence, facts: z.array(Sentence) })) })),
    /** The latest first. `source`: the document that laid it down; null for what came with the platform. */
    versions: z.array(z.object({ version: z.int(), from: Day, source: z.string().nullable(), difference: z.array(Sentence) })),
    /** The latest version, as it would be sent back. */
    rows: z.array(Row),
    /** The latest version, for `putItem`. */
    summary: ItemSummary,
  }),
  fails: ['NOT_FOUND'],
})

/** Answers with an Excel workbook: the latest version of each item that is found, in the columns in which it is taken in again. */
export const getCatalogueBook = operation({
  id: 'papers.getCatalogueBook',
  method: 'GET',
  path: '/agencies/:agencyId/catalogue/book',
  summary: { zh: '事项目录（Excel）', en: 'The catalogue as Excel' },
  access: { may: 'handle:case', within: 'agencyId', expect: { AGENCY_HEAD: ['own', 'child'], CASE_OFFICER: ['own', 'child'] } },
  params: idParams('agencyId'),
  query: z.strictObject(itemFilters),
  returns: z.unknown(),
  fails: ['BUSY'],
})

const heads = { may: 'change:agency', within: 'agencyId', expect: { AGENCY_HEAD: ['own', 'child'] } } as const

export const readAmendmentFile = operation({
  id: 'imports.readAmendmentFile',
  method: 'POST',
  path: '/agencies/:agencyId/amendment-files',
  summary: { zh: '读取事项目录工作簿（不保存）', en: 'Read the rows of a catalogue workbook; nothing is stored' },
  access: heads,
  params: idParams('agencyId'),
  bodyType: 'bytes',
  bodyLimit: 10_000_000,
  /** `lacks`: sheets and columns that are missing. */
  returns: z.object({
    rows: z.array(z.object({ part: Part, line: z.int(), cells: z.record(z.string(), z.string()) })),
    lacks: z.array(z.string()),
  }),
  fails: ['TOO_LARGE'],
})

export const tryAmendment = operation({
  id: 'services.tryAmendment',
  method: 'POST',
  path: '/agencies/:agencyId/amendment-trials',
  summary: { zh: '试导入事项：逐项说明新增、修改、不变还是不合规', en: 'Try rows of items: which are new, changed, the same or refused' },
  access: heads,
  params: idParams('agencyId'),
  body: z.strictObject({ rows: Rows }),
  bodyLimit: 4_000_000,
  returns: z.object({ verdicts: z.array(Verdict) }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putAmendment = operation({
  id: 'services.putAmendment',
  method: 'PUT',
  path: '/agencies/:agencyId/amendments/:amendmentId',
  summary: { zh: '新增、修改、暂停或取消事项（从某天起，双人办理）', en: 'Add, change, suspend or cancel items from a day on; two people' },
  access: heads,
  params: idParams('agencyId', 'amendmentId'),
  /** All or nothing: an item that is refused refuses all. `source`: the document that lays it down. */
  body: z.strictObject({ from: Day, source: line(120), rows: Rows }),
  bodyLimit: 4_000_000,
  returns: z.object({ items: z.array(z.object({ code: z.string(), version: z.int() })) }),
  fails: ['KIND_NOT_APPLICABLE', 'ID_TAKEN', 'AGREEMENT_NEEDED'],
})
