/** Imports 数据导入: one flow for every spreadsheet that is loaded into the platform. */
import { z } from 'zod'
import type { Permission } from './roles.ts'
import { vocabulary, type Words } from './vocabulary.ts'
import { Sentence } from './words.ts'

export const importKinds = vocabulary({
  organisations: { zh: '党组织', en: 'Organisations' },
  roster: { zh: '党员名册', en: 'Member roster' },
  posts: { zh: '岗位', en: 'Posts' },
  agencies: { zh: '办事机构', en: 'Agencies' },
  staff: { zh: '机构工作人员', en: 'Agency staff' },
  items: { zh: '服务事项', en: 'Service items' },
  registers: { zh: '基础台账', en: 'Registers' },
  'past-cases': { zh: '历史办件', en: 'Past cases' },
})
export type ImportKind = (typeof importKinds)[number]

/** The permission that each kind needs at the organisation or agency that the file is imported into. */
export const importPermissions: Readonly<Record<ImportKind, Permission>> = {
  organisations: 'change:organisation',
  roster: 'import:member',
  posts: 'propose:post',
  agencies: 'manage:installation',
  staff: 'manage:installation',
  items: 'manage:installation',
  registers: 'keep:register',
  'past-cases': 'erase:case',
}

/** One finding about a row. An `error` keeps the row from being stored; a `warning` does not. */
export const RowProblem = z.object({
  severity: z.enum(['error', 'warning']),
  /** Key of the field, or null when it concerns the whole row. */
  field: z.string().nullable(),
  /** Names the value, the cause and the remedy. */
  message: Sentence,
})
export type RowProblem = z.output<typeof RowProblem>

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {}
