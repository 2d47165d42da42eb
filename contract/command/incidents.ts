/** Incidents (事件): one queue for all sources, with dispatch, field updates and a timeline. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { AreaCode, Id, idParams, line, Moment, Month, page, PageQuery, Sentence, text } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { Alarm, incidentLevels } from './alarms.ts'
import { CasualtyCounts, incidentFields, Spot } from './incidentFields.ts'
import {
  assignmentStates,
  type CommandStepKind,
  commandStepKinds,
  escalationSteps,
  fieldUpdateKinds,
  incidentCategories,
  incidentLimits,
  incidentSources,
  incidentStates,
  timelineKinds,
} from './incidentTerms.ts'
import { commandAccess, NamedArea } from './jurisdictions.ts'

export * from './incidentTerms.ts'
export * from './partnerAlerts.ts'

export const Incident = z.object({
  id: Id,
  number: z.string(),
  title: z.string(),
  source: z.enum(incidentSources),
  category: z.enum(incidentCategories),
  level: z.enum(incidentLevels),
  state: z.enum(incidentStates),
  isDrill: z.boolean(),
  areaCode: AreaCode,
  areaName: z.string(),
  /** The area whose command centre commands, and alone may close. */
  commandAreaCode: AreaCode,
  commandAreaName: z.string(),
  leadUnitName: z.string().nullable(),
  /** How many further copies of the alert arrived. */
  repeats: z.int(),
  /** When it happened, if known. */
  occurredAt: Moment.nullable(),
  casualties: CasualtyCounts,
  /** The newest report after the first: from a unit, a duty office or a partner. */
  latestUpdate: z.object({ at: Moment, summary: Sentence, text: z.string() }).nullable(),
  receivedAt: Moment,
  /** The next deadline. */
  dueAt: Moment.nullable(),
  closedAt: Moment.nullable(),
})
export type Incident = z.output<typeof Incident>

export const UnitAssignment = z.object({
  id: Id,
  unitId: Id,
  unitName: z.string(),
  isLead: z.boolean(),
  task: z.string(),
  state: z.enum(assignmentStates),
  sentAt: Moment,
  /** The deadline for its next step. */
  dueAt: Moment.nullable(),
  /** Who was paged last. */
  escalation: z.enum(escalationSteps),
  /** What the caller may report: for their own unit, or as the command centre on its behalf. */
  updates: z.array(z.enum(fieldUpdateKinds)),
  isOwn: z.boolean(),
})
export type UnitAssignment = z.output<typeof UnitAssignment>

export const TimelineEntry = z.object({
  id: Id,
  kind: z.enum(timelineKinds),
  /** When it happened. An update made offline is recorded later. */
  at: Moment,
  recordedAt: Moment,
  /** The unit and the person; empty for the platform. */
  actor: z.string(),
  summary: Sentence,
  text: z.string(),
  fileIds: z.array(Id),
  /** What the entry changed, for the replay. */
  changes: z.object({
    state: z.enum(incidentStates).optional(),
    level: z.enum(incidentLevels).optional(),
    commandAreaName: z.string().optional(),
    casualties: CasualtyCounts.optional(),
    units: z.record(z.string(), z.enum(assignmentStates)).optional(),
  }),
})
export type TimelineEntry = z.output<typeof TimelineEntry>

export const IncidentDetail = Incident.extend({
  description: z.string(),
  address: z.string(),
  /** The caller's name and phone number. */
  contact: z.string(),
  spot: Spot.nullable(),
  /** The duty phone of the commanding office; empty if unknown. */
  commandPhone: z.string(),
  /** Set while the casualties of an open incident point to a higher level than it has. */
  suggestedLevel: z.enum(incidentLevels).nullable(),
  mergedInto: Id.nullable(),
  /** The resident's report that it came from. */
  reportId: Id.nullable(),
  /** Set if it runs as a case of the procedure `event`, whose page has its steps. */
  caseId: Id.nullable(),
  assignments: z.array(UnitAssignment),
  /** Oldest first. */
  timeline: z.array(TimelineEntry),
  /** Open incidents of the same category and place from the last day. */
  similar: z.array(Incident),
  /** What the caller may do now. */
  steps: z.array(z.enum(commandStepKinds)),
})
export type IncidentDetail = z.output<typeof IncidentDetail>

const path = '/command/incidents'
const incidentParams = idParams('incidentId')

export const incidentViews = vocabulary({
  OPEN: { zh: '在办', en: 'Open' },
  OVERDUE: { zh: '超时', en: 'Overdue' },
  TO_REVIEW: { zh: '待复盘', en: 'To review' },
  ENDED: { zh: '已结束', en: 'Ended' },
  ALL: { zh: '全部', en: 'All' },
})

/** The figures of the duty desk and the boards. They leave out drills and merged duplicates. */
export const incidentFigures = vocabulary({
  open: { zh: '在办事件', en: 'Open incidents' },
  overdue: { zh: '超时事件', en: 'Overdue incidents' },
  receivedThisMonth: { zh: '本月接报', en: 'Received this month' },
  closedThisMonth: { zh: '本月办结', en: 'Closed this month' },
  // A median is named after the incidents that it is taken from.
  minutesToAcknowledge: { zh: '本月接报且已签收', en: 'Received this month and acknowledged' },
  minutesToClose: { zh: '本月接报且已办结', en: 'Received this month and closed' },
})
export type IncidentFigure = (typeof incidentFigures)[number]

/** The names of the figures in a list that has its own period. */
export const incidentFigureNames = {
  ...incidentFigures.words,
  receivedThisMonth: { zh: '期内接报', en: 'Received in the period' },
  closedThisMonth: { zh: '期内办结', en: 'Closed in the period' },
  minutesToAcknowledge: { zh: '期内接报且已签收', en: 'Received in the period and acknowledged' },
  minutesToClose: { zh: '期内接报且已办结', en: 'Received in the period and closed' },
}

export const incidentDefinition = {
  zh: '与事件管理和“调度指挥”看板一致，不含演练和已合并的重复事件。',
  en: 'As in the incident list and on the command board, without drills and merged duplicates.',
}

/** The counts among the figures, by the name of the matching measure of cases. */
export const incidentCounts = { open: 'open', late: 'overdue', opened: 'receivedThisMonth', closed: 'closedThisMonth' } as const

/** The console's list of the incidents that a figure counts in an area. */
export const incidentFigurePath = (figure: IncidentFigure, areaCode: string): string =>
  `/incidents?view=ALL&figure=${figure}&areaCode=${areaCode}`

export const listIncidents = operation({
  id: 'incidents.listIncidents',
  method: 'GET',
  path,
  summary: { zh: '查询辖区内及本单位参与的事件', en: 'List the incidents in my jurisdiction and those of my unit' },
  access: commandAccess,
  query: PageQuery.extend({
    view: z.enum(incidentViews).default('OPEN'),
    /** Only the incidents that this figure counts. */
    figure: z.enum(incidentFigures).optional(),
    /** The month that `figure` counts instead of this one. `fromMonth` extends it to a range. */
    month: Month.optional(),
    fromMonth: Month.optional(),
    q: line(60).optional(),
    level: z.enum(incidentLevels).optional(),
    source: z.enum(incidentSources).optional(),
    areaCode: AreaCode.optional(),
    /** Only the incidents raised from this resident's report. */
    reportId: Id.optional(),
  }),
  /** Open incidents come most severe first; the others newest first. */
  returns: page(Incident),
})

export const getIncident = operation({
  id: 'incidents.getIncident',
  method: 'GET',
  path: `${path}/:incidentId`,
  summary: { zh: '查询事件详情和时间线', en: 'Get an incident with its assignments and timeline' },
  access: commandAccess,
  params: incidentParams,
  returns: IncidentDetail,
  fails: ['NOT_FOUND'],
})

export const putIncident = operation({
  id: 'incidents.putIncident',
  method: 'PUT',
  path: `${path}/:incidentId`,
  summary: { zh: '事件接报，或将随手拍、预警转为事件', en: 'Report an incident, or raise a resident’s report or a warning to one' },
  access: commandAccess,
  params: incidentParams,
  body: z.strictObject({
    ...incidentFields,
    /** By default the area of the origin, or else the caller's own. */
    areaCode: AreaCode.optional(),
    /** A report or warning has one open incident. If it exists, it is returned, with its own id. */
    origin: z.strictObject({ kind: z.enum(['REPORT', 'WARNING']), id: Id }).optional(),
  }),
  returns: z.object({ id: Id }),
  fails: ['ID_TAKEN', 'NOT_FOUND'],
})

export const startDrill = operation({
  id: 'incidents.startDrill',
  method: 'PUT',
  path: '/command/drills/:incidentId',
  summary: { zh: '一键发起防汛演练', en: 'Start a flood drill' },
  access: commandAccess,
  params: incidentParams,
  returns: z.object({ id: Id }),
  fails: ['ID_TAKEN', 'KIND_NOT_APPLICABLE'],
})

const step = <Kind extends CommandStepKind, Shape extends z.ZodRawShape>(kind: Kind, shape: Shape) =>
  z.strictObject({ kind: z.literal(kind), ...shape })
const note = line(2000)
const optionalNote = text(2000).default('')
/** How many assignments the operator saw. If another operator has added some since, other units are refused with STALE_VERSION. */
const seenAssignments = z.int().min(0)

export const CommandStep = z.discriminatedUnion('kind', [
  step('ASSESS', { level: z.enum(incidentLevels), category: z.enum(incidentCategories), text: optionalNote }),
  step('ACTIVATE_PLAN', { planId: Id }),
  /** If the incident has no lead unit, the first of these becomes it. */
  step('DISPATCH', { unitIds: z.array(Id).min(1, '请选择单位 / choose a unit').max(incidentLimits.units), text: note, seenAssignments }),
  step('NOTE', { text: note, occurredAt: Moment.optional(), casualties: CasualtyCounts.optional() }),
  /** Records the report to a level whose duty office does not use the platform. */
  step('REPORT_BY_PHONE', { text: note }),
  step('REQUEST_SUPPORT', { text: note }),
  step('TAKE_OVER', { text: optionalNote }),
  step('HAND_BACK', { text: optionalNote }),
  step('MERGE', { intoId: Id }),
  step('DISMISS', { text: note }),
  /** Units that have not finished block the closing, unless `releaseUnits` is set. */
  step('CLOSE', { text: note, releaseUnits: z.boolean().default(false) }),
  step('REOPEN', { text: note }),
  /** Answers an update that arrived after the ending. */
  step('KEEP_CLOSED', { text: note }),
  /** Source: 突发事件应对法 92. */
  step('REVIEW', { cause: note, lessons: note, improvements: note }),
  step('SET_LEAD', { assignmentId: Id }),
  step('ESCALATE', { assignmentId: Id }),
  step('RELEASE', { assignmentId: Id }),
])
export type CommandStep = z.output<typeof CommandStep>

export const putCommandStep = operation({
  id: 'incidents.putCommandStep',
  method: 'PUT',
  path: `${path}/:incidentId/steps/:entryId`,
  summary: { zh: '研判、指派、接管、办结或复盘事件', en: 'Assess, dispatch, take over, close or review an incident' },
  access: commandAccess,
  params: idParams('incidentId', 'entryId'),
  body: CommandStep,
  returns: IncidentDetail,
  fails: ['NOT_FOUND', 'NOT_ALLOWED', 'WRONG_STATE', 'STALE_VERSION', 'ID_TAKEN'],
})

export const putFieldUpdate = operation({
  id: 'incidents.putFieldUpdate',
  method: 'PUT',
  path: '/command/assignments/:assignmentId/updates/:entryId',
  summary: { zh: '签收、到场、续报或提交处置结果', en: 'Acknowledge, arrive, update or finish an assignment' },
  access: commandAccess,
  offline: true,
  params: idParams('assignmentId', 'entryId'),
  /** An update that arrives after the assignment has ended is still added to the timeline. */
  body: z.strictObject({
    kind: z.enum(fieldUpdateKinds),
    text: optionalNote,
    /** Photos uploaded with `files.putFile`. */
    fileIds: z.array(Id).max(incidentLimits.photos).default([]),
    casualties: CasualtyCounts.optional(),
    deviceAt: Moment.optional(),
  }),
  returns: z.object({ incidentId: Id }),
  fails: ['NOT_FOUND', 'NOT_ALLOWED', 'ID_TAKEN'],
})

export const getIncidentPhoto = operation({
  id: 'incidents.getIncidentPhoto',
  method: 'GET',
  path: `${path}/:incidentId/photos/:fileId`,
  summary: { zh: '查看现场照片', en: 'Get a photo from the scene' },
  access: commandAccess,
  params: idParams('incidentId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const getIncidentReport = operation({
  id: 'incidents.getIncidentReport',
  method: 'GET',
  path: `${path}/:incidentId/report`,
  summary: { zh: '导出处置和复盘报告（Word）', en: 'Export the response and review report as Word' },
  access: commandAccess,
  params: incidentParams,
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const DispatchUnit = z.object({
  id: Id,
  name: z.string(),
  /** Who is on duty now, and the duty phone or else the office's. */
  onDuty: z.string().nullable(),
  phone: z.string(),
  /** False if nobody there has an account, so it must be phoned. */
  isReachable: z.boolean(),
})
export type DispatchUnit = z.output<typeof DispatchUnit>

export const listDispatchUnits = operation({
  id: 'incidents.listDispatchUnits',
  method: 'GET',
  path: '/command/units',
  summary: { zh: '查询可指派的单位及其值班人员', en: 'List the units that I can dispatch, with who is on duty' },
  access: commandAccess,
  /** Without `q`: the offices of `areaCode` and of the areas above it. At most 60. */
  query: z.strictObject({ q: line(40).optional(), areaCode: AreaCode.optional() }),
  returns: z.object({ items: z.array(DispatchUnit) }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const getCommandDesk = operation({
  id: 'incidents.getCommandDesk',
  method: 'GET',
  path: '/command/desk',
  summary: { zh: '查询值班台概况', en: 'Get the duty desk: open incidents, figures and who is on duty' },
  access: commandAccess,
  returns: z.object({
    area: NamedArea,
    alarms: z.array(Alarm),
    /** Without drills. The times are medians of this month's incidents. */
    figures: z.object({
      open: z.int(),
      overdue: z.int(),
      receivedThisMonth: z.int(),
      closedThisMonth: z.int(),
      minutesToAcknowledge: z.number().nullable(),
      minutesToClose: z.number().nullable(),
    }),
    /** The area itself, then each area directly below, with its duty office. */
    areas: z.array(NamedArea.extend({ open: z.int(), office: DispatchUnit.nullable() })),
  }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const apiTag = { name: 'incidents', description: '事件调度、预案和督办 / Incidents, response plans and instructions' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'incidents.incident.received': { zh: '事件接报', en: 'Receive an incident' },
  'incidents.incident.changed': { zh: '事件处置', en: 'Act on an incident' },
  'incidents.contact.read': { zh: '查看事件报告人联系方式', en: 'Read an incident caller’s contact details' },
  'incidents.getIncidentReport': { zh: '导出事件报告', en: 'Export an incident report' },
}
