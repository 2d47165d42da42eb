/** Data quality 数据质量: runs the modules' rules, and gives the findings to the unit that can fix them. */
import * as contract from '#contract/data/quality'
import { lazySeed, done, handle, handleAuditedRead, type Module, nodeDerived, personHandledBy } from '#platform'
import { checkAllJob, checksProjection } from './check.ts'
import { confirmedFindings } from './confirmed.ts'
import { confirmRecord, listFindings, listQualityTasks, summarize } from './findings.ts'

export const quality: Module = {
  name: 'quality',
  tables: [
    {
      table: 'quality.finding',
      placement: 'local',
      values: { state: contract.findingStates },
      references: { organisation_id: nodeDerived, record_id: personHandledBy('the checks run again when the record changes') },
    },
  ],
  handlers: (services) => [
    handle(contract.getQualitySummary, async (ctx, { node }) => ({ items: await summarize(ctx, node) })),
    handleAuditedRead(contract.listFindings, services, (ctx, { node, query }) => listFindings(ctx, node, query)),
    handle(contract.confirmRecord, (ctx, { node, params, body }) => done(confirmRecord(ctx, node, params.findingId, body.reason))),
  ],
  hooks: [confirmedFindings],
  projections: [checksProjection],
  tasks: listQualityTasks,
  jobs: () => [checkAllJob],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
