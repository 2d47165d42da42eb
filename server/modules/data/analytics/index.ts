/** The big-data centre 大数据中心: answers questions from the facts that the modules declare, and shares the answers. */
import { analysisAudiences, pinTargets } from '#contract/data/analytics'
import { lazySeed, type Module, nodeDerived, nodeHistory, nodeReference, sql, postHolder } from '#platform'
import { routes } from './routes.ts'
import { changesProjection } from './store/changes.ts'
import { jobs } from './store/refresh.ts'

export { listScreenPins } from './analyses.ts'
export { tableLabel } from './catalogue/labels.ts'
export { describeAnswer, excelFormats, toCell } from './exports.ts'
export { answerFigureQuestion } from './figureQuestion.ts'
export { createInterpreter } from './interpret/interpret.ts'
export { findRecordList } from './model.ts'
export { resolvePeriod, toMonthNumber, toMonthText } from './months.ts'
export { answerQuestion, type Asker, assertSubjectsReady } from './query/answer.ts'
export { describeMetric, getSubject, planQuestion } from './query/plan.ts'
export { isOfType, qualityEventTypes, qualityRules, registerAnalytics, subjects } from './registry.ts'
export { exportLimit } from './routes.ts'
export { listSubjectsFor, resolveScope } from './scope.ts'
export { listDatasets } from './store/datasets.ts'
export { activateDatasets } from './store/partitions.ts'
export * from './deprecated.ts'

export const analytics: Module = {
  name: 'analytics',
  tables: [
    { table: 'analytics.dataset', placement: 'local', open: 'no persons' },
    { table: 'analytics.partition', placement: 'local', open: 'no persons' },
    { table: 'analytics.stale', placement: 'local', open: 'no persons', references: { node_id: nodeDerived } },
    {
      table: 'analytics.analysis',
      placement: 'local',
      values: { audience: analysisAudiences },
      open: 'no persons except the author; read by lower units and the public',
      references: { node_id: nodeHistory, account_id: postHolder },
    },
    {
      table: 'analytics.pin',
      placement: 'local',
      values: { target: pinTargets },
      open: 'no persons',
      references: { owner_id: nodeHistory },
    },
    {
      table: 'analytics.api_key',
      placement: 'local',
      open: 'no persons except the issuing officer; read before authentication',
      references: {
        node_id: nodeReference({
          on: ['merged', 'dissolved', 'closed'],
          policy: 'end',
          isLive: () => sql`t.key_hash is not null`,
          set: sql`key_hash = null`,
          undo: { policy: 'keep', warning: { zh: '数据共享密钥须重新申请。', en: 'API keys must be requested again.' } },
          what: { zh: '个数据共享密钥', en: 'API keys' },
        }),
      },
    },
  ],
  handlers: routes,
  projections: [changesProjection],
  jobs,
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
