/** Boards 大屏看板: the boards of the big screen, and the walls that show them without a session. */
import { boardKeys } from '#contract/command/boards'
import { incidentCountsHook } from '#modules/portal/overview'
import { lazySeed, type Module, nodeHistory, areaSetting } from '#platform'
import { countIncidents } from './incidentCounts.ts'
import { routes } from './routes.ts'

export const boards: Module = {
  name: 'boards',
  tables: [
    { table: 'boards.pairing', placement: 'local', open: 'no persons; written before authentication, read by code' },
    {
      table: 'boards.wall',
      placement: 'local',
      values: { board: boardKeys },
      open: 'no persons; read by the poller without a post',
      references: { unit_id: nodeHistory, area_code: areaSetting },
    },
  ],
  handlers: routes,
  hooks: [incidentCountsHook.implement(countIncidents)],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  // The history adds demo users.
  seedHistory: lazySeed(async () => (await import('./demo/seed.ts')).seed),
}
