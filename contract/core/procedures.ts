/** Procedure definitions as clients read them: the available applications and their steps. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Sentence } from '../schemas.ts'

/** A condition as a tree that phones run too (procedures/engine/compiledCondition.ts). */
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
  long: z.literal(true).optional(),
  /** Of a text: digits and hyphens. */
  telephone: z.literal(true).optional(),
  /** Of a number: the least and the most. It is whole, unless it may have `fractions`. */
  between: z.array(z.number()).readonly().optional(),
  fractions: z.literal(true).optional(),
  /** Of files: the pages of papers, in their order. */
  pages: z.literal(true).optional(),
  optional: z.literal(true).optional(),
  /** Asked only of a clerk who writes the case down for somebody. */
  atCounter: z.literal(true).optional(),
  when: Condition.optional(),
  must: z.object({ hold: Condition, says: Sentence }).optional(),
  /** Of a day: whoever answers for themselves gives today or a later one. */
  notBefore: z.literal('today').optional(),
  /** Of a day, whoever answers: today or later, or today or earlier. */
  lies: z.enum(['ahead', 'back']).optional(),
  /** Of a day: the rule that says how far from today it may be. */
  within: z.string().optional(),
  /** Of a day: that of the shift which was chosen in this answer. */
  dayOf: z.string().optional(),
  ageOf: z.string().optional(),
  /** Nobody is asked: it comes from what was chosen. */
  from: z.string().optional(),
  /** Not asked: a number that follows from the other answers. */
  reckoned: Condition.optional(),
  /** Not asked: the platform knows it. */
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
  /** Under what it stands there. */
  group: Sentence.optional(),
  /** It belongs to the party organisation of a community, village or township. */
  local: z.literal(true).optional(),
  /** It is a member's own affair, done of their own accord. */
  voluntary: z.literal(true).optional(),
  /** To what its cases belong. */
  of: z.enum(['place', 'organisation', 'chosen']),
  /** Of those that belong to an organisation: do agencies have them too? Of those that belong to a place, agencies alone begin one. */
  agencies: z.boolean(),
  /** What somebody must be allowed to do at the organisation to begin one; null: only people themselves do. */
  begins: z.string().nullable(),
  /** May people begin one for themselves? `asked`: the question that names somebody, which they are not asked then: it is they. */
  own: z.object({ asked: z.string().nullable() }).nullable(),
})

export const listProcedures = operation({
  id: 'cases.listProcedures',
  method: 'GET',
  path: '/procedures',
  summary: { zh: '可以办的事', en: 'What can be applied for' },
  access: { public: true },
  /** `spelt`: its name in pinyin and by its initials, to be found by. */
  returns: z.object({ items: z.array(ProcedureRow.extend({ spelt: z.string() })) }),
})

export const getProcedure = operation({
  id: 'cases.getProcedure',
  method: 'GET',
  path: '/procedures/:code',
  summary: { zh: '一件事怎么办：问什么、谁来办、多久', en: 'How something is done: what is asked, who does it, how long it takes' },
  access: { public: true },
  params: z.strictObject({ code: z.string().max(60) }),
  query: z.strictObject({ version: z.coerce.number().int().min(1).optional() }),
  returns: ProcedureRow.extend({
    /** The document it follows. */
    source: Sentence,
    forms: z.record(z.string(), z.record(z.string(), Field)),
    opens: z.string(),
    /** The question by whose answer lists are cut. */
    filed: z.string().nullable(),
    /** Minutes count in it, so its steps are shown with their time of day. */
    byMinutes: z.boolean(),
    /** What happens, in order, by whom and how long it may take. */
    way: z.array(z.object({ words: Sentence, by: Sentence, within: Sentence.nullable() })),
    /** Of the whole, as the rules read today in general. */
    promised: Sentence.nullable(),
    /** The step by which whoever answers for this matter at this level ends a case on the spot. */
    spot: z.object({ step: z.string(), words: Sentence, form: z.string().nullable(), matter: z.string(), level: z.string() }).optional(),
  }),
  fails: ['NOT_FOUND'],
})

export const getProcedurePaper = operation({
  id: 'cases.getProcedurePaper',
  method: 'GET',
  path: '/procedures/:code/paper',
  summary: { zh: '空白申请表（PDF）', en: 'The empty form (PDF)' },
  access: { public: true },
  params: z.strictObject({ code: z.string().max(60) }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})
