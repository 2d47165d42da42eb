/** Identity: signing in, posts and devices, notifications and files, said in the field's words. The platform does the work. */
import { provideOffices } from '#organisations'
import type { Module } from '#platform'
import { knowActs } from './acts.ts'
import { agreementRoutes, tellAgreements } from './agreements.ts'
import { auditRoutes } from './auditRoutes.ts'
import { fileRoutes } from './files.ts'
import { postRoutes } from './held.ts'
import { inboxRoutes } from './inbox.ts'
import { giveToRegistered, takeBackFirstSteps } from './offices.ts'
import { routes } from './routes.ts'
import { seed } from './seed.ts'

export { addActs } from './acts.ts'
export { type WatchedWish, watchedWishes } from './agreements.ts'

export const identity: Module = {
  name: 'identity',
  tables: [
    {
      table: 'identity.demo_person',
      placement: 'reference',
      values: { face: ['mobile', 'console', 'screen'] },
      open: 'invented people, shown on the sign-in page',
    },
  ],
  handlers(services) {
    knowActs(services.operations)
    return [routes, postRoutes, agreementRoutes, inboxRoutes, fileRoutes, auditRoutes].flatMap((part) => part(services))
  },
  provides: () => provideOffices(giveToRegistered),
  projections: [tellAgreements, takeBackFirstSteps],
  seed,
}
