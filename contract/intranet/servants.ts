/** 公务员: what follows from their files. Whatever is decided about them is a case (procedures/intranet/servants.ts). Intranet only. */
import { z } from 'zod'
import { ofCadre, reading } from './cadres.ts'
import { operation } from '../operation.ts'
import { Day, Id, idParams, Sentence } from '../schemas.ts'

const office = '/organisations/:organisationId'
const ofOffice = idParams('organisationId')
const Verdict = z.object({ met: z.boolean(), sentence: Sentence })
const OpenCase = z.object({ id: Id, procedure: z.string() })

const Servant = z.object({
  id: Id,
  name: z.string(),
  unitId: Id.nullable(),
  /** Their offices, as the file calls them. */
  offices: z.array(z.string()),
  grade: Sentence.nullable(),
  registeredOn: Day,
  /** Of a recruit who has no grade yet. */
  trialUntil: Day.nullable(),
  /** `from` is null while something must be done first, which the last line says. `room`: in the quota of their unit. */
  next: z.object({ grade: Sentence.nullable(), from: Day.nullable(), lines: z.array(Sentence), room: Verdict.nullable() }),
  /** What must follow from 不称职 and has not yet. */
  unfit: Sentence.nullable(),
  /** `month` is YYYY-MM. Null where the file has no day of birth. */
  retires: z.object({ month: z.string(), sentence: Sentence }).nullable(),
  cases: z.array(OpenCase),
})

export const listServants = operation({
  id: 'servants.listServants',
  method: 'GET',
  path: `${office}/servants`,
  summary: { zh: '公务员名册（按姓名），及单位的职级职数', en: 'Civil servants by name, and the quota of a unit' },
  access: reading,
  params: ofOffice,
  query: z.strictObject({ unitId: Id.optional() }),
  returns: z.object({
    /** Without the reader and their relatives, who count in the quota all the same. */
    items: z.array(Servant),
    quota: z.array(z.object({ words: Sentence, sum: Sentence, most: z.int(), held: z.int(), ruleId: z.string() })),
    watermark: z.string(),
  }),
})

export const getRegistrationPaper = operation({
  id: 'servants.getRegistrationPaper',
  method: 'GET',
  ...ofCadre,
  path: `${ofCadre.path}/registration`,
  summary: { zh: '公务员登记表（PDF）', en: 'The form of registration as PDF' },
  access: reading,
  returns: z.unknown(),
  fails: ['OWN_FILE', 'WRONG_STATE', 'BUSY'],
})

const Cap = z.object({ most: z.int(), sentence: Sentence })

export const getYearlySheet = operation({
  id: 'servants.getYearlySheet',
  method: 'GET',
  path: `${office}/units/:unitId/years/:year`,
  summary: { zh: '一个单位一年的年度考核表', en: 'The sheet of a unit’s yearly assessment' },
  access: reading,
  params: idParams('organisationId', 'unitId').extend({
    year: z.coerce.number().int().min(1990, '年份应在 1990 到 2199 之间 / between 1990 and 2199').max(2199),
  }),
  returns: z.object({
    /** The words of the outcomes, by their names. */
    outcomes: z.record(z.string(), Sentence),
    /** By name. `outcome` is on record already; `may` are those that can be given, the usual one first, and `why` says why not all. */
    items: z.array(
      z.object({
        id: Id,
        name: z.string(),
        outcome: z.string().nullable(),
        may: z.array(z.string()),
        why: Sentence.nullable(),
        ifUnfit: Sentence,
      }),
    ),
    cap: Cap,
    approvedCap: Cap,
    /** While a sheet of this unit waits for the head. */
    caseId: Id.nullable(),
    watermark: z.string(),
  }),
  fails: ['OWN_FILE'],
})

const figures = { method: 'GET', access: reading, params: ofOffice, query: z.strictObject({ on: Day }) } as const

export const getServantFigures = operation({
  id: 'servants.getServantFigures',
  ...figures,
  path: `${office}/servant-figures`,
  summary: { zh: '任意一天的公务员统计', en: 'The statistics of civil servants on any day' },
  returns: z.object({
    tables: z.array(
      z.object({ words: Sentence, rows: z.array(z.object({ words: Sentence, all: z.int(), women: z.int(), minorities: z.int() })) }),
    ),
  }),
})

export const getServantFiguresBook = operation({
  id: 'servants.getServantFiguresBook',
  ...figures,
  path: `${office}/servant-figures/book`,
  summary: { zh: '公务员统计（Excel）', en: 'The same as a workbook' },
  returns: z.unknown(),
  fails: ['BUSY'],
})

export const apiTag = { name: 'servants', description: '公务员管理 / Civil servants' }
