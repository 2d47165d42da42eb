/** Persons: records of natural persons, whether they have an account or were served at a counter. */
import { type Module, newPostHook } from '#platform'
import { tables } from './tables.ts'
import { applyDeathJob, refreshFollowUpsJob } from './deaths.ts'
import { listFollowUpTasks } from './followUps.ts'
import { checkNewPost } from './newPosts.ts'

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
export { listDeceasedIds, memberIdsHook, recordDeaths, selectDeathIds, withdrawDeaths } from './deaths.ts'
export { checkNewPost, describeDeceasedHolder } from './newPosts.ts'

export const persons: Module = {
  name: 'persons',
  tables,
  hooks: [newPostHook.implement(checkNewPost)],
  jobs: () => [applyDeathJob, refreshFollowUpsJob],
  tasks: listFollowUpTasks,
}
export * from './deprecated.ts'
