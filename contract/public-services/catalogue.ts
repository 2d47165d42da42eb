/**
 * Maintenance of the service item catalogue (事项目录): item versions and amendments by workbook. The residents' view is in services.ts.
 */
import { z } from 'zod'
import { matters } from '../directory/agencies.ts'
import { operation } from '../operation.ts'
import { itemFilters } from './services.ts'
import { Day, idParams, line, Sentence, text } from '../schemas.ts'

/** Limit per request. Send a longer workbook in batches. */
export const mostItems = 100
export const mostItemRows = 2500

const WorksheetName = z.enum(['item', 'conditions', 'situations', 'papers', 'questions'])

/** One worksheet row. `line` is the Excel row number; `cells` is keyed by column (procedures/services/itemElements.ts). */
const Row = z.strictObject({
  part: WorksheetName,
  line: z.int().min(0).max(1_048_576),
  cells: z.record(z.string().max(40), z.string().max(4000)),
})
const Rows = z.array(Row).min(1).max(mostItemRows)

const ItemResult = z.object({
  code: z.string(),
  name: z.string(),
  /** Row number of the item's first row. */
  line: z.int(),
  verdict: z.enum(['added', 'changed', 'same', 'wrong']),
  /** Differences from the latest version; for a new item, all its content. */
  difference: z.array(Sentence),
  /** `column` is the column heading; empty if the fault concerns the whole row. */
  faults: z.array(z.object({ part: WorksheetName, line: z.int(), column: z.string(), says: Sentence })),
})

const Limit = z.strictObject({ n: z.int().min(1).max(366), unit: z.enum(['workingDays', 'days']) })
const Lines = z.array(line(500)).max(50)

/** An item as one row of a flat list. `status`, `type`, `category` and `level` are keys of the labels in `#procedures/services`. */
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
  /** In 分. Zero is free, unless `isFeeUnknown`. */
  feeFen: z.int().min(0).max(999_999_999),
  /** The wording of a fee that is not one fixed amount; otherwise empty. */
  feeRates: text(500).trim(),
  isFeeUnknown: z
    .boolean()
    .optional()
    .describe(
      'True if it is not known whether the item is free. In a change, true removes the stored amount, unless the same change gives an amount in `feeFen`. False keeps a stored amount, and otherwise makes the item free, like `feeFen: 0`.',
    ),
  /** Titles without 《》; an article follows after a space. */
  basis: z.array(line(4000)).max(50),
})
export type ItemSummary = z.output<typeof ItemSummary>

export const getItemRecord = operation({
  id: 'services.getItemRecord',
  method: 'GET',
  path: '/items/:code/record',
  summary: { zh: '查询事项的历次版本、生效日期和变更内容', en: "Get an item's versions with their effective dates and changes" },
  access: { public: true },
  params: z.strictObject({ code: z.string().max(60) }),
  returns: z.object({
    /** The version in force today, or the latest one if none has `begun`. */
    version: z.int(),
    begun: z.boolean(),
    status: z.string(),
    elements: z.array(z.object({ head: Sentence, says: Sentence })),
    lists: z.array(z.object({ head: Sentence, entries: z.array(z.object({ name: Sentence, facts: z.array(Sentence) })) })),
    /** Newest first. `source` is the authorising document; null for built-in versions. */
    versions: z.array(z.object({ version: z.int(), from: Day, source: z.string().nullable(), difference: z.array(Sentence) })),
    /** The latest version as workbook rows that can be submitted again. */
    rows: z.array(Row),
    /** The latest version, for `putItem`. */
    summary: ItemSummary,
  }),
  fails: ['NOT_FOUND'],
})

/** Returns a workbook with the latest version of each matching item, in columns that can be imported again. */
export const getCatalogueBook = operation({
  id: 'papers.getCatalogueBook',
  method: 'GET',
  path: '/agencies/:agencyId/catalogue/book',
  summary: { zh: '导出事项目录（Excel）', en: 'Export the service catalogue (Excel)' },
  access: { may: 'handle:case', within: 'agencyId', expect: { AGENCY_HEAD: ['own', 'child'], CASE_OFFICER: ['own', 'child'] } },
  params: idParams('agencyId'),
  query: z.strictObject(itemFilters),
  returns: z.unknown(),
  fails: ['BUSY'],
})

const agencyHeadAccess = { may: 'change:agency', within: 'agencyId', expect: { AGENCY_HEAD: ['own', 'child'] } } as const

export const readAmendmentFile = operation({
  id: 'imports.readAmendmentFile',
  method: 'POST',
  path: '/agencies/:agencyId/amendment-files',
  slow: true,
  summary: { zh: '读取事项目录工作簿（不保存）', en: 'Read the rows of a catalogue workbook; nothing is stored' },
  replacedBy: 'imports.upload',
  access: agencyHeadAccess,
  params: idParams('agencyId'),
  bodyType: 'bytes',
  bodyLimit: 10_000_000,
  /** `lacks`: sheets and columns that are missing. */
  returns: z.object({
    rows: z.array(z.object({ part: WorksheetName, line: z.int(), cells: z.record(z.string(), z.string()) })),
    lacks: z.array(z.string()),
  }),
  fails: ['TOO_LARGE'],
})

export const tryAmendment = operation({
  id: 'services.tryAmendment',
  method: 'POST',
  path: '/agencies/:agencyId/amendment-trials',
  summary: { zh: '试导入事项并逐项返回校验结果', en: 'Preview a catalogue amendment, with a result for each item' },
  replacedBy: 'imports.upload',
  access: agencyHeadAccess,
  params: idParams('agencyId'),
  body: z.strictObject({ rows: Rows }),
  bodyLimit: 4_000_000,
  returns: z.object({ verdicts: z.array(ItemResult) }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putAmendment = operation({
  id: 'services.putAmendment',
  method: 'PUT',
  path: '/agencies/:agencyId/amendments/:amendmentId',
  summary: {
    zh: '自指定日期起新增、修改、暂停或取消事项（双人办理）',
    en: 'Add, change, suspend or cancel items from a date (two-person approval)',
  },
  access: agencyHeadAccess,
  params: idParams('agencyId', 'amendmentId'),
  /** Atomic: one invalid item rejects the whole amendment. `source` is the authorising document. */
  body: z.strictObject({ from: Day, source: line(120), rows: Rows }),
  bodyLimit: 4_000_000,
  returns: z.object({ items: z.array(z.object({ code: z.string(), version: z.int() })) }),
  fails: ['KIND_NOT_APPLICABLE', 'ID_TAKEN', 'AGREEMENT_NEEDED'],
})
