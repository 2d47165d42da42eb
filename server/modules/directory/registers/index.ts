/** Registers (名册): lists of things such as stations, rooms and teachers, defined in procedures/registers. */
import { registerSyncHook } from '#modules/directory/agencies'
import { type Module, transact } from '#platform'
import { followOrganisations } from './projections.ts'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { fillOnce, syncStations } from './stations.ts'
import { tables } from './tables.ts'

export { findGrid, listDrawn } from './spatialQueries.ts'
export { type Entry as RegisterEntry, findOffered, list as listRegister, listOffered, type Offered } from './read.ts'
export { toKeep as registerToKeep, toRead as registerToRead } from './routes.ts'
export { putRows as putRegisterRows, type RegisterRow, replaceName, undoRows as undoRegisterRows } from './write.ts'

export const registers: Module = {
  name: 'registers',
  tables,
  handlers: routes,
  projections: [followOrganisations],
  hooks: [registerSyncHook.implement(syncStations)],
  // Fills the register of stations at start-up for an installation that predates it.
  async whileOpen({ pool }) {
    await transact(pool, fillOnce)
    return () => {}
  },
  async seed(ctx, services) {
    await fillOnce(ctx)
    await seed(ctx, services)
  },
}
