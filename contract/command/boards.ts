/** The boards of the big screen (大屏看板). All have one shape: figures, regions for the map, and charts. */
import { z } from 'zod'
import { dashboardPeriods } from '../data/periods.ts'
import { Answer, displays, Figure, MetricInfo } from '../data/question.ts'
import { operation } from '../operation.ts'
import { AreaCode, Id, Moment, Sentence } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { Alarm } from './alarms.ts'
import { BoardCentre } from './boardCentres.ts'
import { assignmentStates, incidentCategories } from './incidentTerms.ts'
import { commandAccess, NamedArea } from './jurisdictions.ts'

/** In the order of rotation. `analyses` has the charts that the unit has pinned in the big-data centre. */
export const boardKeys = vocabulary({
  overview: { zh: '总览', en: 'Overview' },
  party: { zh: '基层党建', en: 'Party work' },
  command: { zh: '调度指挥', en: 'Command' },
  governance: { zh: '基层治理', en: 'Governance' },
  services: { zh: '便民服务', en: 'Services' },
  education: { zh: '教育培训', en: 'Education' },
  assessment: { zh: '年终考核', en: 'Assessment' },
  analyses: { zh: '专题分析', en: 'Analyses' },
})
export type BoardKey = (typeof boardKeys)[number]

/** The period has no record of this subject. Pages say so instead of showing 0. */
const isEmpty = z.literal(true).optional()

export const BoardFigure = Figure.pick({ value: true, isHidden: true, isRounded: true }).extend({
  metric: MetricInfo,
  /** Such as 本月 or 累计. */
  period: Sentence,
  /** The period has ended, so pages show no time beside it. */
  isPeriodOver: z.literal(true).optional(),
  isEmpty,
  /** All earlier changes are included. Null while the figure is being prepared. */
  asOf: Moment.nullable(),
  /** The figure of each of the board's regions. Empty if it cannot be split. */
  byRegion: z.array(Figure.extend({ isEmpty })),
  /** The page with the counted records. Null if the caller may not read them. */
  href: z.string().nullable(),
  /** Why there is no `href`, if the caller may read a part of the records. */
  recordsNote: Sentence.optional(),
})
export type BoardFigure = z.output<typeof BoardFigure>

/** `answer` is null while the chart is being prepared, or if it has no data source in this place. */
export const BoardChart = z.object({ title: Sentence, display: z.enum(displays), answer: Answer.nullable(), isPending: z.boolean() })
export type BoardChart = z.output<typeof BoardChart>

export const BoardForces = z.object({
  /** The duty office of the shown area, then those of the areas below. A wall gets no names. */
  onDuty: z.array(z.object({ areaName: z.string(), hasShift: z.boolean(), officer: z.string().nullable(), leader: z.string().nullable() })),
  /** The units at work, without drills: those of the most severe incidents first, at most 60. */
  dispatched: z.array(
    z.object({
      incidentId: Id,
      areaName: z.string(),
      category: z.enum(incidentCategories),
      unitName: z.string(),
      state: z.enum(assignmentStates),
    }),
  ),
})
export type BoardForces = z.output<typeof BoardForces>

export const Board = z.object({
  key: z.enum(boardKeys),
  title: Sentence,
  /** The requested period. Absent if none was requested, or if the board has its own, as an assessment has. */
  period: z.enum(dashboardPeriods).optional(),
  /** The boards that the viewer has. */
  boards: z.array(z.object({ key: z.enum(boardKeys), title: Sentence })),
  /** The shown area, or the viewer's unit if it oversees no area. */
  placeName: z.string(),
  /** From the jurisdiction down to the shown area. Empty without a jurisdiction. */
  trail: z.array(NamedArea),
  /** The shown place's party organisation (for a party viewer) and duty office. */
  organisationId: Id.nullable(),
  dutyOfficeId: Id.nullable(),
  /** The areas below, in the order of their codes. Where there are none, the party organisations below, with `areaCode` null. */
  regions: z.array(
    z.object({ name: z.string(), areaCode: AreaCode.nullable(), organisationId: Id.nullable(), dutyOfficeId: Id.nullable() }),
  ),
  /** The first one shades the map. */
  figures: z.array(BoardFigure),
  charts: z.array(BoardChart),
  /** Absent on the boards whose centre is the map. */
  centre: BoardCentre.optional(),
  /** Only on the command board. */
  forces: BoardForces.optional(),
  asOf: Moment,
})
export type Board = z.output<typeof Board>

/** `area` must lie in the jurisdiction, which is also its default. */
const AreaQuery = z.strictObject({ area: AreaCode.optional() })

export const getBoard = operation({
  id: 'boards.getBoard',
  method: 'GET',
  path: '/command/board',
  summary: { zh: '查询大屏看板', en: 'Get a board of the big screen' },
  access: commandAccess,
  /** By default the viewer's first board. Without `period`, each figure counts either this month or this year. */
  query: AreaQuery.extend({ board: z.enum(boardKeys).optional(), period: z.enum(dashboardPeriods).optional() }),
  returns: Board,
  fails: ['NOT_FOUND', 'KIND_NOT_APPLICABLE'],
})

export const BoardAlarms = z.object({
  /** Incidents of level IV and above or overdue, and active warnings. The most severe come first; at most 60. */
  items: z.array(Alarm),
  total: z.int(),
  /** The emergency mode in force. Its reason is typed text, so a board leaves it out. */
  emergency: z.object({ areaName: z.string(), expiresAt: Moment }).nullable(),
})
export type BoardAlarms = z.output<typeof BoardAlarms>

export const listBoardAlarms = operation({
  id: 'boards.listAlarms',
  method: 'GET',
  path: '/command/board-alarms',
  summary: { zh: '查询大屏告警', en: 'List the alarms of the big screen' },
  access: commandAccess,
  query: AreaQuery,
  returns: BoardAlarms,
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'boards', description: '大屏看板 / Boards of the big screen' }
