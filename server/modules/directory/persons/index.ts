/** Persons: records of natural persons, whether they have an account or were served at a counter. */
import { type Module, newPostHook } from '#platform'
import { tables } from './tables.ts'
import { applyDeathJob, checkNewPost, refreshFollowUpsJob } from './deaths.ts'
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
export {
  checkNewPost,
  describeDeceasedHolder,
  listDeceasedIds,
  memberIdsHook,
  recordDeaths,
  selectDeathIds,
  withdrawDeaths,
} from './deaths.ts'

export const persons: Module = {
  name: 'persons',
  tables,
  hooks: [newPostHook.implement(checkNewPost)],
  jobs: () => [applyDeathJob, refreshFollowUpsJob],
  tasks: listFollowUpTasks,
}
export * from './deprecated.ts'
