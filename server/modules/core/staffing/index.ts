/** Finds the steps that no person can take, and asks the administrators to fill the missing posts. */
import { type Module, nodeDerived, nodePath } from '#platform'
import { listAppointmentTasks } from './tasks.ts'
import { recheckJob } from './vacancies.ts'

export { accountInUseHook, canSignInSql } from './signIn.ts'
export { formatShortage, formatStaffingNotice, listShortages, type RequiredStep, type Shortage } from './shortages.ts'
export {
  clearVacancies,
  listOpenVacancies,
  putVacancies,
  requestStaffingCheck,
  type StaffedWorkflow,
  staffedWorkflowsHook,
} from './vacancies.ts'

export const staffing: Module = {
  name: 'staffing',
  tables: [
    {
      table: 'staffing.vacancy',
      placement: 'local',
      open: 'ids and roles only; written by any submitter and read by administrators',
      references: { place_id: nodeDerived, steps: nodeDerived, place_path: nodePath },
    },
  ],
  handlers: () => [],
  tasks: listAppointmentTasks,
  jobs: (services) => [recheckJob(services)],
}
export * from './deprecated.ts'
