/** The overview: rollups per organisation × month kept by a projection, and the live stream of what just happened. */
import { z } from 'zod'
import { caseMeasureNames, type MeasureName, measureNames, reportMeasureNames } from './measures.ts'
import { operation } from '../operation.ts'
import { organisationKinds } from '../directory/organisations.ts'
import { Day, Id, idParams, Moment, Month, Sentence } from '../schemas.ts'

/**
 * Numbers of one organisation and everything below it, by measure: as things stand now, of the month asked for, and of today.
 * Members working away are suppressed (null) below 5, outside the own branch.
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
  /** It has been dissolved; what it did before counts on. */
  ended: z.boolean(),
  measures: Measures,
})

export const Overview = z.object({
  organisationId: Id,
  name: z.string(),
  shortName: z.string(),
  kind: z.enum(organisationKinds),
  areaCode: z.string(),
  month: Month,
  trail: z.array(z.object({ id: Id, name: z.string() })),
  measures: Measures,
  children: z.array(OverviewChild),
  /** The twelve months up to this one, `YYYY-MM`, oldest first; they may begin before what can be asked for. */
  series: z.array(z.object({ month: z.string(), gatherings: z.int(), present: z.int(), dutiesMet: z.int(), dutiesMissed: z.int() })),
  /** The same figures of the month before, up to the same day of the month; null for a month that is over. */
  sameDay: z.object({ day: Day, gatherings: z.int(), expected: z.int(), present: z.int(), dutiesMet: z.int(), duties: z.int() }).nullable(),
  asOf: z.object({ at: Moment, lagMilliseconds: z.int(), source: z.string() }),
})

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
  summary: { zh: '总览：本级和下一级', en: 'Overview of an organisation and its children' },
  access: { may: 'read:overview', within: 'organisationId', expect: viewers },
  params: idParams('organisationId'),
  query: z.strictObject({ month: Month.optional() }),
  returns: Overview,
  fails: ['NOT_FOUND'],
})

const CaseFigures = z.record(z.enum(caseMeasureNames), z.int())
/** Null: a small number of a township or village, or one from which a small number would follow. */
const ReportFigures = z.record(z.enum(reportMeasureNames), z.int().nullable())

const Named = z.object({ code: z.string(), words: Sentence, figures: CaseFigures })
/** A line of figures, and the procedures that it adds up. Its code is the `system` of `listCases`. */
export const SystemFigures = Named.extend({ kinds: z.array(Named) })

export const countCases = operation({
  id: 'overview.countCases',
  method: 'GET',
  path: '/organisations/:organisationId/cases-counted',
  summary: { zh: '本单位和下级的办件数、随手拍数', en: 'How many cases and reports an office and those below it have' },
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
  returns: z.object({
    /** Those in which anything is counted, or which name it. Counted is what was received here and below; at a department, what it had a hand in. */
    systems: z.array(SystemFigures),
    /** Null where it has nothing to do with them. `opens`: the reader may list what was counted. */
    reports: z.object({ figures: ReportFigures, opens: z.boolean() }).nullable(),
  }),
})

/**
 * Where the organisation or office leads an area, the figures are those of the area: party organisations and government offices together, and residents'
 * reports. Elsewhere they are those of its own tree, and `area` and `reports` are null.
 */
const OfPlace = z.object({
  organisationId: Id,
  shortName: z.string(),
  area: z.object({ code: z.string(), name: z.string() }).nullable(),
  reports: ReportFigures.nullable(),
})

/** By the code of the system; those in which nothing is counted are left out. */
const BySystem = z.record(z.string(), CaseFigures)

export const Governance = OfPlace.extend({
  month: Month,
  trail: Overview.shape.trail,
  systems: z.array(SystemFigures),
  /** The part that lies in the reader's own tree: `listCases` opens it. */
  own: BySystem,
  /** The reader may list the reports that were counted. */
  opensReports: z.boolean(),
  /** In the order of their areas, never of their numbers. */
  below: z.array(OfPlace.extend({ systems: BySystem })),
  asOf: Overview.shape.asOf,
})

export const getGovernance = operation({
  id: 'overview.getGovernance',
  method: 'GET',
  path: '/organisations/:organisationId/governance',
  summary: { zh: '治理和服务：本级和下一级的办件数、随手拍数', en: 'Governance and services: cases and reports here and one level down' },
  access: { may: 'read:governance', within: 'organisationId', expect: { ...viewers, AGENCY_HEAD: ['own', 'child'] } },
  params: idParams('organisationId'),
  returns: Governance,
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
  summary: { zh: '刚刚发生的事', en: 'What just happened' },
  access: { may: 'read:overview', within: 'organisationId', expect: viewers },
  params: idParams('organisationId'),
  query: z.strictObject({ limit: z.coerce.number().int().min(1).max(100).default(30) }),
  returns: z.object({ items: z.array(Happening) }),
})

/** Each event is named `happening` and carries one; it comes after the rollups have moved, so who reads again sees the new numbers. */
export const followHappenings = operation({
  id: 'overview.followHappenings',
  method: 'GET',
  path: '/organisations/:organisationId/happenings/stream',
  summary: { zh: '刚刚发生的事，实时（断线后从 Last-Event-ID 续传）', en: 'What just happened, live; resumes at Last-Event-ID' },
  access: { may: 'read:overview', within: 'organisationId', expect: viewers },
  params: idParams('organisationId'),
  stream: true,
  returns: Happening,
})

export const apiTag = { name: 'overview', description: '总览 / Overview' }
