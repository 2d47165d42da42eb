/** Cadres (干部): personnel files, their facts, the establishment, and access control for them. Intranet only. */
import { createMovePathsProjection } from '#modules/directory/organisations'
import type { Module } from '#platform'
import { ageConflictTasks } from './archive/ages.ts'
import { dossierRoutes } from './dossierRoutes.ts'
import { routes } from './routes.ts'
import { emergencyOpeningTasks } from './sealed.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'
import { approvalHooks, approvedImportTasks } from './approvalRequests.ts'

export {
  listConflictedAccounts,
  addFact,
  officeColumns,
  type Cadre,
  endFact,
  type Fact,
  listCadreFacts,
  listCadreFiles,
  getFile,
  isOwnOrKinFile,
  includesOwnOrKinFile,
  type NewFact,
  putFile,
} from './file.ts'
export { exportApprovalForm } from './form/approval.ts'
export type { ApprovalForm } from './form/content.ts'
export { createKinResolver } from './relatives.ts'
export { logCadreListAccess, readCadreFileAudited } from './auditedRead.ts'
export { demoOffice } from './demo/seed.ts'
export { listUnitsAndPositions } from './units.ts'

export const cadres: Module = {
  name: 'cadres',
  tables,
  handlers: (services) => [...routes(services), ...dossierRoutes(services)],
  hooks: approvalHooks,
  projections: [
    createMovePathsProjection(
      'cadres',
      tables.map(({ table }) => table),
    ),
  ],
  tasks: async (ctx, keys) => [
    ...(await emergencyOpeningTasks(ctx, keys)),
    ...(await ageConflictTasks(ctx, keys)),
    ...(await approvedImportTasks(ctx, keys)),
  ],
  seed,
}
export * from './deprecated.ts'
