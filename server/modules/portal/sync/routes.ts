import * as packages from '#contract/portal/packages'
import * as contract from '#contract/portal/sync'
import { done, handle, type RouteHandler, handleInBatches, handleInSteps, type Services } from '#platform'
import { listConflicts, settleConflict } from './conflicts.ts'
import { deliver, deliverFile } from './packageDeliver.ts'
import { platformKeys, putDeviceKey } from './packageKeys.ts'
import { pageOf } from './snapshot.ts'
import { executeTogether } from './batch.ts'

/** A package holds up to two hundred acts: a few at a time, so that everything else stays fast. */
const packageLimit = { atOnce: 3, mostWaiting: 200 }

/** A sealed file is in memory several times while it is opened. */
const fileLimit = { atOnce: 1, mostWaiting: 24 }

/** Acts done in one transaction at most. */
const mostActs = 50

export function routes(services: Services): RouteHandler[] {
  return [
    handleInBatches(contract.putAct, mostActs, (ctx, calls) => executeTogether(services, ctx, calls)),
    handle(contract.getShelf, (ctx, { query }) => pageOf(ctx, services.perform, query.since)),
    handle(contract.listConflicts, (ctx, { node }) => listConflicts(ctx, node)),
    handle(contract.settleConflict, (ctx, { node, params, body }) =>
      done(settleConflict(ctx, services.perform, node, params.conflictId, body.keep)),
    ),
    handle(packages.getPackageKeys, () => Promise.resolve(platformKeys(services.secrets))),
    handle(packages.putDeviceKey, (ctx, { body }) => putDeviceKey(ctx, services.secrets, body)),
    handle(
      packages.putPackage,
      (ctx, { params, query, body }) => deliver(ctx, services, params.packageId, body.sealed, query.keptAt),
      packageLimit,
    ),
    handleInSteps(
      packages.putPackedFile,
      ({ params, query, body }, within) => done(deliverFile(within, services, params.fileId, body, query.keptAt)),
      fileLimit,
    ),
  ]
}
