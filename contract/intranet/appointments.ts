/**
 * Appointments (任免): staffing of positions, simulation of moves, and travel documents. The appointments and journeys themselves are
 * cases. Intranet only.
 */
import { z } from 'zod'
import { deciding, keeping, Position, Unit } from './cadres.ts'
import { formFormats } from './dossier.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, Sentence } from '../schemas.ts'

export const findingWeights = vocabulary({
  BARS: { zh: '不符合规定', en: 'Not allowed' },
  ASKS: { zh: '须注明依据', en: 'Approval required' },
  NOTE: { zh: '提示', en: 'Note' },
})

const office = '/organisations/:organisationId'
const params = idParams('organisationId')

/** Most moves in one simulation or batch. */
export const maxMoves = 100

/** A null `positionId` only removes the person from office: from `leavesPositionId`, or else from every office. */
export const Move = z.strictObject({
  cadreId: Id,
  positionId: Id.nullable(),
  keeps: z.boolean().default(false),
  leavesPositionId: Id.nullable().default(null),
})
export type Move = z.output<typeof Move>

export const getEstablishment = operation({
  id: 'appointments.getEstablishment',
  method: 'GET',
  path: `${office}/establishment`,
  summary: { zh: '查询编制和职数的核定、实有及空缺情况', en: 'Get the authorised, filled and vacant positions' },
  access: keeping,
  params,
  /** `on` is the day of the holders. By default today. The limits are always the current ones. */
  query: z.strictObject({ on: Day.optional() }),
  returns: z.object({
    /** `filled` counts the people who hold an office or are registered in the unit. Each counts in one unit only. */
    units: z.array(Unit.extend({ filled: z.int() })),
    /** Sorted by unit, from its head down. `title` includes the unit's name. */
    items: z.array(Position.extend({ title: z.string(), holders: z.array(z.string()) })),
    /** Relatives whose positions violate the avoidance rules (任职回避). */
    kin: z.array(Sentence),
  }),
})

export const abolishPosition = operation({
  id: 'appointments.abolishPosition',
  method: 'POST',
  path: `${office}/positions/:positionId/abolish`,
  summary: { zh: '撤销职位并终止在办的任用', en: 'Abolish a position and end its pending appointments' },
  access: deciding,
  params: idParams('organisationId', 'positionId'),
  body: z.strictObject({}),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const simulateMoves = operation({
  id: 'appointments.simulateMoves',
  method: 'POST',
  onlyReads: true,
  path: `${office}/simulation`,
  summary: { zh: '模拟干部调整，校验职数、回避和任期（不保存）', en: 'Simulate moves against position limits, avoidance rules and terms' },
  access: keeping,
  params,
  /** `plannedOn` is the day as of which the moves are checked. By default today. */
  body: z.strictObject({ moves: z.array(Move).min(1).max(maxMoves), plannedOn: Day.optional() }),
  returns: z.object({
    findings: z.array(z.object({ cadreId: Id, weight: z.enum(findingWeights), sentence: Sentence })),
    /** Positions whose number of holders would change. */
    changes: z.array(z.object({ id: Id, title: z.string(), places: z.int(), before: z.int(), after: z.int() })),
  }),
  fails: ['OWN_FILE'],
})

const Team = z.object({
  /** The caller and their relatives have only a name and a title. `years` is the time in the position; `retiresIn` is YYYY-MM. */
  members: z.array(
    z.object({
      id: Id,
      name: z.string(),
      title: z.string(),
      age: z.int().nullable(),
      years: z.int().nullable(),
      retiresIn: z.string().nullable(),
    }),
  ),
  filled: z.int(),
  /** A negative count is an overfilled position. */
  vacancies: z.array(z.object({ title: z.string(), count: z.int() })),
  averageAge: z.number().nullable(),
})

export const analyzeLeadership = operation({
  id: 'appointments.analyzeLeadership',
  method: 'POST',
  onlyReads: true,
  path: `${office}/leadership-analysis`,
  summary: { zh: '分析领导班子在模拟调整前后的结构（不保存）', en: 'Analyse a leading body before and after simulated moves' },
  access: keeping,
  params,
  /** Without `unitId`, the leading positions of all units. Both states are as of `plannedOn`, by default today. */
  body: z.strictObject({ unitId: Id.optional(), moves: z.array(Move).max(maxMoves).default([]), plannedOn: Day.optional() }),
  returns: z.object({
    places: z.int(),
    before: Team,
    after: Team,
    charts: z.array(
      z.object({ key: z.string(), title: Sentence, categories: z.array(Sentence), before: z.array(z.int()), after: z.array(z.int()) }),
    ),
    watermark: z.string(),
  }),
  fails: ['OWN_FILE'],
})

export const getAppointmentForm = operation({
  id: 'appointments.getAppointmentForm',
  method: 'GET',
  path: `${office}/appointments/:caseId/approval-form`,
  summary: { zh: '下载本次任用的干部任免审批表', en: 'Download the appointment and removal form for an appointment' },
  access: keeping,
  params: idParams('organisationId', 'caseId'),
  query: z.strictObject({ format: z.enum(formFormats) }),
  returns: z.unknown(),
  fails: ['OWN_FILE', 'FORM_TOO_FULL'],
})

export const listTravelDocuments = operation({
  id: 'appointments.listTravelDocuments',
  method: 'GET',
  path: `${office}/travel-documents`,
  summary: { zh: '查询集中保管的出国（境）证件', en: "List the travel documents in the office's custody" },
  access: keeping,
  params,
  returns: z.object({
    /** `number` is the last part of the document number. `dueOn` is the return date while the document is on loan. */
    items: z.array(
      z.object({ id: Id, name: z.string(), document: Sentence, number: z.string(), until: Day.nullable(), dueOn: Day.nullable() }),
    ),
    watermark: z.string(),
  }),
})

export const apiTag = { name: 'appointments', description: '干部任免 / Appointments' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'appointments.batch.opened': { zh: '动议一批任免', en: 'Propose a batch of appointments' },
  'appointments.position.abolished': { zh: '撤销职位', en: 'Abolish a position' },
}
