/** Warnings (预警): a jurisdiction's rules on figures and equipment. A warning lasts as long as its cause. */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { AreaCode, Done, Id, idParams, line, Moment, page, PageQuery, Sentence, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { incidentLevels } from './alarms.ts'
import { commandAccess } from './jurisdictions.ts'

export const warningIndicators = vocabulary({
  STOCK_LOW: { zh: '低于最低库存的物资', en: 'Supplies below their minimum' },
  EQUIPMENT_BROKEN: { zh: '待修或停用的设备', en: 'Equipment out of order' },
  TERMINALS_FAILING: { zh: '故障的远程教育终端', en: 'Failing terminals' },
  TERMINALS_OFFLINE: { zh: '离线的远程教育终端', en: 'Offline terminals' },
  CASES_LATE: { zh: '超期的群众办件', en: 'Overdue applications' },
  REPORTS_LATE: { zh: '超时的随手拍', en: 'Overdue issue reports' },
  REPORTS_OPEN: { zh: '在办的随手拍', en: 'Open issue reports' },
  REPORTS_REPEATED: { zh: '本月重复反映的随手拍', en: 'Recurring issue reports this month' },
  DUTIES_MISSED: { zh: '本月逾期的组织生活事项', en: 'Overdue party tasks this month' },
})
export type WarningIndicator = (typeof warningIndicators)[number]

/** Only party posts define and see these. */
export const partyIndicators: readonly WarningIndicator[] = ['DUTIES_MISSED']

export const warningScopes = vocabulary({
  AREA: { zh: '本辖区合计', en: 'The whole area' },
  CHILDREN: { zh: '各下级地区', en: 'Each area one level below' },
})

export const warningStates = vocabulary({
  ACTIVE: { zh: '预警中', en: 'Active' },
  ENDED: { zh: '已解除', en: 'Ended' },
})

export const warningEndReasons = vocabulary({
  RECOVERED: { zh: '指标已恢复', en: 'The figure recovered' },
  RULE_CHANGED: { zh: '规则已停用或调整', en: 'The rule was switched off or changed' },
})

/** A warning is raised while the indicator is at or above the threshold. */
const Condition = z.strictObject({
  indicator: z.enum(warningIndicators),
  scope: z.enum(warningScopes),
  threshold: z.int().min(1).max(1_000_000),
})
export type WarningCondition = z.output<typeof Condition>

const RuleContent = Condition.extend({
  name: line(40),
  level: z.enum(incidentLevels),
  /** The unit that gets a task for each warning. */
  unitId: Id,
  isEnabled: z.boolean(),
})
const Rule = z.object({ ...RuleContent.shape, id: Id, unitName: z.string(), activeCount: z.int(), version: Version })
export type WarningRule = z.output<typeof Rule>

/** Null for a count of residents' reports below county level, where it could identify a reporter. */
const Value = z.int().nullable()

const Warning = z.object({
  id: Id,
  ruleName: z.string(),
  /** The indicator and its figure. */
  summary: Sentence,
  level: z.enum(incidentLevels),
  areaCode: AreaCode,
  areaName: z.string(),
  unitId: Id,
  unitName: z.string(),
  threshold: z.int(),
  /** The latest figure while it was active. */
  value: Value,
  raisedAt: Moment,
  endedAt: Moment.nullable(),
  endReason: z.enum(warningEndReasons).nullable(),
})
export type Warning = z.output<typeof Warning>

export const listWarnings = listOperation({
  id: 'warnings.listWarnings',
  method: 'GET',
  path: '/command/warnings',
  summary: { zh: '查询本辖区和本单位负责的预警', en: 'List the warnings in the jurisdiction and those that the caller’s unit owns' },
  access: commandAccess,
  /** `q` searches the names of the rule, the area and the owner. Newest first. */
  query: PageQuery.extend({
    state: z.enum(warningStates).default('ACTIVE'),
    q: line(60).optional(),
    level: z.enum(incidentLevels).optional(),
    areaCode: AreaCode.optional(),
  }),
  sorts: ['ruleName', 'areaName', 'raisedAt'],
  returns: page(Warning),
})

export const listWarningRules = operation({
  id: 'warnings.listRules',
  method: 'GET',
  path: '/command/warning-rules',
  summary: { zh: '查询本辖区的预警规则', en: 'List the warning rules of the jurisdiction' },
  access: commandAccess,
  /** Both are empty at a post without a jurisdiction. */
  returns: z.object({
    items: z.array(Rule),
    /** The units that can own a rule: the area's agencies and leading party organisation, if they have officers. */
    owners: z.array(z.object({ id: Id, name: z.string(), isParty: z.boolean() })),
  }),
})

export const previewWarningRule = operation({
  id: 'warnings.previewRule',
  method: 'POST',
  onlyReads: true,
  path: '/command/warning-rules/preview',
  summary: { zh: '试算预警规则', en: 'List the warnings that a rule would raise now' },
  access: commandAccess,
  body: Condition,
  returns: z.object({ checkedAreas: z.int(), items: z.array(z.object({ areaCode: AreaCode, areaName: z.string(), value: Value })) }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putWarningRule = operation({
  id: 'warnings.putRule',
  method: 'PUT',
  path: '/command/warning-rules/:warningRuleId',
  summary: { zh: '新建、修改或停用预警规则', en: 'Create, change or switch off a warning rule, and evaluate it at once' },
  access: commandAccess,
  params: idParams('warningRuleId'),
  /** `version` is the one last read. Omit it for a new rule. */
  body: RuleContent.extend({ version: Version.optional() }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION'],
})

export const deleteWarningRule = operation({
  id: 'warnings.deleteRule',
  method: 'DELETE',
  path: '/command/warning-rules/:warningRuleId',
  summary: { zh: '删除预警规则（保留预警记录）', en: 'Delete a warning rule; its warnings end and stay on record' },
  access: commandAccess,
  params: idParams('warningRuleId'),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE'],
})

export const apiTag = { name: 'warnings', description: '预警 / Warnings' }

export const auditNames = {
  'warnings.rule.saved': { zh: '保存预警规则', en: 'Save a warning rule' },
  'warnings.rule.deleted': { zh: '删除预警规则', en: 'Delete a warning rule' },
  'warnings.warning.raised': { zh: '触发预警', en: 'Raise a warning' },
  'warnings.warning.ended': { zh: '解除预警', en: 'End a warning' },
}
