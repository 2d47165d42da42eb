/** Assessment schemes: drafting, simulation, consultation and publication, and a unit's score under a scheme. */
import { z } from 'zod'
import { assessed, assessing, Assessment, bands, Reckoning, Scheme } from './assessments.ts'
import { FactQuery, FactRows, UnitStanding } from './facts.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Sentence } from '../schemas.ts'

export const schemeSources = vocabulary({
  FORMER: { zh: '沿用上年方案', en: 'Copy last scheme' },
  STANDARD: { zh: '从模板创建', en: 'Create from template' },
})

/** Button labels for the next step. */
export const schemeSteps = vocabulary({
  MEND: { zh: '修改方案', en: 'Edit scheme' },
  SIMULATE: { zh: '试算', en: 'Simulate' },
  CONSULT: { zh: '征求意见', en: 'Request comments' },
  ANSWER: { zh: '答复意见', en: 'Reply to comments' },
  WAIT: { zh: '待各单位回复', en: 'Awaiting replies' },
  PUBLISH: { zh: '发布方案', en: 'Publish scheme' },
})

/** Why a scheme cannot be published. */
export const SchemeFault = z.object({
  /** Zero-based index of the indicator; null if the fault concerns the whole scheme. */
  place: z.int().nullable(),
  field: z.string(),
  says: Sentence,
  /** The character range of the fault within the field. */
  span: z.object({ from: z.int(), to: z.int() }).optional(),
})

/**
 * Reporting burden. Of the `fields` that a unit may have to fill in, `twice` duplicate existing records. `read` counts the figures taken
 * from records instead.
 */
export const BurdenMeter = z.object({ twice: z.int(), fields: z.int(), read: z.int() })

const Edition = z.int().min(1).max(100_000)
const EditionBody = z.strictObject({ edition: Edition })

export const SchemeComment = z.object({
  id: Id,
  unitName: z.string(),
  byName: z.string(),
  at: z.string(),
  /** Null if the unit replied that it has no comment. */
  text: z.string().nullable(),
  answer: z.string().nullable(),
  answeredBy: z.string().nullable(),
})

/** Last year's records scored with this scheme, compared with the previous scheme. Units are sorted by area. */
export const Simulation = z.object({
  year: z.int(),
  formerTitle: z.string().nullable(),
  units: z.array(
    z.object({
      sessionId: Id,
      name: z.string(),
      measured: UnitStanding.shape.measured,
      reckoning: Reckoning,
      former: z.object({ total: z.int().nullable(), band: z.enum(bands).nullable() }).nullable(),
    }),
  ),
})

export const SchemeWork = z.object({
  assessment: Assessment,
  /** The current version number. */
  edition: z.int(),
  /** Newest first. */
  editions: z.array(
    z.object({ number: z.int(), byName: z.string(), at: z.string(), changes: z.array(Sentence), isPublished: z.boolean() }),
  ),
  /** The assessed units and the other direct subordinates, sorted by area. */
  units: z.array(z.object({ id: Id, name: z.string(), isChosen: z.boolean(), hasSpoken: z.boolean() })),
  faults: z.array(SchemeFault),
  /** The simulation of the current version, if any. */
  simulation: Simulation.nullable(),
  commentsUntil: Day.nullable(),
  comments: z.array(SchemeComment),
  /** The next step and its reason; null once the scheme is published. */
  next: z.object({ step: z.enum(schemeSteps), says: Sentence }).nullable(),
  meter: BurdenMeter,
})

export const draftAssessment = operation({
  id: 'assessments.draftAssessment',
  method: 'PUT',
  ...assessing,
  summary: {
    zh: '按上年度方案或通用方案起草年度考核',
    en: "Draft a year's assessment from the previous or the standard scheme",
  },
  body: z.strictObject({ year: z.int().min(2000).max(2199), from: z.enum(schemeSources) }),
  returns: SchemeWork,
  fails: ['ID_TAKEN', 'YEAR_TAKEN', 'NO_FORMER'],
})

const scheme = { ...assessing, path: `${assessing.path}/scheme` }

export const getScheme = operation({
  id: 'assessments.getScheme',
  method: 'GET',
  ...scheme,
  summary: { zh: '查询考核方案及其版本、问题、试算和意见', en: 'Get a scheme with its versions, faults, simulation and comments' },
  returns: SchemeWork,
})

export const putScheme = operation({
  id: 'assessments.putScheme',
  method: 'PUT',
  ...scheme,
  summary: { zh: '保存考核方案的新版本（草稿可含问题）', en: 'Save a new scheme version; a draft may have faults' },
  body: z.strictObject({ title: line(60), scheme: Scheme, unitIds: z.array(Id).max(200), edition: Edition }),
  returns: SchemeWork,
  fails: ['STALE_VERSION', 'SCHEME_LOCKED', 'SCHEME_FAULTY', 'WRONG_STATE'],
})

export const checkScheme = operation({
  id: 'assessments.checkScheme',
  method: 'POST',
  onlyReads: true,
  ...scheme,
  path: `${scheme.path}/check`,
  summary: { zh: '校验考核方案（不保存）', en: 'Validate a scheme without saving it' },
  body: z.strictObject({ scheme: Scheme }),
  returns: z.object({ faults: z.array(SchemeFault) }),
})

export const getSchemeEdition = operation({
  id: 'assessments.getSchemeEdition',
  method: 'GET',
  ...scheme,
  path: `${scheme.path}/edition`,
  summary: { zh: '查询考核方案的指定版本', en: 'Get one version of a scheme' },
  query: z.strictObject({ number: z.coerce.number().int().min(1).max(100_000) }),
  returns: z.object({ title: z.string(), scheme: Scheme }),
})

const step = { method: 'POST', ...scheme, body: EditionBody, returns: SchemeWork } as const
const stepErrors = ['STALE_VERSION', 'SCHEME_LOCKED', 'SCHEME_FAULTY']

export const simulateScheme = operation({
  id: 'assessments.simulateScheme',
  ...step,
  path: `${scheme.path}/simulation`,
  summary: { zh: '按上年度记录试算考核方案', en: "Simulate a scheme version on last year's records" },
  fails: stepErrors,
})

export const consultOnScheme = operation({
  id: 'assessments.consultOnScheme',
  ...step,
  path: `${scheme.path}/consultation`,
  summary: { zh: '向被考核单位征求意见', en: 'Ask the units for their comments' },
  fails: stepErrors,
})

export const publishScheme = operation({
  id: 'assessments.publishScheme',
  ...step,
  path: `${scheme.path}/publication`,
  summary: { zh: '发布考核方案', en: 'Publish a scheme version' },
  fails: [...stepErrors, 'WRONG_STATE'],
})

export const listSimulatedRows = operation({
  id: 'assessments.listSimulatedRows',
  method: 'GET',
  ...scheme,
  path: `${scheme.path}/simulation/:sessionId/rows`,
  params: idParams('organisationId', 'assessmentId', 'sessionId'),
  summary: { zh: '查询试算的明细记录', en: 'List the records behind a figure in the simulation' },
  query: FactQuery,
  returns: FactRows,
})

export const answerSchemeComment = operation({
  id: 'assessments.answerSchemeComment',
  method: 'POST',
  ...scheme,
  path: `${scheme.path}/answers`,
  summary: { zh: '答复对考核方案的意见', en: 'Reply to a comment on a scheme' },
  body: z.strictObject({ commentId: Id, answer: line(500) }),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const getUnitStanding = operation({
  id: 'assessments.getUnitStanding',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/standing`,
  summary: { zh: '按现有记录查询本单位各项指标', en: "Get my unit's score from its current records" },
  returns: UnitStanding.extend({ meter: BurdenMeter }),
})

export const listUnitRows = operation({
  id: 'assessments.listUnitRows',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/rows`,
  summary: { zh: '查询本单位指标的明细记录', en: "List the records behind one of my unit's figures" },
  query: FactQuery,
  returns: FactRows,
})

export const listOwnSchemeComments = operation({
  id: 'assessments.listOwnSchemeComments',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/comments`,
  summary: { zh: '查询本单位对方案的意见及答复', en: "List my unit's comments on a scheme, with replies" },
  /** `until` is null when the scheme is not open for comments. */
  returns: z.object({ until: Day.nullable(), hasSpoken: z.boolean(), items: z.array(SchemeComment) }),
})

export const commentOnScheme = operation({
  id: 'assessments.commentOnScheme',
  method: 'POST',
  ...assessed,
  path: `${assessed.path}/comments`,
  summary: { zh: '提交对考核方案的意见或确认无意见', en: 'Comment on a scheme, or confirm that there are no comments' },
  body: z.strictObject({ id: Id, text: line(500).nullable() }),
  returns: Done,
  fails: ['WRONG_STATE', 'ID_TAKEN'],
})
