/**
 * Residents' reports (随手拍) for staff: lists, statistics and the county's routing rules (“book”). Steps use the ordinary case operations
 * (../core/cases.ts).
 */
import { z } from 'zod'
import { acting, Case } from '../core/cases.ts'
import { operation } from '../operation.ts'
import { ReportSpot, ReportStory, sources } from './reports.ts'
import { vocabulary } from '../vocabulary.ts'
import {
  AreaCode,
  Day,
  Done,
  Id,
  idParams,
  line,
  Moment,
  Month,
  optionalVersion,
  page,
  PageQuery,
  Sentence,
  text,
  Version,
} from '../schemas.ts'

/** Monthly counts of reports. Each is also a view of the report list. */
export const reportCounts = vocabulary({
  received: { zh: '接收总数', en: 'Received' },
  excluded: { zh: '不计入（重复、撤回、不予受理、转办）', en: 'Excluded (duplicate, withdrawn, rejected, referred)' },
  running: { zh: '办理中', en: 'In progress' },
  owed: { zh: '应响应', en: 'Response due' },
  responded: { zh: '按时响应', en: 'Responded on time' },
  judged: { zh: '反映人已反馈', en: 'Feedback received' },
  solved: { zh: '确认解决', en: 'Confirmed resolved' },
  silent: { zh: '办结未反馈', en: 'Closed without feedback' },
  rated: { zh: '已评价', en: 'Rated' },
  satisfied: { zh: '满意或基本满意', en: 'Satisfied or fairly satisfied' },
  reopened: { zh: '退回重办', en: 'Reopened' },
  handedOver: { zh: '转交办理', en: 'Reassigned' },
  repeated: { zh: '同地重复反映', en: 'Repeat reports' },
})

export const reportViews = vocabulary({
  waiting: { zh: '我的待办', en: 'My to-do' },
  today: { zh: '今日到期', en: 'Due today' },
  late: { zh: '已超时', en: 'Overdue' },
  open: { zh: '办理中', en: 'Open' },
  all: { zh: '全部', en: 'All' },
})

export const ReportRow = z.object({
  id: Id,
  number: z.string(),
  category: z.string(),
  ownership: z.string(),
  /** The start of the description, with personal numbers removed. */
  words: z.string(),
  address: z.string(),
  areaCode: z.string(),
  areaName: z.string(),
  spot: ReportSpot.nullable(),
  source: z.enum(sources),
  state: z.string(),
  stateWords: Sentence,
  isOpen: z.boolean(),
  unitName: z.string().nullable(),
  /** Until assignment: the unit that the routing rules suggest. */
  proposed: z.string().nullable(),
  madeAt: Moment,
  dueAt: Moment.nullable(),
  late: z.boolean(),
  reopened: z.boolean(),
  /** True if the report mentions an official, so a clerk must read it before assignment. */
  mentions: z.boolean(),
  entries: z.int(),
  others: z.int(),
  /** How often the same problem was fixed at this location before. */
  repeats: z.int(),
})

const reportParams = idParams('organisationId', 'caseId')

export const listReports = operation({
  id: 'reports.listReports',
  method: 'GET',
  path: '/organisations/:organisationId/reports',
  summary: { zh: '查询本单位的随手拍', en: "List an office's reports" },
  access: acting,
  params: idParams('organisationId'),
  query: PageQuery.extend({
    view: z.enum([...reportViews, ...reportCounts]).default('waiting'),
    month: Month.optional(),
    /** Extends `month` to a range of months that starts with this one. */
    fromMonth: Month.optional(),
    area: AreaCode.optional(),
    category: line(10).optional(),
    /** Searches the text or the report number. */
    q: line(60).optional(),
  }),

  returns: page(ReportRow),
})

export const getReport = operation({
  id: 'reports.getReport',
  method: 'GET',
  path: '/organisations/:organisationId/reports/:caseId',
  summary: { zh: '查询随手拍详情', en: 'Get a report' },
  access: acting,
  params: reportParams,
  returns: z.object({
    row: ReportRow,
    story: ReportStory,
    whole: Case,
    /** The conditions for opening (立案条件) and closing (结案条件) the case. */
    opens: z.string(),
    closes: z.string(),
    grid: z.string().nullable(),
    /** For the dispatch centre: possible duplicates and earlier reports at this location, and the published text and photos. */
    centre: z.object({ alike: z.array(ReportRow), summary: z.string(), photoIds: z.array(Id), publicVersion: Version }).nullable(),
  }),
  fails: ['NOT_FOUND'],
})

export const publishReport = operation({
  id: 'reports.publishReport',
  method: 'PUT',
  path: '/organisations/:organisationId/reports/:caseId/public',
  summary: { zh: '公开或撤下随手拍的文字和照片', en: "Publish or unpublish a report's text and photos" },
  access: acting,
  params: reportParams,
  body: z.strictObject({ summary: text(200), photoIds: z.array(Id).max(20), ...optionalVersion }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const unsealReporter = operation({
  id: 'reports.unsealReporter',
  method: 'POST',
  path: '/organisations/:organisationId/reports/:caseId/reporter',
  summary: { zh: '查看反映人信息（双人办理，反映人可见）', en: 'Reveal the reporter (two-person approval, visible to the reporter)' },
  access: { ...acting, purpose: true },
  params: reportParams,
  returns: z.object({ name: z.string(), phone: z.string() }),
  fails: ['NOT_FOUND', 'WRONG_STATE', 'PURPOSE_NEEDED', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

const Counts = z.object({
  /** Code of the area or the category; empty for all. */
  key: z.string(),
  name: Sentence,
  counts: z.record(z.enum(reportCounts), z.int()),
  /** Median minutes from the report to a unit's first response. */
  minutes: z.number().nullable(),
})

export const countReports = operation({
  id: 'reports.countReports',
  method: 'GET',
  path: '/organisations/:organisationId/report-numbers',
  summary: { zh: '统计随手拍的响应、解决和满意情况', en: 'Get response, resolution and satisfaction figures for reports' },
  access: acting,
  params: idParams('organisationId'),
  query: z.strictObject({ month: Month.optional() }),
  /**
   * Sorted by code, never ranked by figures. `opens` is true if the caller may list the counted reports. The figures of a prefecture or
   * province can be up to a minute old.
   */
  returns: z.object({
    all: Counts,
    areas: z.array(Counts),
    categories: z.array(Counts),
    /** Within a county: problems that recurred at one location, by village and category. `most` is the total at the worst location. */
    repeats: z.array(z.object({ areaCode: z.string(), areaName: z.string(), category: z.string(), count: z.int(), most: z.int() })),
    opens: z.boolean(),
  }),
})

const RoutingRules = z.strictObject({
  routes: z.array(z.strictObject({ area: AreaCode.or(z.literal('')), category: text(10), ownership: text(20), unit: line(20) })).max(500),
  terms: z
    .array(
      z.strictObject({
        code: line(10),
        time: z.int().min(1).max(240),
        timeIn: z.enum(['hours', 'workingHours', 'workingDays']),
        opens: line(200),
        closes: line(200),
        ended: z.boolean(),
      }),
    )
    .max(200),
  barred: z.array(line(10)).max(200),
})

export const getBook = operation({
  id: 'reports.getBook',
  method: 'GET',
  path: '/organisations/:organisationId/report-book',
  summary: { zh: '查询本县的派单规则、时限和负面清单', en: "Get a county's routing rules, time limits and negative list" },
  access: acting,
  params: idParams('organisationId'),
  /** Newest first. Version 0 is the catalogue's default. */
  returns: z.object({
    versions: z.array(z.object({ version: Version, on: Day.nullable(), byName: z.string(), book: RoutingRules })),
    mayPublish: z.boolean(),
  }),
})

export const putBook = operation({
  id: 'reports.putBook',
  method: 'PUT',
  path: '/organisations/:organisationId/report-book',
  summary: { zh: '按历史随手拍试算或发布派单规则', en: 'Test routing rules on past reports, or publish them' },
  access: acting,
  params: idParams('organisationId'),
  body: z.strictObject({ book: RoutingRules, version: Version, trial: z.boolean() }),
  /** Replays the latest fixed reports: how many the old and the new rules route to the unit that fixed them, and where the rules differ. */
  returns: z.object({
    tried: z.int(),
    rightBefore: z.int(),
    rightAfter: z.int(),
    differing: z.array(z.object({ category: z.string(), before: z.string(), after: z.string(), fixedBy: z.string(), count: z.int() })),
  }),
  fails: ['STALE_VERSION'],
})
