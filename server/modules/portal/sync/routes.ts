import * as packages from '#contract/portal/packages'
import * as contract from '#contract/portal/sync'
import { done, handle, type RouteHandler, handleInBatches, handleInSteps, type Services } from '#platform'
import { listConflicts, settleConflict } from './conflicts.ts'
import { deliverPackage, deliverFile } from './packageDeliver.ts'
import { platformKeys, putDeviceKey } from './packageKeys.ts'
import { getSnapshotPage } from './snapshot.ts'
import { executeCommandBatch } from './batch.ts'

/** A package has up to 200 commands, so only a few run at once to keep other requests fast. */
const packageLimit = { atOnce: 3, mostWaiting: 200 }

/** Decrypting a file keeps several copies of it in memory. */
const fileLimit = { atOnce: 1, mostWaiting: 24 }

/** Maximum number of commands per transaction. */
const maxBatchSize = 50

export function routes(services: Services): RouteHandler[] {
  return [
    handleInBatches(contract.putAct, maxBatchSize, (ctx, calls) => executeCommandBatch(services, ctx, calls)),
    handle(contract.getShelf, (ctx, { query }) => getSnapshotPage(ctx, services.perform, query.since)),
    handle(contract.listConflicts, (ctx, { node }) => listConflicts(ctx, services.perform, node)),
    handle(contract.settleConflict, (ctx, { node, params, body }) =>
      done(settleConflict(ctx, services.perform, node, params.conflictId, body.keep, body.version)),
    ),
    handle(packages.getPackageKeys, () => Promise.resolve(platformKeys(services.secrets))),
    handle(packages.putDeviceKey, (ctx, { body }) => putDeviceKey(ctx, services.secrets, body)),
    handle(
      packages.putPackage,
      (ctx, { params, query, body }) => deliverPackage(ctx, services, params.packageId, body.sealed, query.keptAt),
      packageLimit,
    ),
    handleInSteps(
      packages.putPackedFile,
      ({ params, query, body }, within) => done(deliverFile(within, services, params.fileId, body, query.keptAt)),
      fileLimit,
    ),
  ]
}
