/** Cadres (干部): personnel files, their facts, the establishment, and access control for them. Intranet only. */
import { followingMoves } from '#modules/directory/organisations'
import type { Module } from '#platform'
import { toDecide } from './archive/ages.ts'
import { dossierRoutes } from './dossierRoutes.ts'
import { routes } from './routes.ts'
import { toNote } from './sealed.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'
import { approvalHooks, toImport } from './approvalRequests.ts'

export {
  accountsNear,
  addFact,
  at,
  type Cadre,
  endFact,
  type Fact,
  factsOf,
  filesOf,
  getFile,
  isNear,
  isNearAny,
  type NewFact,
  putFile,
} from './file.ts'
export { approvalForm } from './form/approval.ts'
export type { ApprovalForm } from './form/content.ts'
export { kinAmong } from './relatives.ts'
export { exported, look } from './auditedRead.ts'
export { demoOffice } from './demo/seed.ts'
export { unitsOf } from './units.ts'

export const cadres: Module = {
  name: 'cadres',
  tables,
  handlers: (services) => [...routes(services), ...dossierRoutes(services)],
  hooks: approvalHooks,
  projections: [
    followingMoves(
      'cadres',
      tables.map(({ table }) => table),
    ),
  ],
  tasks: async (ctx, keys) => [...(await toNote(ctx, keys)), ...(await toDecide(ctx, keys)), ...(await toImport(ctx, keys))],
  seed,
}
