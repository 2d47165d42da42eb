/** Persons: records of natural persons, whether they have an account or were served at a counter. */
import type { Module } from '#platform'
import { tables } from './tables.ts'
import { applyDeathJob, refreshFollowUpsJob } from './deaths.ts'
import { listFollowUpTasks } from './followUps.ts'

export {
  listOwnCaseCounties,
  addPersonCounty,
  type PersonRecord,
  ensureOwnPerson,
  ensureVerifiedPerson,
  findAccountPerson,
  declareIdentityNumber,
  renameUnverifiedPerson,
} from './person.ts'
export { memberIdsHook, recordDeaths, selectDeathIds, withdrawDeaths } from './deaths.ts'

export const persons: Module = {
  name: 'persons',
  tables,
  jobs: () => [applyDeathJob, refreshFollowUpsJob],
  tasks: listFollowUpTasks,
}
export * from './deprecated.ts'
