/** Warnings 预警: rules on figures and equipment, each with an owner. A warning ends when its cause does. */
import { incidentLevels } from '#contract/command/alarms'
import * as contract from '#contract/command/warnings'
import { actionTargetsHook } from '#modules/command/incidents'
import { lazySeed, done, handle, type Module, nodeHistory, nodeReference, sql, areaSetting, areaHistory } from '#platform'
import { evaluateJob } from './evaluate.ts'
import { findWarningTarget, listWarnings, warningTasks } from './read.ts'
import { deleteRule, listRules, previewRule, putRule } from './rules.ts'

export { listWarningAlarms } from './read.ts'

const values = { indicator: contract.warningIndicators, level: incidentLevels }
const open = 'no persons; read by area, also by walls without a post'

export const warnings: Module = {
  name: 'warnings',
  tables: [
    {
      table: 'warnings.rule',
      placement: 'local',
      values: { ...values, scope: contract.warningScopes },
      open,
      references: {
        unit_id: nodeReference({
          on: ['merged', 'closed'],
          policy: 'follow',
          set: sql`version = version + 1`,
          what: { zh: '条预警规则', en: 'warning rules' },
        }),
        area_code: areaSetting,
      },
    },
    {
      table: 'warnings.warning',
      placement: 'local',
      values: { ...values, end_reason: contract.warningEndReasons },
      open,
      references: { unit_id: nodeHistory, area_code: areaHistory },
    },
  ],
  handlers: () => [
    handle(contract.listWarnings, (ctx, { query }) => listWarnings(ctx, query)),
    handle(contract.listWarningRules, listRules),
    handle(contract.previewWarningRule, (ctx, { body }) => previewRule(ctx, body)),
    handle(contract.putWarningRule, (ctx, { params, body }) => done(putRule(ctx, params.warningRuleId, body))),
    handle(contract.deleteWarningRule, (ctx, { params }) => done(deleteRule(ctx, params.warningRuleId))),
  ],
  hooks: [actionTargetsHook.implement('WARNING', findWarningTarget)],
  tasks: warningTasks,
  jobs: () => [evaluateJob],
  seedHistory: lazySeed(async () => (await import('./demo/seed.ts')).seedHistory),
}
