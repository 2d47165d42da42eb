/** Roster update 名册更新: the differences between an uploaded roster and the records, which the uploader selects and dates. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, idParams, line, PageQuery, Sentence, text } from '../schemas.ts'
import { vocabulary, type Words } from '../vocabulary.ts'
import { getImport } from './imports.ts'

/** In the order in which the changes of one person are applied. */
export const rosterChangeKinds = vocabulary({
  IDENTITY: { zh: '身份证号更正', en: 'Corrected identity number' },
  NEWCOMER: { zh: '新增党员', en: 'Newcomer' },
  FULL: { zh: '转正', en: 'Full membership' },
  MOVE: { zh: '支部调整', en: 'Other branch' },
  DETAIL: { zh: '信息变更', en: 'Changed detail' },
  SECRETARY: { zh: '书记变更', en: 'New secretary' },
  DEPARTURE: { zh: '去世和其他减少', en: 'Death or other departure' },
  ABSENT: { zh: '未列入名册', en: 'Not in the file' },
})
export type RosterChangeKind = (typeof rosterChangeKinds)[number]

/** What is recorded for a change. */
export const rosterActions = vocabulary({
  CORRECTED: { zh: '更正身份证号', en: 'Correct the number' },
  MOVED_IN: { zh: '转入', en: 'Transferred in' },
  ADMITTED: { zh: '发展入党', en: 'Admitted' },
  REGISTERED: { zh: '补登记', en: 'Missed in an earlier roster' },
  RESTORED: { zh: '恢复党籍', en: 'Restored' },
  MADE_FULL: { zh: '转为正式党员', en: 'Became a full member' },
  MOVED: { zh: '转接组织关系', en: 'Moved to another branch' },
  REPLACED: { zh: '按名册修改信息', en: 'Use the file’s value' },
  APPOINTED: { zh: '任书记', en: 'Became secretary' },
  MOVED_OUT: { zh: '转出至平台以外', en: 'Transferred off the platform' },
  DIED: { zh: '去世', en: 'Died' },
  SUSPENDED: { zh: '停止党籍', en: 'Suspended' },
  RESIGNED: { zh: '退党', en: 'Resigned' },
  REMOVED: { zh: '除名', en: 'Removed' },
  DISQUALIFIED: { zh: '取消预备党员资格', en: 'Probation cancelled' },
  OTHER_END: { zh: '其他原因出党', en: 'Left for other reasons' },
})
export type RosterAction = (typeof rosterActions)[number]

export const RosterChange = z.object({
  id: z.string(),
  kind: z.enum(rosterChangeKinds),
  name: z.string(),
  identityMasked: z.string(),
  branchName: z.string(),
  /** What differs, and why the change is not selected by default. */
  notes: z.array(Sentence),
  selected: z.boolean(),
  /** Null until the uploader says why a member left. */
  action: z.enum(rosterActions).nullable(),
  actions: z.array(z.enum(rosterActions)),
  /** The effective day. Null for an action that takes none. */
  on: Day.nullable(),
  /** Neither the file nor the uploader gave the exact day. */
  isDateAssumed: z.boolean(),
  /** Null until the change has been tried. */
  outcome: z.enum(['applied', 'failed', 'undone']).nullable(),
  problem: Sentence.nullable(),
})
export type RosterChange = z.output<typeof RosterChange>

export const listRosterChanges = operation({
  id: 'imports.listRosterChanges',
  method: 'GET',
  path: '/imports/:importId/roster-changes',
  summary: { zh: '查看名册更新的人员变动', en: 'List the changes that a roster update has found' },
  access: getImport.access,
  params: idParams('importId'),
  /** `q` searches the names of people and branches. */
  query: z.strictObject({
    kind: z.enum(rosterChangeKinds).optional(),
    q: text(100).optional(),
    offset: z.coerce.number().int().min(0).default(0),
    limit: PageQuery.shape.limit,
  }),
  returns: z.object({
    items: z.array(RosterChange),
    total: z.int(),
    counts: z.array(z.object({ kind: z.enum(rosterChangeKinds), total: z.int(), selected: z.int() })),
    /** Branches with members but without a row in the file. Their members are not listed as absent. */
    omittedBranches: z.int(),
  }),
  fails: ['WRONG_STATE'],
})

export const putRosterChanges = operation({
  id: 'imports.putRosterChanges',
  method: 'PUT',
  path: '/imports/:importId/roster-changes',
  summary: { zh: '勾选人员变动，填写办理方式和日期', en: 'Select changes of a roster update, and set their action and date' },
  access: getImport.access,
  params: idParams('importId'),
  /** An omitted value stays as it is. */
  body: z.strictObject({
    ids: z.array(line(64)).min(1).max(1000),
    selected: z.boolean().optional(),
    action: z.enum(rosterActions).optional(),
    on: Day.optional(),
  }),
  returns: getImport.returns,
  fails: ['WRONG_STATE', 'DATES_DISAGREE'],
})

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {
  'imports.changes.selected': { zh: '勾选名册更新的人员变动', en: 'Select changes of a roster update' },
}
