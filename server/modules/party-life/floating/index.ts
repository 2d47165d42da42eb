/** Floating members: departure, the electronic pass and reception by a host. Member, home and host share one record. */
import { floatingPeopleHook } from '#modules/party-life/meetings'
import type { Module } from '#platform'
import { followOthers, people } from './projections.ts'
import { jobs } from './jobs.ts'
import { followRecords } from './participations.ts'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'
import { tasksOf } from './pendingSteps.ts'

export { isRegisteredOut, ownRegistration, registrationAt as findRegistration, standing } from './parties.ts'
export { openSigned, signFile } from './exchange.ts'
export { listSettled } from './longStays.ts'
export { printCopy } from './passes.ts'
export { list as listFloating } from './read.ts'
export { findLetter } from './rows.ts'
export { welcomeGuests } from './guestAccess.ts'

export const floating: Module = {
  name: 'floating',
  tables,
  handlers: routes,
  // The meetings module is in a lower layer and cannot import this one, so it receives a provider.
  hooks: [floatingPeopleHook.implement(people)],
  projections: [followOthers, followRecords],
  jobs: () => jobs,
  tasks: tasksOf,
  seed,
}
