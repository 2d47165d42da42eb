/** Station terminals 远程教育站点: pairing, weekly schedules, status reports, repair tasks and playout statistics. */
import { reportedFaults } from '#contract/media/terminals'
import { type Module, nodeReference, sql } from '#platform'
import { keepDemoTerminalsOnline, seed, seedPart } from './demo/seed.ts'
import { routes } from './routes.ts'
import { repairTasks } from './tasks.ts'

export { isPairedWithin, stateSql as terminalStateSql } from './terminals.ts'
export { displayIdOf, isDisplaySecret, PairingCodes } from './pairingCodes.ts'

export const terminals: Module = {
  name: 'terminals',
  tables: [
    { table: 'terminals.pairing', placement: 'local', open: 'no persons; written before authentication, read by code' },
    {
      table: 'terminals.terminal',
      placement: 'local',
      values: { fault: reportedFaults },
      references: {
        organisation_id: nodeReference({
          on: ['merged', 'dissolved'],
          policy: 'follow',
          path: 'path',
          set: sql`is_current = false`,
          what: { zh: '台电视终端', en: 'TV terminals' },
        }),
      },
    },
    { table: 'terminals.film', placement: 'reference', open: 'titles only; read through slots and plays' },
    {
      table: 'terminals.slot',
      placement: 'local',
      open: 'no persons; read by the levels below',
      references: {
        organisation_id: nodeReference({
          on: ['merged', 'dissolved'],
          policy: 'end',
          set: 'delete',
          undo: { policy: 'keep', warning: { zh: '定时播放须重新设置。', en: 'Scheduled screenings must be set up again.' } },
          what: { zh: '项定时播放', en: 'scheduled screenings' },
        }),
      },
    },
    { table: 'terminals.play', placement: 'local', open: 'no persons; read through the terminals in scope' },
  ],
  handlers: routes,
  tasks: repairTasks,
  jobs: ({ demo }) => (demo ? [keepDemoTerminalsOnline] : []),
  seed,
  seedPart,
}
