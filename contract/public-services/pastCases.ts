/** 历史办件: cases that an office closed before the platform, from a sheet. The columns: procedures/services/pastCase.ts. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Id, idParams, line, Sentence } from '../schemas.ts'

/** Of one request; a longer sheet goes in parts. */
export const mostPastRows = 500

/** Whoever keeps the files of an office: its head. */
const keeping = { may: 'erase:case', within: 'organisationId', expect: { AGENCY_HEAD: ['own'] } } as const

export const putPastCases = operation({
  id: 'services.putPastCases',
  method: 'PUT',
  path: '/organisations/:organisationId/past-sheets/:batchId',
  summary: {
    zh: '从表格导入历史办件；先试一遍，看每行会怎样',
    en: 'Bring in past cases from a sheet; tried first, it says what each row would do',
  },
  access: keeping,
  bodyLimit: 4 * 1024 * 1024,
  params: idParams('organisationId', 'batchId'),
  body: z.strictObject({
    /** Nothing is written down. */
    trial: z.boolean(),
    /** Of the file; it stands in the time line of each case. */
    name: line(120),
    /** `line` as Excel numbers it, `answers` by the keys of the columns. */
    rows: z
      .array(z.strictObject({ line: z.int().min(0).max(1_048_576), answers: z.record(z.string().max(40), z.unknown()) }))
      .min(1)
      .max(mostPastRows),
  }),
  returns: z.object({
    /** One for each row. A case is known by its office and its former number: `same` is there already. `column` is the head. */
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
  summary: { zh: '导入过的历史办件表格', en: 'The sheets of past cases that were brought in' },
  access: keeping,
  params: idParams('organisationId'),
  /** The latest 200, the newest first. */
  returns: z.object({ items: z.array(z.object({ id: Id, name: z.string(), on: Day, byName: z.string(), cases: z.int() })) }),
})

export const undoPastSheet = operation({
  id: 'services.undoPastSheet',
  method: 'DELETE',
  path: '/organisations/:organisationId/past-sheets/:batchId',
  summary: { zh: '撤销一次历史办件的导入', en: 'Take a sheet of past cases back' },
  access: keeping,
  params: idParams('organisationId', 'batchId'),
  /** A portion of its cases is deleted: ask again while some are `left`. */
  returns: z.object({ left: z.int() }),
})
