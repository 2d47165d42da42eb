/**
 * Past cases (历史办件): spreadsheet import of cases that an office closed before using the platform. The columns are in
 * procedures/services/pastCase.ts.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Id, idParams, line, Sentence } from '../schemas.ts'

/** Limit per request. Send a longer spreadsheet in batches. */
export const mostPastRows = 500

/** Only the head of an office, who is responsible for its files. */
const agencyHeadAccess = { may: 'erase:case', within: 'organisationId', expect: { AGENCY_HEAD: ['own'] } } as const

export const putPastCases = operation({
  id: 'services.putPastCases',
  method: 'PUT',
  path: '/organisations/:organisationId/past-sheets/:batchId',
  summary: {
    zh: '从表格导入历史办件（可试运行）',
    en: 'Import past cases from a spreadsheet, with an optional dry run',
  },
  access: agencyHeadAccess,
  bodyLimit: 4 * 1024 * 1024,
  params: idParams('organisationId', 'batchId'),
  body: z.strictObject({
    /** Dry run: nothing is stored. */
    trial: z.boolean(),
    /** The file name, shown in each case's timeline. */
    name: line(120),
    /** `line` is the Excel row number; `answers` is keyed by column. */
    rows: z
      .array(z.strictObject({ line: z.int().min(0).max(1_048_576), answers: z.record(z.string().max(40), z.unknown()) }))
      .min(1)
      .max(mostPastRows),
  }),
  returns: z.object({
    /**
     * One result per row. Cases are matched by office and former number; `same` means that the case already exists. `column` is the column
     * heading.
     */
    verdicts: z.array(
      z.object({ verdict: z.enum(['added', 'same', 'wrong']), faults: z.array(z.object({ column: z.string(), says: Sentence })) }),
    ),
  }),
  fails: ['ID_TAKEN'],
})

export const listPastSheets = operation({
  id: 'services.listPastSheets',
  method: 'GET',
  path: '/organisations/:organisationId/past-sheets',
  summary: { zh: '查询历史办件的导入记录', en: 'List the imports of past cases' },
  access: agencyHeadAccess,
  params: idParams('organisationId'),
  /** The latest 200, newest first. */
  returns: z.object({ items: z.array(z.object({ id: Id, name: z.string(), on: Day, byName: z.string(), cases: z.int() })) }),
})

export const undoPastSheet = operation({
  id: 'services.undoPastSheet',
  method: 'DELETE',
  path: '/organisations/:organisationId/past-sheets/:batchId',
  summary: { zh: '撤销历史办件导入', en: 'Undo an import of past cases' },
  access: agencyHeadAccess,
  params: idParams('organisationId', 'batchId'),
  /** Each call deletes one batch of cases. Repeat until `left` is 0. */
  returns: z.object({ left: z.int() }),
})
