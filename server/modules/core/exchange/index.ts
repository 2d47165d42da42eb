/**
 * Data exchange between the extranet and the intranet. Carries notices out of the intranet, the organisation tree and rosters into it, and
 * other modules' streams. See README.md.
 */
import { findings } from '#contract/core/exchange'
import { type Module, nodeDerived, nodeHistory, personHistory } from '#platform'
import { applyItemsJob } from './inbound.ts'
import { watchFoldersJob } from './folders.ts'
import { noticeStream, noticePublicationStream } from './notice.ts'
import { rosterChangesProjection, rosterStream, sendRostersJob } from './roster.ts'
import { exchangeHandlers } from './routes.ts'
import { exchangeTasks } from './status.ts'
import { streamsHook } from './streams.ts'

export { applyItemsJob }
export { describeFile } from './describe.ts'
export { backupDays } from './retention.ts'
export { releaseNotice, findPublicationPeriod, activeNotices, noticeShownHook, withdrawNotice } from './notice.ts'
export { pairDemo } from './roster.ts'
export { isPaired, sendToOtherZone, sizeLimitBytes, type Stream, streamsHook } from './streams.ts'

export const exchange: Module = {
  name: 'exchange',
  tables: [
    { table: 'exchange.link', placement: 'local', open: 'public keys and stamps', references: { offered_by: personHistory } },
    {
      table: 'exchange.outgoing',
      placement: 'local',
      open: 'encrypted; written in the transaction of any caller',
      sealed: [{ column: 'value_sealed' }],
    },
    {
      table: 'exchange.package',
      placement: 'local',
      open: 'encrypted; covers all counties',
      sealed: [{ column: 'letter_sealed' }],
      references: { made_by: personHistory },
    },
    { table: 'exchange.held', placement: 'local', open: 'no persons' },
    { table: 'exchange.incoming', placement: 'local', open: 'encrypted; covers all counties', sealed: [{ column: 'value_sealed' }] },
    { table: 'exchange.journal', placement: 'local', open: 'no persons', values: { code: findings } },
    {
      table: 'exchange.notice',
      placement: 'reference',
      master: 'intranet',
      open: 'released to the public',
      references: { organisation_id: nodeHistory },
    },
    { table: 'exchange.notice_shown', placement: 'reference', master: 'extranet', open: 'no persons' },
    { table: 'exchange.roster_due', placement: 'local', open: 'no persons', references: { organisation_id: nodeDerived } },
  ],
  hooks: [
    streamsHook.implement(noticeStream.name, noticeStream),
    streamsHook.implement(noticePublicationStream.name, noticePublicationStream),
    streamsHook.implement(rosterStream.name, rosterStream),
  ],
  projections: [rosterChangesProjection],
  handlers: exchangeHandlers,
  tasks: exchangeTasks,
  jobs: (services) => [
    applyItemsJob(services),
    watchFoldersJob(services),
    ...(services.zone === 'extranet' ? [sendRostersJob(services)] : []),
  ],
}

export * from './deprecated.ts'
