/** The scheme of an assessment: drafted, simulated, commented on, published; and how a unit stands by it. */
import { z } from 'zod'
import { assessed, assessing, Assessment, bands, Reckoning, Scheme } from './assessments.ts'
import { FactQuery, FactRows, UnitStanding } from './facts.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Sentence } from '../schemas.ts'

export const schemeSources = vocabulary({
  FORMER: { zh: '照上一年的方案起草', en: 'Draft from the last scheme' },
  STANDARD: { zh: '照通用方案起草', en: 'Draft from the standard scheme' },
})

/** What is to be done next, as it stands on the button. */
export const schemeSteps = vocabulary({
  MEND: { zh: '修改方案', en: 'Mend the scheme' },
  SIMULATE: { zh: '试算', en: 'Simulate' },
  CONSULT: { zh: '征求意见', en: 'Ask for comments' },
  ANSWER: { zh: '答复意见', en: 'Answer comments' },
  WAIT: { zh: '等各单位回复', en: 'Wait for the units' },
  PUBLISH: { zh: '发布方案', en: 'Publish the scheme' },
})

/** Why a scheme cannot be published. */
export const SchemeFault = z.object({
  /** Of its indicator in the list, from 0; null when it is of the whole. */
  place: z.int().nullable(),
  field: z.string(),
  says: Sentence,
  /** The characters of the field that it speaks of. */
  span: z.object({ from: z.int(), to: z.int() }).optional(),
})

/** `twice` of the fields that a unit can be asked for repeat what is on record; `read` figures come from the records instead. */
export const BurdenMeter = z.object({ twice: z.int(), fields: z.int(), read: z.int() })

const Edition = z.int().min(1).max(100_000)
const ofEdition = z.strictObject({ edition: Edition })

export const SchemeComment = z.object({
  id: Id,
  unitName: z.string(),
  byName: z.string(),
  at: z.string(),
  /** Null: the unit has none. */
  text: z.string().nullable(),
  answer: z.string().nullable(),
  answeredBy: z.string().nullable(),
})

/** Last year's records by this scheme, beside the scheme before it. In the order of areas. */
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
  /** The number of the version that holds. */
  edition: z.int(),
  /** The newest first. */
  editions: z.array(
    z.object({ number: z.int(), byName: z.string(), at: z.string(), changes: z.array(Sentence), isPublished: z.boolean() }),
  ),
  /** Those that are assessed, and the others directly below; in the order of areas. */
  units: z.array(z.object({ id: Id, name: z.string(), isChosen: z.boolean(), hasSpoken: z.boolean() })),
  faults: z.array(SchemeFault),
  /** Of this very version. */
  simulation: Simulation.nullable(),
  commentsUntil: Day.nullable(),
  comments: z.array(SchemeComment),
  /** What is to be done next, and why; null once it is published. */
  next: z.object({ step: z.enum(schemeSteps), says: Sentence }).nullable(),
  meter: BurdenMeter,
})

export const draftAssessment = operation({
  id: 'assessments.draftAssessment',
  method: 'PUT',
  ...assessing,
  summary: {
    zh: '起草一年的考核：照上一年的方案，或照通用方案',
    en: 'Draft the assessment of a year, from the scheme before or from the standard one',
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
  summary: { zh: '考核方案，和它的版本、问题、试算、意见', en: 'The scheme with its versions, faults, simulation and comments' },
  returns: SchemeWork,
})

export const putScheme = operation({
  id: 'assessments.putScheme',
  method: 'PUT',
  ...scheme,
  summary: { zh: '保存方案的新版本；草稿有问题也能保存', en: 'Save a new version; a draft may have faults' },
  body: z.strictObject({ title: line(60), scheme: Scheme, unitIds: z.array(Id).max(200), edition: Edition }),
  returns: SchemeWork,
  fails: ['STALE_VERSION', 'SCHEME_LOCKED', 'SCHEME_FAULTY', 'WRONG_STATE'],
})

export const checkScheme = operation({
  id: 'assessments.checkScheme',
  method: 'POST',
  ...scheme,
  path: `${scheme.path}/check`,
  summary: { zh: '检查方案有什么问题，不保存', en: 'What is wrong with a scheme; nothing is saved' },
  body: z.strictObject({ scheme: Scheme }),
  returns: z.object({ faults: z.array(SchemeFault) }),
})

export const getSchemeEdition = operation({
  id: 'assessments.getSchemeEdition',
  method: 'GET',
  ...scheme,
  path: `${scheme.path}/edition`,
  summary: { zh: '方案的某一版', en: 'One version of the scheme' },
  query: z.strictObject({ number: z.coerce.number().int().min(1).max(100_000) }),
  returns: z.object({ title: z.string(), scheme: Scheme }),
})

const step = { method: 'POST', ...scheme, body: ofEdition, returns: SchemeWork } as const
const refused = ['STALE_VERSION', 'SCHEME_LOCKED', 'SCHEME_FAULTY']

export const simulateScheme = operation({
  id: 'assessments.simulateScheme',
  ...step,
  path: `${scheme.path}/simulation`,
  summary: { zh: '用上一年的记录试算这一版', en: 'Simulate this version on the records of the year before' },
  fails: refused,
})

export const consultOnScheme = operation({
  id: 'assessments.consultOnScheme',
  ...step,
  path: `${scheme.path}/consultation`,
  summary: { zh: '向被考核单位征求意见', en: 'Ask the units for their comments' },
  fails: refused,
})

export const publishScheme = operation({
  id: 'assessments.publishScheme',
  ...step,
  path: `${scheme.path}/publication`,
  summary: { zh: '发布这一版', en: 'Publish this version' },
  fails: [...refused, 'WRONG_STATE'],
})

export const listSimulatedRows = operation({
  id: 'assessments.listSimulatedRows',
  method: 'GET',
  ...scheme,
  path: `${scheme.path}/simulation/:sessionId/rows`,
  params: idParams('organisationId', 'assessmentId', 'sessionId'),
  summary: { zh: '试算中一个数字背后的记录', en: 'The rows behind a figure of the simulation' },
  query: FactQuery,
  returns: FactRows,
})

export const answerSchemeComment = operation({
  id: 'assessments.answerSchemeComment',
  method: 'POST',
  ...scheme,
  path: `${scheme.path}/answers`,
  summary: { zh: '答复一条意见', en: 'Answer a comment' },
  body: z.strictObject({ commentId: Id, answer: line(500) }),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const getUnitStanding = operation({
  id: 'assessments.getUnitStanding',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/standing`,
  summary: { zh: '按现有记录，本单位各项指标的情况', en: 'How the unit stands by its records' },
  returns: UnitStanding.extend({ meter: BurdenMeter }),
})

export const listUnitRows = operation({
  id: 'assessments.listUnitRows',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/rows`,
  summary: { zh: '一个数字背后的记录', en: 'The rows behind a figure' },
  query: FactQuery,
  returns: FactRows,
})

export const listOwnSchemeComments = operation({
  id: 'assessments.listOwnSchemeComments',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/comments`,
  summary: { zh: '本单位对方案的意见，和答复', en: 'What the unit said of the scheme, and the answers' },
  /** `until`: null when no comments are taken. */
  returns: z.object({ until: Day.nullable(), hasSpoken: z.boolean(), items: z.array(SchemeComment) }),
})

export const commentOnScheme = operation({
  id: 'assessments.commentOnScheme',
  method: 'POST',
  ...assessed,
  path: `${assessed.path}/comments`,
  summary: { zh: '对方案提意见，或表示没有意见', en: 'Comment on the scheme, or say that there is nothing to say' },
  body: z.strictObject({ id: Id, text: line(500).nullable() }),
  returns: Done,
  fails: ['WRONG_STATE', 'ID_TAKEN'],
})
