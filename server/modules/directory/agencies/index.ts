/** Agencies (办事机构): government offices and stations by area, and the matters that each is responsible for. */
import { lazySeed, type Module, transact } from '#platform'
import { routes } from './routes.ts'
import { agencyId, seedMissingAgencies, seed, seedPart } from './seed.ts'
import { tables } from './tables.ts'

export { agencyId }
export {
  agenciesAbove,
  agenciesOf,
  selectAgencyAncestry,
  withPredecessorIds,
  withPredecessors,
  findPlaces,
  findPlacesNamed,
  placeName,
  selectAllPlaces,
  placesWithin,
  audiencePathOf,
  searchAgencies,
  successorOf,
} from './nodes.ts'
export { findAgency, getAgencyAreaCode, listResponsibleAgencies, type Office, officesFor, updateAgencyContacts } from './read.ts'
export { assertServed, findCatalogueOffice, findServedArea, findTopArea } from './servedArea.ts'
export { findStandIn, isStaffed, receiverOf, staffOf } from './staffing.ts'
export { isOpenStation, stationDefinition } from './stations.ts'
export { closingWorkHook } from './close.ts'
export { areaWorkHook } from './areaChanges/plan.ts'
export { openAreaOffices, renameAgencies, withdrawArea } from './editAreas.ts'
export { getBounds, getMapBounds } from './bounds.ts'
export {
  type AgencyDetails,
  type AgencyRecord,
  assignMatter,
  closeUnusedAgency,
  findMattersProblem,
  listAgencyRecords,
  lockAgencies,
  writeAgency,
} from './save.ts'
export { registerSyncHook, syncRegister } from './syncRegister.ts'

export const seedAreaChanges = lazySeed(async () => (await import('./demo/areaChanges.ts')).seedAreaChanges)

export const agencies: Module = {
  name: 'agencies',
  tables,
  handlers: routes,
  // Creates the agencies at start-up for an installation that predates this module.
  async whileOpen({ pool }) {
    await transact(pool, seedMissingAgencies)
    return () => {}
  },
  seed,
  seedPart,
}

export * from './deprecated.ts'
