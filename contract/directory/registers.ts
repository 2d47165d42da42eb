/** Registers (名册): lists of resources such as rooms, teachers and equipment. They are defined in procedures/registers. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Field } from '../core/procedures.ts'
import { Day, Id, idParams, line, page, PageQuery, Sentence, Version } from '../schemas.ts'

const Answers = z.record(z.string().max(60), z.unknown())
const Code = z.string().max(60)

const Register = z.object({
  code: z.string(),
  words: Sentence,
  about: Sentence,
  keptBy: z.enum(['party', 'agencies']).nullable(),
  /** None is added: each is a place of the tree. */
  isPlace: z.boolean(),
  /** Everybody may read its entries. */
  open: z.boolean(),
  fields: z.record(z.string(), Field),
})

const Entry = z.object({
  id: Id,
  /** The organisation or agency whose it is. */
  organisationId: Id,
  organisationName: z.string(),
  answers: Answers,
  /** The last day on which it is used; null while nobody has said so. */
  until: Day.nullable(),
  version: Version,
})

const EntryBody = z.strictObject({ answers: Answers, until: Day.nullable().default(null) })

export const listRegisters = operation({
  id: 'registers.listRegisters',
  method: 'GET',
  path: '/registers',
  summary: { zh: '有哪些名册，各登记什么', en: 'Which registers there are, and what they ask' },
  access: { public: true },
  returns: z.object({ items: z.array(Register) }),
})

const below = ['own', 'child'] as const
const keepers = {
  ORG_DEPARTMENT: below,
  COMMITTEE_ADMIN: below,
  BRANCH_SECRETARY: below,
  RECORDER: below,
  AGENCY_HEAD: below,
  CASE_OFFICER: below,
} as const
export const registerReading = {
  may: 'read:register',
  within: 'organisationId',
  expect: { ...keepers, MEMBER: ['own'] },
  afterEnd: true,
} as const
const keeping = { may: 'keep:register', within: 'organisationId', expect: keepers } as const
const at = idParams('organisationId').extend({ register: Code })

export const listEntries = operation({
  id: 'registers.listEntries',
  method: 'GET',
  path: '/organisations/:organisationId/registers/:register',
  summary: { zh: '本单位和下级的一种名册', en: 'One register of an organisation and those below it' },
  access: registerReading,
  params: at,
  query: PageQuery.extend({
    /** Any text in it, or the name of whose it is. */
    q: line(60).optional(),
    /** Also what is no longer used. */
    ended: z.literal('yes').optional(),
  }),
  returns: page(Entry).extend({ total: z.int() }),
  fails: ['NOT_FOUND'],
})

export const listOpenEntries = operation({
  id: 'registers.listOpenEntries',
  method: 'GET',
  path: '/open-registers/:register',
  summary: { zh: '大家都能看的名册：展厅、展品和网格', en: 'Registers that everybody may read: halls, exhibits and grids' },
  access: { public: true },
  params: z.strictObject({ register: Code }),
  query: PageQuery.extend({
    /** Of this organisation alone. */
    of: Id.optional(),
    q: line(60).optional(),
  }),
  returns: page(Entry).extend({ total: z.int() }),
  fails: ['NOT_FOUND'],
})

export const getOpenEntry = operation({
  id: 'registers.getOpenEntry',
  method: 'GET',
  path: '/open-registers/:register/:entryId',
  summary: { zh: '其中一项，如扫码看的一件展品', en: 'One of them, such as the exhibit whose code was scanned' },
  access: { public: true },
  params: z.strictObject({ register: Code, entryId: Id }),
  returns: Entry,
  fails: ['NOT_FOUND'],
})

export const getEntry = operation({
  id: 'registers.getEntry',
  method: 'GET',
  path: '/organisations/:organisationId/registers/:register/:entryId',
  summary: { zh: '名册里的一项和它的变更', en: 'One entry, and how it changed' },
  access: registerReading,
  params: at.extend({ entryId: Id }),
  returns: Entry.extend({
    /** The newest first, each whole. */
    changes: z.array(EntryBody.extend({ version: Version, on: Day, byName: z.string() })),
  }),
  fails: ['NOT_FOUND'],
})

export const putEntry = operation({
  id: 'registers.putEntry',
  method: 'PUT',
  path: '/organisations/:organisationId/registers/:register/:entryId',
  summary: { zh: '登记或更正一项', en: 'Write down an entry, or put it right' },
  access: keeping,
  params: at.extend({ entryId: Id }),
  /** `version`: the one that was seen; without it the entry is new. */
  body: EntryBody.extend({ version: Version.optional() }),
  returns: Entry,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION'],
})

/** So many rows at a time. */
export const mostRows = 500

/** Whatever a cell of Excel can hold: what is wrong with it is said of its row, and the other rows go on. */
const Cell = z.string().trim().max(32_767)

export const putEntries = operation({
  id: 'registers.putEntries',
  method: 'PUT',
  path: '/organisations/:organisationId/registers/:register/batches/:batchId',
  summary: {
    zh: '按表格登记多项；先试一遍，看每行会怎样',
    en: 'Write down many from a sheet; tried first, it says what each row would do',
  },
  access: keeping,
  // So many exhibits with what is told of them.
  bodyLimit: 4 * 1024 * 1024,
  params: at.extend({ batchId: Id }),
  body: z.strictObject({
    /** Nothing is written down. */
    trial: z.boolean(),
    /** The questions for which the sheet has a column: what others say stays as it is. */
    asks: z.array(z.string().max(60)).max(100),
    rows: z
      .array(
        z.strictObject({
          answers: Answers,
          /** A day. Stays as it is where the sheet has no column for it. */
          until: Cell.nullable().optional(),
          /** The one that the sheet was made from: what was changed since stays. Without it the sheet holds. */
          version: Version.optional(),
          /** Whose it is, by its name; this organisation where it is empty. */
          unit: Cell.default(''),
        }),
      )
      .min(1)
      .max(mostRows),
  }),
  returns: z.object({
    /** One for each row; `newer`: the entry was changed since the sheet was made. Entries are known by the name of their organisation and their own. */
    verdicts: z.array(z.object({ verdict: z.enum(['added', 'changed', 'same', 'newer', 'wrong']), why: Sentence.nullable() })),
  }),
  fails: ['NOT_FOUND'],
})

export const listBatches = operation({
  id: 'registers.listBatches',
  method: 'GET',
  path: '/organisations/:organisationId/registers/:register/batches',
  summary: { zh: '最近几次按表格登记', en: 'The latest sheets' },
  access: keeping,
  params: at,
  returns: z.object({ items: z.array(z.object({ id: Id, on: Day, byName: z.string(), rows: z.int() })) }),
  fails: ['NOT_FOUND'],
})

export const undoEntries = operation({
  id: 'registers.undoEntries',
  method: 'DELETE',
  path: '/organisations/:organisationId/registers/:register/batches/:batchId',
  summary: { zh: '撤销一次按表格登记；之后又改过的保留', en: 'Take a sheet back; what was changed since stays' },
  access: keeping,
  params: at.extend({ batchId: Id }),
  returns: z.object({ undone: z.int(), kept: z.int() }),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'registers', description: '名册 / Registers' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'registers.entry.written': { zh: '登记或更正名册', en: 'Write down an entry of a register' },
  'registers.sheet.written': { zh: '按表格登记名册', en: 'Write down a sheet of a register' },
  'registers.sheet.takenBack': { zh: '撤销按表格的登记', en: 'Take a sheet of a register back' },
}
