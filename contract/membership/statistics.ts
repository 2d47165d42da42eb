/**
 * Party statistics (党内统计): figures for an organisation and its subordinates as of 31 December, the change from the previous year, and
 * the names behind each figure.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Id, idParams, Moment, page, PageQuery, Sentence } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'

const Year = z.coerce.number().int().min(1990, '年份应在 1990 到 2199 之间 / between 1990 and 2199').max(2199)
const yearParams = idParams('organisationId').extend({ year: Year })
const path = '/organisations/:organisationId/statistics/:year'

const below = ['own', 'child'] as const
const committees = { ORG_DEPARTMENT: below, COMMITTEE_ADMIN: below }
const readAccess = {
  may: 'read:overview',
  within: 'organisationId',
  afterEnd: true,
  expect: { ...committees, BRANCH_SECRETARY: below, RECORDER: below },
} as const

/** Pass `cell` to `listCounted` to get the names. Prefix it with `before.` for the previous year. */
const Figure = z.object({ cell: z.string(), words: Sentence, count: z.int() })

const Figures = z.object({
  /** Members at the end of the year before, and of this one. */
  beginning: z.int(),
  end: z.int(),
  /** The part of `changes` that is an opening balance (登记入册) and no growth. 0 in a year that was locked by release 0.4.0 or earlier. */
  opening: z.int().optional(),
  /** From the ledger of membership changes; departures are negative. */
  changes: z.array(Figure),
  /** Arrivals and departures without a ledger row. beginning + changes + unexplained = end. */
  unexplained: z.array(Figure),
  sentence: Sentence,
  /** `growth` is `count` less `before` and less the row's part of the opening balance; null if that part is not known. */
  tables: z.array(z.object({ words: Sentence, rows: z.array(Figure.extend({ before: z.int(), growth: z.int().nullable().optional() })) })),
  /** SHA-256 of all figures. */
  fingerprint: z.string(),
})

export const Statistics = z.object({
  year: z.int(),
  /** The organisation's name at that time. */
  name: z.string(),
  /** `RUNNING`: the year is not over. `OPEN`: it is over, but late entries still count towards it, unless it `isFrozen`. */
  state: z.enum(['RUNNING', 'OPEN', 'LOCKING', 'LOCKED']),
  lockBy: Day,
  locked: z.object({ at: Moment, byName: z.string() }).nullable(),
  /** Locking this open year also fixes the figures of the year before, which is still open. Warn before `lockStatistics`. */
  freezesYearBefore: z.boolean().optional(),
  /** The year is not locked, but the lock of the next year has fixed its figures. It can still be locked. */
  isFrozen: z.boolean().optional(),
  /** Progress of a count by county, which must be requested. Set only if there are too many members to count at once. */
  counting: z.object({ done: z.int(), total: z.int(), at: Moment.nullable() }).nullable(),
  /** Null until the count is complete. */
  figures: Figures.nullable(),
})

export const getStatistics = operation({
  id: 'statistics.getStatistics',
  method: 'GET',
  path,
  summary: { zh: '查询年度党内统计', en: "Get a year's statistics" },
  access: readAccess,
  params: yearParams,
  returns: Statistics,
  fails: ['DATES_DISAGREE', 'BUSY'],
})

export const countStatistics = operation({
  id: 'statistics.countStatistics',
  method: 'PUT',
  path: `${path}/count`,
  summary: { zh: '逐县汇总大型党组织的统计数据', en: 'Count a large organisation, county by county' },
  access: readAccess,
  params: yearParams,
  body: z.strictObject({}),
  returns: Statistics,
  fails: ['DATES_DISAGREE'],
})

/** The year before is the opening balance, so its figures are fixed too: see `freezesYearBefore`. */
export const lockStatistics = operation({
  id: 'statistics.lockStatistics',
  method: 'PUT',
  path: `${path}/lock`,
  slow: true,
  summary: {
    zh: '锁定本级及下级年度党内统计（不可撤销）',
    en: "Lock a year's statistics for an organisation and its subordinates (irreversible)",
  },
  access: { may: 'change:organisation', within: 'organisationId', afterEnd: true, expect: committees },
  params: yearParams,
  body: z.strictObject({}),
  returns: Statistics,
  fails: ['DATES_DISAGREE'],
})

export const tableCheckStates = vocabulary({
  PASSED: { zh: '通过', en: 'Passed' },
  FAILED: { zh: '不一致', en: 'Differs' },
  UNKNOWN: { zh: '无法校核', en: 'Cannot be checked' },
})

const TableCheck = z.object({
  key: z.string(),
  words: Sentence,
  /** `UNKNOWN`: no row differs, but some lack the figures. */
  state: z.enum(tableCheckStates),
  /** The rows in which the two sides differ. `unitId` is null for the total. */
  differences: z.array(z.object({ unitId: Id.nullable(), name: z.string(), expected: z.int(), actual: z.int() })),
  /** The cell that lists the members behind a difference, if there is one. */
  cell: z.string().nullable(),
  advice: Sentence,
})

/** One figure for each column. Null where the year was locked by a release that did not store what the column counts. */
const Counts = z.array(z.int().nullable())

export const UnitTables = z.object({
  statistics: Statistics,
  /** As `statistics.counting`. A count by release 0.4.0 or earlier has no tables until it is requested again. */
  counting: Statistics.shape.counting,
  /** Null until the count is complete. */
  tables: z
    .array(
      z.object({
        key: z.string(),
        words: Sentence,
        note: Sentence,
        /** Pass `cell`, and a row's `unitId`, to `listCounted` to get the names. */
        columns: z.array(z.object({ cell: z.string(), words: Sentence })),
        total: Counts,
        /** The units directly below the organisation at the end of either year. Its own members have a row with its own id. */
        rows: z.array(z.object({ unitId: Id, name: z.string(), counts: Counts })),
      }),
    )
    .nullable(),
  checks: z.array(TableCheck),
})

export const getUnitTables = operation({
  id: 'statistics.getUnitTables',
  method: 'GET',
  path: `${path}/tables`,
  summary: { zh: '查询党内统计分单位报表和校核结果', en: "Get a year's tables by subordinate unit, with the checks between them" },
  access: readAccess,
  params: yearParams,
  returns: UnitTables,
  fails: ['DATES_DISAGREE', 'BUSY'],
})

/** Returns a workbook with a cover, a sheet for each table, and the checks. */
export const getUnitTablesWorkbook = operation({
  id: 'statistics.getUnitTablesWorkbook',
  method: 'GET',
  path: `${path}/tables/workbook`,
  summary: { zh: '下载党内统计分单位报表（Excel）', en: "Download a year's tables by subordinate unit (Excel)" },
  access: readAccess,
  params: yearParams,
  returns: z.unknown(),
  fails: ['DATES_DISAGREE', 'WRONG_STATE', 'BUSY'],
})

/** `unitId` limits a cell of `getUnitTables` to one row of its table. */
export const listCounted = operation({
  id: 'statistics.listCounted',
  method: 'GET',
  path: `${path}/names`,
  summary: { zh: '查询统计数字对应的名单', en: 'List the names behind a figure' },
  access: { ...readAccess, may: 'read:member', expect: { ...readAccess.expect, PERSONNEL_OFFICER: below, PERSONNEL_HEAD: below } },
  params: yearParams,
  query: PageQuery.extend({ cell: z.string().max(60).default('members'), unitId: Id.optional() }),
  returns: page(
    z.object({
      /** Null where organisations are counted. */
      memberId: Id.nullable(),
      name: z.string(),
      organisationId: Id,
      organisationName: z.string(),
      /** The date, if the row is a change. */
      on: Day.nullable(),
      /** The row's contribution to the figure: 1 or -1. */
      gain: z.int(),
    }),
  ),
  fails: ['DATES_DISAGREE', 'WRONG_STATE', 'TOO_MANY_ATTEMPTS'],
})

/** Returns a PDF or a workbook. The PDF of a locked year is always byte-identical. */
export const getStatisticsPaper = operation({
  id: 'statistics.getStatisticsPaper',
  method: 'GET',
  path: `${path}/paper`,
  summary: { zh: '下载党内统计年报（PDF 或 Excel）', en: "Download a year's statistics (PDF or Excel)" },
  access: readAccess,
  params: yearParams,
  query: z.strictObject({ form: z.enum(['PDF', 'EXCEL']).default('PDF') }),
  returns: z.unknown(),
  fails: ['DATES_DISAGREE', 'WRONG_STATE', 'BUSY'],
})

export const apiTag = { name: 'statistics', description: '党内统计和名册核对 / Annual statistics and comparison with the national roster' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'statistics.year.locked': { zh: '锁定党内统计', en: 'Lock annual statistics' },
  'statistics.listCounted': { zh: '查看党内统计名单', en: 'View statistics member list' },
  'statistics.getRosterBook': { zh: '导出党员名册', en: 'Export the roster' },
  'statistics.getFullRosterBook': { zh: '导出党员名册（含完整号码）', en: 'Export the roster with full numbers' },
  'statistics.national.uploaded': { zh: '上传全国系统名册', en: 'Upload the national roster' },
  'statistics.national.dropped': { zh: '删除上传的全国系统名册', en: 'Delete the uploaded national roster' },
  'statistics.listDifferences': { zh: '查看与全国系统名册的差异', en: 'View national roster differences' },
}
