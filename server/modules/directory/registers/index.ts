/** Registers (名册): lists of things such as stations, rooms and teachers, defined in procedures/registers. */
import { registerSyncHook } from '#modules/directory/agencies'
import { lazySeed, type Module, transact } from '#platform'
import { reopenedAgenciesProjection } from './references.ts'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { addMissingStationEntries, syncStations } from './stations.ts'
import { tables } from './tables.ts'

export { isClosedOn, listClosedHalves, type OpeningTimes } from './closingDays.ts'
export { addDemoEntries } from './demo/seed.ts'
export { demoPersonName, listDemoWorkplaces } from './demo/workplaces.ts'
export { entryEvents, isWrittenBy, versionsWrittenHook } from './events.ts'
export { mergeEntry } from './merge.ts'
export { programmeAwardsHook } from './programmePlaces.ts'
export { findGrid, listMapEntries } from './spatialQueries.ts'
export {
  type Entry as RegisterEntry,
  findSelectableEntry,
  isActiveIn,
  listScopedEntries as listRegister,
  listSelectableEntries,
  type SelectableEntry,
  matchesEntry,
} from './read.ts'
export { resolveRegisterForWrite as registerToKeep, resolveRegisterForRead as registerToRead } from './routes.ts'
export { putRows as putRegisterRows, type RegisterRow, undoRows as undoRegisterRows } from './sheetImport.ts'
export { findDayInText, findShiftPeriod, findShiftTimes, lastDayOfShift, parseShiftHours, shiftAnswersOf, splitNames } from './shifts.ts'
export { removeEntry, replaceName, saveEntry } from './write.ts'

export const registers: Module = {
  name: 'registers',
  tables,
  handlers: routes,
  projections: [reopenedAgenciesProjection],
  hooks: [registerSyncHook.implement(syncStations)],
  // Fills the register of stations at start-up for an installation that predates it.
  async whileOpen({ pool }) {
    await transact(pool, addMissingStationEntries)
    return () => {}
  },
  async seed(ctx, services) {
    await addMissingStationEntries(ctx)
    await seed(ctx, services)
  },
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
export * from './deprecated.ts'
