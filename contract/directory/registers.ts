/** Registers (名册): lists of resources such as rooms, teachers and equipment. They are defined in procedures/registers. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { ChoiceFilter } from '../core/choiceFilter.ts'
import { Field } from '../core/procedures.ts'
import { Day, Id, idParams, line, page, PageQuery, Sentence, Version } from '../schemas.ts'

const Answers = z.record(z.string().max(60), z.unknown())
const Code = z.string().max(60)

const Register = z.object({
  code: z.string(),
  words: Sentence,
  about: Sentence,
  keptBy: z.enum(['party', 'agencies']).nullable(),
  /** True if only the party committee of a province, prefecture or county keeps it. */
  regional: z.boolean(),
  /** True if each entry is a node of the organisation or agency tree, so entries cannot be added. */
  isPlace: z.boolean(),
  /** True if the entries are public. */
  open: z.boolean(),
  fields: z.record(z.string(), Field),
})

const Entry = z.object({
  id: Id,
  /** The organisation or agency that owns the entry. */
  organisationId: Id,
  organisationName: z.string(),
  answers: Answers,
  /** The last day of use; null if none is set. */
  until: Day.nullable(),
  version: Version,
})

const EntryBody = z.strictObject({ answers: Answers, until: Day.nullable().default(null) })

export const listRegisters = operation({
  id: 'registers.listRegisters',
  method: 'GET',
  path: '/registers',
  summary: { zh: '查询名册种类及其字段', en: 'List the registers and their fields' },
  access: { public: true },
  returns: z.object({ items: z.array(Register) }),
})

const below = ['own', 'child'] as const
const editorRoles = {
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
  expect: { ...editorRoles, MEMBER: ['own'] },
  afterEnd: true,
} as const
const editAccess = { may: 'keep:register', within: 'organisationId', expect: editorRoles } as const
const registerParams = idParams('organisationId').extend({ register: Code })

export const listEntries = operation({
  id: 'registers.listEntries',
  method: 'GET',
  path: '/organisations/:organisationId/registers/:register',
  summary: { zh: '查询本单位及下级的名册条目', en: 'List the register entries of an organisation and its subordinates' },
  access: registerReading,
  params: registerParams,
  query: PageQuery.extend({
    /** Searches the entry's text and its owner's name. */
    q: line(60).optional(),
    /** Includes entries that are no longer in use. */
    ended: z.literal('yes').optional(),
    choices: ChoiceFilter.optional(),
  }),
  returns: page(Entry).extend({ total: z.int() }),
  fails: ['NOT_FOUND'],
})

export const listOpenEntries = operation({
  id: 'registers.listOpenEntries',
  method: 'GET',
  path: '/open-registers/:register',
  summary: { zh: '查询展厅、展品、网格等公开名册', en: 'List the entries of a public register (halls, exhibits, grids)' },
  access: { public: true },
  params: z.strictObject({ register: Code }),
  query: PageQuery.extend({
    /** Only this organisation's entries. */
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
  summary: { zh: '查询公开名册条目详情', en: 'Get a public register entry, such as a scanned exhibit' },
  access: { public: true },
  params: z.strictObject({ register: Code, entryId: Id }),
  returns: Entry,
  fails: ['NOT_FOUND'],
})

export const getEntry = operation({
  id: 'registers.getEntry',
  method: 'GET',
  path: '/organisations/:organisationId/registers/:register/:entryId',
  summary: { zh: '查询名册条目及变更记录', en: 'Get a register entry with its history' },
  access: registerReading,
  params: registerParams.extend({ entryId: Id }),
  returns: Entry.extend({
    /** Complete versions, newest first. */
    changes: z.array(EntryBody.extend({ version: Version, on: Day, byName: z.string() })),
  }),
  fails: ['NOT_FOUND'],
})

export const putEntry = operation({
  id: 'registers.putEntry',
  method: 'PUT',
  path: '/organisations/:organisationId/registers/:register/:entryId',
  summary: { zh: '登记或更正名册条目', en: 'Create or correct a register entry' },
  access: editAccess,
  params: registerParams.extend({ entryId: Id }),
  /** `version` is the one last read. Omit it for a new entry. */
  body: EntryBody.extend({ version: Version.optional() }),
  returns: Entry,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION'],
})

/** Maximum rows per request. */
export const mostRows = 500

/** Accepts any Excel cell, so that a bad value fails only its row and not the whole request. */
const Cell = z.string().trim().max(32_767)

export const putEntries = operation({
  id: 'registers.putEntries',
  method: 'PUT',
  path: '/organisations/:organisationId/registers/:register/batches/:batchId',
  summary: {
    zh: '按表格批量登记名册条目（可试运行）',
    en: 'Import register entries from a spreadsheet, with an optional dry run',
  },
  access: editAccess,
  // Large enough for a full batch of exhibits with their descriptions.
  bodyLimit: 4 * 1024 * 1024,
  params: registerParams.extend({ batchId: Id }),
  body: z.strictObject({
    /** Dry run: nothing is stored. */
    trial: z.boolean(),
    /** The fields for which the spreadsheet has a column. Other fields keep their value. */
    asks: z.array(z.string().max(60)).max(100),
    rows: z
      .array(
        z.strictObject({
          answers: Answers,
          /** A date. Unchanged if the spreadsheet has no such column. */
          until: Cell.nullable().optional(),
          /**
           * The entry's version when the spreadsheet was exported; later changes are kept. Without it, the spreadsheet overwrites the
           * entry.
           */
          version: Version.optional(),
          /** Name of the owning organisation. Empty means this organisation. */
          unit: Cell.default(''),
        }),
      )
      .min(1)
      .max(mostRows),
  }),
  returns: z.object({
    /** One result per row. `newer`: the entry changed after the export. Rows are matched to entries by organisation name and entry name. */
    verdicts: z.array(z.object({ verdict: z.enum(['added', 'changed', 'same', 'newer', 'wrong']), why: Sentence.nullable() })),
  }),
  fails: ['NOT_FOUND'],
})

export const listBatches = operation({
  id: 'registers.listBatches',
  method: 'GET',
  path: '/organisations/:organisationId/registers/:register/batches',
  summary: { zh: '查询最近的名册导入批次', en: 'List recent register imports' },
  access: editAccess,
  params: registerParams,
  returns: z.object({ items: z.array(z.object({ id: Id, on: Day, byName: z.string(), rows: z.int() })) }),
  fails: ['NOT_FOUND'],
})

export const undoEntries = operation({
  id: 'registers.undoEntries',
  method: 'DELETE',
  path: '/organisations/:organisationId/registers/:register/batches/:batchId',
  summary: { zh: '撤销名册导入（保留此后修改的条目）', en: 'Undo a register import, keeping entries changed since' },
  access: editAccess,
  params: registerParams.extend({ batchId: Id }),
  returns: z.object({ undone: z.int(), kept: z.int() }),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'registers', description: '名册 / Registers' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'registers.listEntries': { zh: '查询含个人信息的台账', en: 'List a register of personal data' },
  'registers.getEntry': { zh: '查看台账中的个人信息', en: 'Read personal data in a register' },
  'registers.entry.written': { zh: '登记或更正基础台账', en: 'Add or correct a register entry' },
  'registers.sheet.written': { zh: '导入基础台账', en: 'Import a register' },
  'registers.sheet.takenBack': { zh: '撤销基础台账导入', en: 'Undo a register import' },
}
