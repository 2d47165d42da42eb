/** Procedure definitions as clients read them: the available applications and their steps. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Sentence } from '../schemas.ts'

/** A condition compiled to a tree, which phones can also evaluate (procedures/engine/compiledCondition.ts). */
const Condition = z.array(z.unknown())

export const Field = z.object({
  words: Sentence,
  short: Sentence.optional(),
  type: z.string(),
  options: z.record(z.string(), Sentence).optional(),
  among: z
    .union([
      z.object({ register: z.string(), naming: z.string().optional(), anywhere: z.literal(true).optional() }),
      z.object({ shown: z.string() }),
      z.object({ places: z.literal(true) }),
      z.object({ found: z.string() }),
      z.object({ answered: z.array(z.string()).readonly() }),
    ])
    .optional(),
  /** Choice of a province: pages omit the installation's own, although it is a valid answer. */
  otherProvince: z.literal(true).optional(),
  long: z.literal(true).optional(),
  /** Text field: only digits and hyphens. */
  telephone: z.literal(true).optional(),
  /** Number field: minimum and maximum. The value is an integer unless `fractions` is set. */
  between: z.array(z.number()).readonly().optional(),
  fractions: z.literal(true).optional(),
  /** File field: the files are ordered pages of documents. */
  pages: z.literal(true).optional(),
  optional: z.literal(true).optional(),
  /** Shown only to a clerk who enters the case for an applicant. */
  atCounter: z.literal(true).optional(),
  when: Condition.optional(),
  must: z.object({ hold: Condition, says: Sentence }).optional(),
  /** Date field: users who apply for themselves must enter today or later. */
  notBefore: z.literal('today').optional(),
  /** Date or year field, for all users: `ahead` is today or later, `back` is today or earlier. */
  lies: z.enum(['ahead', 'back']).optional(),
  /** Date field: not before the day on which the case was opened. */
  sinceOpening: z.literal(true).optional(),
  /** Date field: the rule that limits the distance from today. */
  within: z.string().optional(),
  /** Date field: the date of the shift selected in the named field. */
  dayOf: z.string().optional(),
  ageOf: z.string().optional(),
  /** Not entered by the user: copied from the selected record. */
  from: z.string().optional(),
  /** Not entered by the user: a number calculated from other fields. */
  reckoned: Condition.optional(),
  /** Not entered by the user: the server supplies the value. */
  brought: z.literal(true).optional(),
  onFile: z.literal(true).optional(),
  listed: z.literal(true).optional(),
  why: Sentence.optional(),
})

const ProcedureRow = z.object({
  code: z.string(),
  version: z.int(),
  words: Sentence,
  about: Sentence,
  area: z.enum(['services', 'membership', 'education', 'governance', 'talent', 'data']),
  /** The heading under which the procedure is listed within `area`. */
  group: Sentence.optional(),
  /** The procedure belongs to the party organisation of a community, village or township. */
  local: z.literal(true).optional(),
  /** The procedure is a member's personal, voluntary matter. */
  voluntary: z.literal(true).optional(),
  /** The kind of owner of its cases. */
  of: z.enum(['place', 'organisation', 'chosen']),
  /**
   * If `of` is `organisation`: whether agencies also use the procedure. If `of` is `place`, agencies are the only offices that start a
   * case.
   */
  agencies: z.boolean(),
  /** The permission needed to start a case at the organisation; null if only applicants start one. */
  begins: z.string().nullable(),
  /**
   * Set if users may start a case for themselves. `asked` is the field that names the subject; it is skipped because the user is the
   * subject.
   */
  own: z.object({ asked: z.string().nullable() }).nullable(),
})

export const listProcedures = operation({
  id: 'cases.listProcedures',
  method: 'GET',
  path: '/procedures',
  summary: { zh: '查询可办事项列表', en: 'List the available procedures' },
  access: { public: true },
  /** `spelt` is the name in pinyin and pinyin initials, for search. */
  returns: z.object({ items: z.array(ProcedureRow.extend({ spelt: z.string() })) }),
})

export const getProcedure = operation({
  id: 'cases.getProcedure',
  method: 'GET',
  path: '/procedures/:code',
  summary: { zh: '查询事项的表单、办理流程和时限', en: "Get a procedure's forms, steps and time limits" },
  access: { public: true },
  params: z.strictObject({ code: z.string().max(60) }),
  query: z.strictObject({ version: z.coerce.number().int().min(1).optional() }),
  returns: ProcedureRow.extend({
    /** The regulation on which the procedure is based. */
    source: Sentence,
    forms: z.record(z.string(), z.record(z.string(), Field)),
    opens: z.string(),
    /** The field whose value is used to filter case lists. */
    filed: z.string().nullable(),
    /** True if time limits are in minutes, so steps are shown with their time of day. */
    byMinutes: z.boolean(),
    /** The steps in order, each with its actor and time limit. */
    way: z.array(z.object({ words: Sentence, by: Sentence, within: Sentence.nullable() })),
    /** The overall time limit under today's general rules. */
    promised: Sentence.nullable(),
    /** The step with which the office responsible for `matter` at `level` completes a case on the spot. */
    spot: z.object({ step: z.string(), words: Sentence, form: z.string().nullable(), matter: z.string(), level: z.string() }).optional(),
  }),
  fails: ['NOT_FOUND'],
})

export const getProcedurePaper = operation({
  id: 'cases.getProcedurePaper',
  method: 'GET',
  path: '/procedures/:code/paper',
  summary: { zh: '下载空白申请表（PDF）', en: 'Download a blank application form (PDF)' },
  access: { public: true },
  params: z.strictObject({ code: z.string().max(60) }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})
