/** Data quality (数据质量): findings of the modules' rules. A finding closes by itself when its record is fixed. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, line, page, PageQuery, Sentence } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'

export const ruleKinds = vocabulary({
  MISSING: { zh: '缺失', en: 'Missing' },
  CONTRADICTORY: { zh: '矛盾', en: 'Contradictory' },
  DUPLICATE: { zh: '重复', en: 'Duplicate' },
  STALE: { zh: '过时', en: 'Out of date' },
})
export const findingStates = vocabulary({
  OPEN: { zh: '待整改', en: 'To fix' },
  FIXED: { zh: '已整改', en: 'Fixed' },
  CONFIRMED: { zh: '已核实无误', en: 'Confirmed as correct' },
})

const below = ['own', 'child'] as const
const readers = { ORG_DEPARTMENT: below, COMMITTEE_ADMIN: below, BRANCH_SECRETARY: below, RECORDER: below }
const reading = { may: 'read:overview', within: 'organisationId', expect: readers } as const
const params = idParams('organisationId')

export const getQualitySummary = operation({
  id: 'quality.getSummary',
  method: 'GET',
  path: '/organisations/:organisationId/quality',
  summary: { zh: '按规则统计数据质量问题', en: 'Count the findings of each quality rule' },
  access: reading,
  params,
  returns: z.object({
    items: z.array(
      z.object({ key: z.string(), kind: z.enum(ruleKinds), label: Sentence, remedy: Sentence, open: z.int(), fixed: z.int() }),
    ),
  }),
})

export const QualityFinding = z.object({
  id: Id,
  rule: z.string(),
  /** Empty once the finding is fixed. */
  name: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  state: z.enum(findingStates),
  foundOn: Day,
  closedOn: Day.nullable(),
  /** Why the record was confirmed as correct, and by whom. */
  reason: z.string(),
  confirmedBy: z.string(),
  /** The console path of the record. */
  href: z.string(),
})
export type QualityFinding = z.output<typeof QualityFinding>

export const listFindings = operation({
  id: 'quality.listFindings',
  method: 'GET',
  path: '/organisations/:organisationId/quality/findings',
  summary: { zh: '查询数据质量问题', en: 'List quality findings' },
  access: reading,
  params,
  query: PageQuery.extend({ state: z.enum(findingStates).default('OPEN'), rule: z.string().max(60).optional(), q: line(40).optional() }),
  returns: page(QualityFinding),
})

export const confirmRecord = operation({
  id: 'quality.confirmRecord',
  method: 'PUT',
  path: '/organisations/:organisationId/quality/findings/:findingId/confirmation',
  summary: { zh: '核实无误，或撤销核实', en: 'Confirm that a record is correct, or take that back' },
  access: { may: 'write:member', within: 'organisationId', expect: { COMMITTEE_ADMIN: below, BRANCH_SECRETARY: below } },
  params: idParams('organisationId', 'findingId'),
  /** A null reason opens the finding again. */
  body: z.strictObject({ reason: line(200).nullable() }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const apiTag = { name: 'quality', description: '数据质量 / Data quality' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'quality.listFindings': { zh: '查看数据质量问题', en: 'View quality findings' },
  'quality.finding.confirmed': { zh: '核实数据无误', en: 'Confirm record as correct' },
  'quality.finding.reopened': { zh: '撤销数据核实', en: 'Reopen quality finding' },
}
