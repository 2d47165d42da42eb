/** Study ledgers (学习台账): a member's hours in a year, from gatherings, classes, imports and courses. */
import { z } from 'zod'
import { segmentKinds } from './meetingLabels.ts'
import { operation } from '../operation.ts'
import { Day, Id, idParams, Sentence } from '../schemas.ts'

/** A calendar year. */
const Year = z.string().regex(/^(19|20|21)\d\d$/, '需要形如 2026 的年份 / must be a year like 2026')

/** One gathering in a ledger. */
export const LearnedRow = z.object({
  gatheringId: Id,
  organisationId: Id,
  title: z.string(),
  heldOn: Day,
  kinds: z.array(z.enum(segmentKinds)),
  studied: z.array(z.string()),
  minutes: z.int(),
  training: z.boolean(),
})

/** A year's study hours (学时) and the shortfall, with an explanation. In tenths of an hour, rounded down. */
export const Learning = z.object({
  tenths: z.int(),
  requiredTenths: z.int(),
  missingTenths: z.int(),
  trainingsMissing: z.int(),
  sentence: Sentence,
  ruleId: z.string(),
  ruleVersion: z.string(),
})

/** A training class (培训班) in a ledger. A class that spans New Year appears in both years. */
export const ClassRow = z.object({
  /** The enrolment. */
  caseId: Id,
  title: z.string(),
  firstDay: Day,
  lastDay: Day,
  /** The minutes that count in this year. */
  minutes: z.int(),
})

/** 网络学习: a completed course. Only the member sees the ones that were not required. */
export const OnlineRow = z.object({ packId: Id, title: z.string(), completedOn: Day, minutes: z.int(), isRequired: z.boolean() })

/** `learning` counts gatherings and classes. `onlineTenths` are tenths of an hour, and do not count towards the requirement. */
export const Ledger = z.object({
  year: Year,
  learning: Learning,
  items: z.array(LearnedRow),
  classes: z.array(ClassRow),
  /** Hours from a spreadsheet. `period` is a year, month or day; a total has no title. */
  imported: z.array(z.object({ id: Id, period: z.string(), title: z.string(), training: z.boolean(), minutes: z.int() })).optional(),
  online: z.array(OnlineRow),
  onlineTenths: z.int(),
})

export const getMyLedger = operation({
  id: 'study.getMyLedger',
  method: 'GET',
  path: '/me/study-ledger',
  summary: { zh: '查询本人学习台账', en: 'Get my study ledger' },
  access: { self: true },
  query: z.strictObject({ year: Year.optional() }),
  returns: Ledger,
})

export const getMyLedgerPaper = operation({
  id: 'study.getMyLedgerPaper',
  method: 'GET',
  path: '/me/study-ledger/paper',
  summary: { zh: '下载本人学习台账（A4 PDF）', en: 'Download my study ledger (A4 PDF)' },
  access: { self: true },
  query: z.strictObject({ year: Year.optional() }),
  returns: z.unknown(),
})

export const listLedgers = operation({
  id: 'study.listLedgers',
  method: 'GET',
  path: '/organisations/:organisationId/study-ledger',
  summary: { zh: '查询本支部集体学习台账（按名册顺序）', en: "List a branch's study ledgers in roster order" },
  access: { may: 'read:ledger', within: 'organisationId', expect: { BRANCH_SECRETARY: ['own', 'child'] } },
  params: idParams('organisationId'),
  query: z.strictObject({ year: Year.optional() }),
  returns: z.object({
    year: Year,
    items: z.array(
      z.object({
        memberId: Id,
        name: z.string(),
        gatherings: z.int(),
        classes: z.int(),
        learning: Learning,
        onlineTenths: z.int(),
        importedTenths: z.int(),
      }),
    ),
  }),
})
