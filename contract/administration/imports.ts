/** Imports 数据导入: one flow for every spreadsheet that is loaded into the platform. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import type { Role } from '../roles.ts'
import { vocabulary, type Words } from '../vocabulary.ts'
import { Day, Id, idParams, line, Moment, optionalVersion, page, PageQuery, Sentence, text, Version } from '../schemas.ts'
import { importKinds } from './importKinds.ts'

export { amendmentVariant, getImportPermission, type ImportKind, importKinds, importPermissions } from './importKinds.ts'

/** One finding about a row. An `error` keeps the row from being stored; a `warning` does not. */
export const RowProblem = z.object({
  severity: z.enum(['error', 'warning']),
  /** Key of the field, or null when it concerns the whole row. */
  field: z.string().nullable(),
  /** Names the value, the cause and the remedy. */
  message: Sentence,
})
export type RowProblem = z.output<typeof RowProblem>

/** Days after the upload on which an import's cells, results and undo data are deleted. Its counts stay in the history. */
export const importRetentionDays = 30

/** The last row that a user can choose as the header. */
export const maxHeaderLine = 200

/** The largest file that can be uploaded, in bytes. */
export const maxImportBytes = 30 * 1024 * 1024

export const importStates = vocabulary({
  MAPPING: { zh: '待匹配列', en: 'Columns to map' },
  CHECKING: { zh: '校验中', en: 'Checking' },
  READY: { zh: '待确认导入', en: 'Ready to import' },
  IMPORTING: { zh: '导入中', en: 'Importing' },
  STOPPED: { zh: '已中止', en: 'Stopped part-way' },
  IMPORTED: { zh: '已导入', en: 'Imported' },
  UNDOING: { zh: '撤销中', en: 'Undoing' },
  UNDONE: { zh: '已撤销导入', en: 'Undone' },
  DISCARDED: { zh: '已取消', en: 'Cancelled' },
})
export type ImportState = (typeof importStates)[number]

/** The states in which a background job works on the import. */
export const runningImportStates: readonly ImportState[] = ['CHECKING', 'IMPORTING', 'UNDOING']

/** Before the commit, what will happen to a row; afterwards, what happened. */
export const rowOutcomes = vocabulary({
  added: { zh: '新增', en: 'Added' },
  changed: { zh: '更新', en: 'Updated' },
  unchanged: { zh: '无变化', en: 'Unchanged' },
  failed: { zh: '失败', en: 'Failed' },
  skipped: { zh: '已跳过', en: 'Skipped' },
  pending: { zh: '未导入', en: 'Not imported' },
  undone: { zh: '已撤销', en: 'Undone' },
  kept: { zh: '未能撤销', en: 'Could not be undone' },
})
export type RowOutcome = (typeof rowOutcomes)[number]

/** `warned` selects the rows with a warning, whatever their outcome. */
const RowFilter = z.enum([...rowOutcomes, 'warned'])
export type RowFilter = z.output<typeof RowFilter>

const ImportSummary = z.object({
  id: Id,
  kind: z.enum(importKinds),
  variant: z.string().nullable(),
  organisationId: Id,
  organisationName: z.string(),
  fileName: z.string(),
  state: z.enum(importStates),
  /** Rises with each change of the mapping or of a row. */
  version: Version,
  uploadedAt: Moment,
  /** The day on which the rows are deleted; null once they are. */
  expiresOn: Day.nullable(),
  counts: z.record(RowFilter, z.int()),
  /** Rows that the running step has finished, and rows in all. */
  progress: z.object({ done: z.int(), total: z.int() }),
  /** Why the last step stopped before its end. */
  stopReason: Sentence.nullable(),
  /** What the user must know or do after the import, with its address in the console. */
  nextStep: z.object({ message: Sentence, href: z.string().nullable() }).nullable(),
  /** The user has closed the task about failed or remaining rows. */
  dismissed: z.boolean(),
})
export type ImportSummary = z.output<typeof ImportSummary>

const ImportSheet = z.object({
  name: z.string(),
  /** Whether its rows are imported. */
  used: z.boolean(),
  /** Why it is proposed to leave the sheet out, where its columns do not show that. */
  note: Sentence.nullable(),
  /** Rows below the header that are not empty. */
  rows: z.int(),
  /** The table was built from a text or from several sheets, so its header cannot be chosen. */
  generated: z.boolean().optional(),
  /** Row numbers of the header; 0 if the file has none. */
  header: z.object({ firstLine: z.int(), lastLine: z.int() }),
  /** By field key, the value for rows that have none, such as the branch that the sheet is named after. */
  defaults: z.record(z.string(), z.string()),
  asked: z
    .array(z.string())
    .optional()
    .describe('Keys of fields that the file does not give and its rows need, such as `year`. Send their values in `defaults`.'),
  /** `field` is null for a column that is not imported. `filled` counts its cells that are not empty. */
  columns: z.array(z.object({ heading: z.string(), field: z.string().nullable(), filled: z.int(), samples: z.array(z.string()) })),
})
export type ImportSheet = z.output<typeof ImportSheet>

const ImportDetail = ImportSummary.extend({
  fields: z.array(
    z.object({
      key: z.string(),
      heading: Sentence,
      required: z.boolean(),
      hint: Sentence.nullable(),
      options: z.array(z.string()),
      byPeriod: z.boolean().optional().describe('Several columns may be mapped to this field, one for each month or quarter.'),
      offersDefault: z.boolean().optional().describe('It is usual to give one value for the whole sheet, in `defaults`.'),
    }),
  ),
})
export type ImportDetail = z.output<typeof ImportDetail>

const ImportRow = z.object({
  id: z.int(),
  sheet: z.string(),
  /** Row number as the spreadsheet program shows it. */
  line: z.int(),
  outcome: z.enum(rowOutcomes),
  /** The values as they are stored, by field key. Identity and mobile numbers are masked after the commit. */
  display: z.record(z.string(), z.string()),
  /** The file's text with its corrections, by field key; empty after the commit. */
  cells: z.record(z.string(), z.string()),
  corrected: z.boolean(),
  problems: z.array(RowProblem),
})
export type ImportRow = z.output<typeof ImportRow>

const importers = [
  'ORG_DEPARTMENT',
  'COMMITTEE_ADMIN',
  'BRANCH_SECRETARY',
  'RECORDER',
  'AGENCY_HEAD',
  'CASE_OFFICER',
  'SYSTEM_ADMIN',
  'SECURITY_ADMIN',
  'PERSONNEL_OFFICER',
  'PERSONNEL_HEAD',
] as const satisfies Role[]

/** Only the uploader finds an import. Reading its rows and each step also need `getImportPermission` at its target. */
const access = { may: 'import:records', within: 'post', expect: Object.fromEntries(importers.map((role) => [role, ['own']])) } as const
const params = idParams('importId')
const headerLineHint = 'The row number of the header, if it was not found rightly; 0 for a sheet without one.'
const kindQuery = {
  kind: z.enum(importKinds),
  variant: line(60)
    .optional()
    .describe(
      'For `registers`, the code of the register. For `personnel`: positions, cadres or servants. For `items`, optionally amendment.',
    ),
}

export const getImportTemplate = operation({
  id: 'imports.getTemplate',
  method: 'GET',
  path: '/import-template',
  summary: { zh: '下载导入模板（.xlsx）', en: 'Download the template of an import (.xlsx)' },
  access,
  query: z.strictObject(kindQuery),
  returns: z.unknown(),
})

export const uploadImport = operation({
  id: 'imports.upload',
  method: 'PUT',
  path: '/organisations/:organisationId/imports/:importId',
  slow: true,
  summary: {
    zh: '上传表格（.xlsx、.xls 或 CSV），自动匹配列',
    en: 'Upload a spreadsheet (.xlsx, .xls or CSV) and get a proposed column mapping',
  },
  access: {
    may: 'import:records',
    within: 'organisationId',
    expect: Object.fromEntries(importers.map((role) => [role, ['own', 'child']])),
  },
  params: idParams('organisationId', 'importId'),
  query: z.strictObject({ ...kindQuery, name: line(200) }),
  bodyType: 'bytes',
  bodyLimit: maxImportBytes,
  returns: ImportDetail,
  fails: ['TOO_LARGE', 'QUOTA_FULL', 'ID_TAKEN', 'KIND_NOT_APPLICABLE', 'TOO_MANY_RECORDS'],
})

export const listImports = operation({
  id: 'imports.list',
  method: 'GET',
  path: '/imports',
  summary: { zh: '查询本人在当前岗位的导入记录', en: 'List my imports in the current post, newest first' },
  access,
  /** `q` searches the file name. */
  query: PageQuery.extend({ kind: z.enum(importKinds).optional(), q: text(100).optional() }),
  returns: page(ImportSummary),
})

export const getImport = operation({
  id: 'imports.get',
  method: 'GET',
  path: '/imports/:importId',
  summary: { zh: '查看一次导入的状态和进度', en: 'Get the state and progress of an import' },
  access,
  params,
  returns: ImportDetail,
})

export const getImportMapping = operation({
  id: 'imports.getMapping',
  method: 'GET',
  path: '/imports/:importId/mapping',
  summary: { zh: '查看文件的全部工作表、列及其匹配', en: 'Get every sheet and column of the file, with its mapping' },
  access,
  params,
  /** With `headerLine`, proposes the columns of that sheet again. Nothing is stored. */
  query: z.object({
    sheet: z.coerce.number().int().min(0).default(0).describe('The position of the sheet that `headerLine` is for, from 0.'),
    headerLine: z.coerce.number().int().min(0).max(maxHeaderLine).optional().describe(headerLineHint),
  }),
  /** Identity and mobile numbers are masked. `notices` names each sheet, column and row that the confirmed mapping leaves out. */
  returns: z.object({ sheets: z.array(ImportSheet), notices: z.array(Sentence) }),
  fails: ['WRONG_STATE'],
})

export const putImportMapping = operation({
  id: 'imports.putMapping',
  method: 'PUT',
  path: '/imports/:importId/mapping',
  summary: { zh: '确认列匹配，开始校验（不写入数据）', en: 'Confirm the column mapping and check all rows; nothing is stored yet' },
  access,
  params,
  body: z.strictObject({
    /** One for each sheet, in order. `fields` has a field key or null for each column. Without `defaults` the sheet keeps its own. */
    sheets: z
      .array(
        z.strictObject({
          used: z.boolean(),
          fields: z.array(line(80).nullable()).max(256),
          defaults: z.record(z.string().max(80), text(200)).optional(),
          headerLine: z.int().min(0).max(maxHeaderLine).optional().describe(headerLineHint),
        }),
      )
      .max(1000),
    /** Must be true when a sheet or a column with content is left out. */
    acknowledgeUnused: z.boolean(),
    ...optionalVersion,
  }),
  returns: ImportDetail,
  fails: ['WRONG_STATE', 'STALE_VERSION'],
})

export const listImportRows = operation({
  id: 'imports.listRows',
  method: 'GET',
  path: '/imports/:importId/rows',
  summary: { zh: '逐行查看预览或导入结果', en: 'List the preview or the result, row by row' },
  access,
  params,
  query: z.strictObject({
    filter: RowFilter.optional(),
    /** Searches the displayed values and the problems. */
    q: text(100).optional(),
    offset: z.coerce.number().int().min(0).default(0),
    limit: PageQuery.shape.limit,
  }),
  returns: z.object({ items: z.array(ImportRow), total: z.int() }),
  fails: ['WRONG_STATE'],
})

export const putImportRow = operation({
  id: 'imports.putRow',
  method: 'PUT',
  path: '/imports/:importId/rows/:rowId',
  summary: { zh: '在预览中修改或跳过一行', en: 'Correct or skip a row of the preview' },
  access,
  params: z.strictObject({ importId: Id, rowId: z.coerce.number().int().min(0).max(100_000_000) }),
  /** `cells` has the new text by field key; fields that it does not name stay as they are. */
  body: z.strictObject({
    cells: z.record(z.string().max(80), text(32_767)).default({}),
    skipped: z.boolean().default(false),
    confirmed: z.boolean().optional().describe('The user has compared the row with the file, which ends the doubts about its reading.'),
  }),
  returns: ImportDetail,
  fails: ['WRONG_STATE'],
})

export const commitImport = operation({
  id: 'imports.commit',
  method: 'PUT',
  path: '/imports/:importId/commit',
  summary: { zh: '确认导入，或继续已中止的导入', en: 'Store the rows that passed the check, or resume a stopped import' },
  access,
  params,
  /** The version whose preview the user saw. */
  body: z.strictObject({ version: Version }),
  returns: ImportDetail,
  fails: ['WRONG_STATE', 'STALE_VERSION', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

export const cancelImport = operation({
  id: 'imports.cancel',
  method: 'PUT',
  path: '/imports/:importId/cancellation',
  summary: {
    zh: '取消尚未确认的导入，或中止正在进行的导入',
    en: 'Discard an import before its commit, or stop it after the current batch',
  },
  access,
  params,
  returns: ImportDetail,
  fails: ['WRONG_STATE'],
})

export const undoImport = operation({
  id: 'imports.undo',
  method: 'PUT',
  path: '/imports/:importId/undo',
  summary: { zh: '撤销导入；已被使用或修改的记录保留', en: 'Undo an import; records that were used or changed since are kept' },
  access,
  params,
  returns: ImportDetail,
  fails: ['WRONG_STATE', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

export const dismissImport = operation({
  id: 'imports.dismiss',
  method: 'PUT',
  path: '/imports/:importId/dismissal',
  summary: { zh: '将失败行的待办标为已处理', en: 'Close the task about failed or remaining rows' },
  access,
  params,
  returns: ImportDetail,
  fails: ['WRONG_STATE'],
})

export const getFailedImportRows = operation({
  id: 'imports.getFailedRows',
  method: 'GET',
  path: '/imports/:importId/failed-rows',
  summary: {
    zh: '下载失败行（.xlsx），修改后可重新上传',
    en: 'Download the failed rows as a workbook that can be corrected and uploaded again',
  },
  access,
  params,
  returns: z.unknown(),
  fails: ['WRONG_STATE'],
})

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {
  'imports.file.uploaded': { zh: '上传导入文件', en: 'Upload a file to import' },
  'imports.mapping.confirmed': { zh: '确认导入的列匹配', en: 'Confirm the column mapping of an import' },
  'imports.getMapping': { zh: '查看导入文件的列和示例', en: 'Read the columns and samples of an import' },
  'imports.listRows': { zh: '查看导入数据', en: 'Read the rows of an import' },
  'imports.getFailedRows': { zh: '下载导入失败行', en: 'Download the failed rows of an import' },
  'imports.row.corrected': { zh: '修改或跳过导入行', en: 'Correct or skip a row of an import' },
  'imports.import.committed': { zh: '确认导入', en: 'Confirm an import' },
  'imports.import.cancelled': { zh: '取消或中止导入', en: 'Cancel an import' },
  'imports.undo.requested': { zh: '撤销导入', en: 'Undo an import' },
}

export const apiTag = { name: 'imports', description: '数据导入 / Imports' }
