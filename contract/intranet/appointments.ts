/** 任免: who fills the establishment, what would follow from moves, and travel documents. Appointments and journeys themselves are cases. Intranet only. */
import { z } from 'zod'
import { deciding, keeping, Position, Unit } from './cadres.ts'
import { formFormats } from './dossier.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, Sentence } from '../schemas.ts'

export const findingWeights = vocabulary({
  BARS: { zh: '不可以', en: 'Barred' },
  ASKS: { zh: '须写明依据', en: 'Needs an approval' },
  NOTE: { zh: '请留意', en: 'Worth knowing' },
})

const office = '/organisations/:organisationId'
const params = idParams('organisationId')

export const getEstablishment = operation({
  id: 'appointments.getEstablishment',
  method: 'GET',
  path: `${office}/establishment`,
  summary: { zh: '编制和职数：核定、实有、空缺', en: 'The establishment: authorised, filled, vacant' },
  access: keeping,
  params,
  returns: z.object({
    /** `filled`: people with an office or a registration there today. */
    units: z.array(Unit.extend({ filled: z.int() })),
    /** By unit, from its head down. `title`: with the unit. */
    items: z.array(Position.extend({ title: z.string(), holders: z.array(z.string()) })),
    /** Kin who stand where they must not. */
    kin: z.array(Sentence),
  }),
})

export const abolishPosition = operation({
  id: 'appointments.abolishPosition',
  method: 'POST',
  path: `${office}/positions/:positionId/abolish`,
  summary: { zh: '撤销职位；正在办理的任用随之终止', en: 'Abolish a position; appointments to it end with it' },
  access: deciding,
  params: idParams('organisationId', 'positionId'),
  body: z.strictObject({}),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const simulateMoves = operation({
  id: 'appointments.simulateMoves',
  method: 'POST',
  path: `${office}/simulation`,
  summary: { zh: '模拟调整：职数、回避和任期；不改动任何记录', en: 'If these moved: places, avoidance and terms; nothing is changed' },
  access: keeping,
  params,
  /** Without a position they only leave. */
  body: z.strictObject({
    moves: z
      .array(z.strictObject({ cadreId: Id, positionId: Id.nullable(), keeps: z.boolean().default(false) }))
      .min(1)
      .max(30),
  }),
  returns: z.object({
    findings: z.array(z.object({ cadreId: Id, weight: z.enum(findingWeights), sentence: Sentence })),
    /** Positions whose holders would change in number. */
    changes: z.array(z.object({ id: Id, title: z.string(), places: z.int(), before: z.int(), after: z.int() })),
  }),
  fails: ['OWN_FILE'],
})

export const getAppointmentForm = operation({
  id: 'appointments.getAppointmentForm',
  method: 'GET',
  path: `${office}/appointments/:caseId/approval-form`,
  summary: { zh: '这次任用的干部任免审批表', en: 'The form of appointment and removal, for this appointment' },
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
  summary: { zh: '集中保管的出国（境）证件', en: 'The travel documents that the office holds' },
  access: keeping,
  params,
  returns: z.object({
    /** `number`: its end. `dueOn`: while it is handed out. */
    items: z.array(
      z.object({ id: Id, name: z.string(), document: Sentence, number: z.string(), until: Day.nullable(), dueOn: Day.nullable() }),
    ),
    watermark: z.string(),
  }),
})

export const apiTag = { name: 'appointments', description: '干部任免 / Appointments' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'appointments.position.abolished': { zh: '撤销职位', en: 'Abolish a position' },
}
