/** The overview: rollups per organisation and month, maintained by a projection, and the live activity feed. */
import { z } from 'zod'
import { caseMeasureNames, type MeasureName, measureNames, reportMeasureNames } from './measures.ts'
import { Rates } from './rates.ts'
import { dashboardPeriods } from '../data/periods.ts'
import { MonthRange } from '../data/question.ts'
import { operation } from '../operation.ts'
import { organisationKinds } from '../directory/organisations.ts'
import { Day, Id, idParams, Moment, Month, Sentence } from '../schemas.ts'

/**
 * Figures of an organisation and its subordinates by measure: current totals, the requested period and today. Outside the caller's own
 * branch, a floating-member count below 5 is suppressed (null).
 */
export const Measures = z.object({
  ...(Object.fromEntries(measureNames.map((name) => [name, z.int()])) as Record<MeasureName, z.ZodInt>),
  floating: z.int().nullable(),
})

export const OverviewChild = z.object({
  organisationId: Id,
  name: z.string(),
  shortName: z.string(),
  kind: z.enum(organisationKinds),
  areaCode: z.string(),
  children: z.int(),
  /** True if the organisation is dissolved. Its earlier activity still counts. */
  ended: z.boolean(),
  measures: Measures,
  rates: Rates,
})

export const Overview = z.object({
  organisationId: Id,
  name: z.string(),
  shortName: z.string(),
  kind: z.enum(organisationKinds),
  areaCode: z.string(),
  /** The last month of `period`. */
  month: Month,
  period: MonthRange,
  /** The months behind `rates.completion`: those of `period` that have ended, from go-live on, and whose duties are still kept. Null if there are none. */
  completionPeriod: MonthRange.nullable(),
  trail: z.array(z.object({ id: Id, name: z.string() })),
  measures: Measures,
  rates: Rates,
  children: z.array(OverviewChild),
  /** The twelve months up to `month`, as `YYYY-MM`, oldest first. They may start before the earliest month that can be requested. */
  series: z.array(
    z.object({
      month: z.string(),
      gatherings: z.int(),
      expected: z.int(),
      present: z.int(),
      dutiesMet: z.int(),
      dutiesMissed: z.int(),
      rates: Rates,
    }),
  ),
  /** The same figures of the month before, up to the same day. Null unless the period is this month, or without an equal, recorded period. */
  sameDay: z
    .object({ day: Day, gatherings: z.int(), expected: z.int(), present: z.int(), dutiesMet: z.int(), duties: z.int(), rates: Rates })
    .nullable(),
  asOf: z.object({ at: Moment, lagMilliseconds: z.int(), source: z.string() }),
})

const PeriodQuery = z.strictObject({ period: z.enum(dashboardPeriods).optional() })

const viewers = {
  ORG_DEPARTMENT: ['own', 'child'],
  COMMITTEE_ADMIN: ['own', 'child'],
  BRANCH_SECRETARY: ['own', 'child'],
  RECORDER: ['own', 'child'],
} as const

export const getOverview = operation({
  id: 'overview.getOverview',
  method: 'GET',
  path: '/organisations/:organisationId/overview',
  summary: { zh: '查询本级和下一级的总览', en: 'Get the overview of an organisation and its direct subordinates' },
  access: { may: 'read:overview', within: 'organisationId', expect: viewers },
  params: idParams('organisationId'),
  /** `period` takes precedence over `month`. The default is this month. */
  query: PeriodQuery.extend({ month: Month.optional() }),
  returns: Overview,
  fails: ['NOT_FOUND'],
})

const CaseFigures = z.record(z.enum(caseMeasureNames), z.int())
/** Null marks a suppressed figure: a small count for a township or village, or a count from which a small one could be derived. */
const ReportFigures = z.record(z.enum(reportMeasureNames), z.int().nullable())

const LabelledFigures = z.object({ code: z.string(), words: Sentence, figures: CaseFigures })
/** One row of figures, with the procedures that it sums. Its code is the `system` parameter of `listCases`. */
export const SystemFigures = LabelledFigures.extend({ kinds: z.array(LabelledFigures) })

/** In the figures of an area, this system counts incidents (`listIncidents`). In `own` and `countCases` it counts the duty office's cases. */
export const incidentSystem = 'command'

export const countCases = operation({
  id: 'overview.countCases',
  method: 'GET',
  path: '/organisations/:organisationId/cases-counted',
  summary: { zh: '统计本单位及下级的办件数、随手拍数', en: 'Count the cases and reports of an office and its subordinates' },
  access: {
    may: 'take:case',
    within: 'organisationId',
    expect: {
      ...viewers,
      PERSONNEL_OFFICER: ['own', 'child'],
      PERSONNEL_HEAD: ['own', 'child'],
      CASE_OFFICER: ['own'],
      AGENCY_HEAD: ['own'],
    },
  },
  params: idParams('organisationId'),
  /** The default is this month. */
  query: PeriodQuery,
  returns: z.object({
    /**
     * The systems that have a count or that name this office. Counts cover cases received here and below; for a department, the cases it
     * worked on.
     */
    systems: z.array(SystemFigures),
    /** Null if the office does not handle reports. `opens` is true if the caller may list the counted reports. */
    reports: z
      .object({
        figures: ReportFigures,
        opens: z.boolean(),
        /** False if only the reports that concern this office are counted. */
        isAreaWide: z.boolean(),
      })
      .nullable(),
  }),
})

/**
 * If the organisation or office leads an area, the figures cover the area: party organisations, government offices and residents' reports.
 * Otherwise they cover its own subtree, and `area` and `reports` are null.
 */
const AreaFigures = z.object({
  organisationId: Id,
  shortName: z.string(),
  area: z.object({ code: z.string(), name: z.string() }).nullable(),
  reports: ReportFigures.nullable(),
})

/** Figures by system code. Systems without a count are omitted. */
const FiguresBySystem = z.record(z.string(), CaseFigures)

export const Governance = AreaFigures.extend({
  /** The last month of `period`. */
  month: Month,
  period: MonthRange,
  trail: Overview.shape.trail,
  systems: z.array(SystemFigures),
  /** The part within the caller's own subtree, which `listCases` can list. */
  own: FiguresBySystem,
  /** True if the caller may list the counted reports. */
  opensReports: z.boolean(),
  /** Sorted by area, never ranked by figures. */
  below: z.array(AreaFigures.extend({ systems: FiguresBySystem })),
  /** Areas of the next level that have no row in `below`, because no subordinate party organisation leads them. */
  otherAreas: z.array(z.object({ area: AreaFigures.shape.area.unwrap(), reports: ReportFigures.nullable(), systems: FiguresBySystem })),
  asOf: Overview.shape.asOf,
})

export const getGovernance = operation({
  id: 'overview.getGovernance',
  method: 'GET',
  path: '/organisations/:organisationId/governance',
  summary: { zh: '查询本级和下一级的治理和服务数据', en: 'Get case and report figures for this level and the next' },
  access: { may: 'read:governance', within: 'organisationId', expect: { ...viewers, AGENCY_HEAD: ['own', 'child'] } },
  params: idParams('organisationId'),
  /** The default is this month. Open and overdue counts are always today's. */
  query: PeriodQuery,
  returns: Governance,
})

export const getGovernanceTrend = operation({
  id: 'overview.getGovernanceTrend',
  method: 'GET',
  path: '/organisations/:organisationId/governance-trend',
  summary: { zh: '查询近 12 个月的治理和服务数据', en: 'Get case and report figures for the last twelve months' },
  access: { may: 'read:governance', within: 'organisationId', expect: { ...viewers, AGENCY_HEAD: ['own', 'child'] } },
  params: idParams('organisationId'),
  /** The twelve months end with this period; by default with this month. */
  query: PeriodQuery,
  returns: z.object({
    /** Oldest first, with the same scope as `getGovernance`. */
    series: z.array(
      z.object({
        month: Month,
        /** By system code. Systems without a count are omitted. */
        systems: z.record(z.string(), z.object({ opened: z.int(), closed: z.int() })),
        /** Reports received. Null if suppressed, or if the office neither leads an area nor is its report centre. */
        reports: z.int().nullable(),
      }),
    ),
  }),
})

export const Happening = z.object({
  id: Id,
  at: Moment,
  type: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  trail: z.string(),
  gatheringId: Id.nullable(),
  /** What happened, one sentence. */
  text: Sentence,
})

export const listHappenings = operation({
  id: 'overview.listHappenings',
  method: 'GET',
  path: '/organisations/:organisationId/happenings',
  summary: { zh: '查询最新动态', en: 'List recent activity' },
  access: { may: 'read:overview', within: 'organisationId', expect: viewers },
  params: idParams('organisationId'),
  query: z.strictObject({ limit: z.coerce.number().int().min(1).max(100).default(30) }),
  returns: z.object({ items: z.array(Happening) }),
})

/**
 * Each server-sent event is named `happening` and carries one item. It is sent after the rollups are updated, so a refetch sees the new
 * figures.
 */
export const followHappenings = operation({
  id: 'overview.followHappenings',
  method: 'GET',
  path: '/organisations/:organisationId/happenings/stream',
  summary: { zh: '订阅实时动态（支持 Last-Event-ID 续传）', en: 'Stream live activity, resumable with Last-Event-ID' },
  access: { may: 'read:overview', within: 'organisationId', expect: viewers },
  params: idParams('organisationId'),
  stream: true,
  returns: Happening,
})

export const apiTag = { name: 'overview', description: '总览 / Overview' }
