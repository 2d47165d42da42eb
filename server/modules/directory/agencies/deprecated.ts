/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookSetter } from '#platform'
import { registerSyncHook } from './syncRegister.ts'

/** @deprecated Use `registerSyncHook` in `Module.hooks`. */
export const provideRegisterSync = legacyHookSetter(registerSyncHook)
/** @deprecated Use `selectAllPlaces`. */
export { selectAllPlaces as placesAll } from './nodes.ts'
/** @deprecated Use `getAgencyAreaCode`. */
export { getAgencyAreaCode as areaOf } from './read.ts'
/** @deprecated Use `audiencePathOf`. */
export { audiencePathOf as reachOf } from './nodes.ts'
/** @deprecated Use `withPredecessorIds`. */
export { withPredecessorIds as andSucceeded } from './nodes.ts'
/** @deprecated Use `selectAgencyAncestry`. */
export { selectAgencyAncestry as agencyPlacesOf } from './nodes.ts'
/** @deprecated Use `listResponsibleAgencies`. */
export { listResponsibleAgencies as listAnswering } from './read.ts'
/** @deprecated Use `updateAgencyContacts`. */
export { updateAgencyContacts as sayOfAgencies } from './read.ts'
