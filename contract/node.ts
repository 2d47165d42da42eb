/**
 * Operations that a station node (站点主机) serves itself, besides the queue in public-services/stations.ts (docs/adr/0031). The platform
 * does not serve them, so they are not in its operation list or OpenAPI file.
 */
import { z } from 'zod'
import { operation } from './operation.ts'
import { mostSealedBytes } from './portal/packages.ts'
import { Done, Id, idParams } from './schemas.ts'

/** A node sets this cookie on the pages that it proxies. Its value is the platform's own address. */
export const nodeCookie = 'yigongli-node'
/** Marks a response made by the node itself. Such a response does not show that the platform is reachable. */
export const nodeHeader = 'x-station-node'

/** Users whom the platform allows to work this office's queue. */
const clerkAccess = { may: 'handle:case', within: 'organisationId', expect: {} } as const

/** A short note for the other clerks, encrypted with the key from `cases.getCounterKey`. */
const Note = z.string().max(4000).nullable()

/**
 * An encrypted offline command or file stored on the node, under the same id. `paused`: the session expired, so the clerk must sign in
 * again.
 */
export const Parcel = z.object({ id: Id, note: Note, stands: z.enum(['waiting', 'paused', 'refused', 'arrived']) })

export const listParcels = operation({
  id: 'node.listParcels',
  method: 'GET',
  path: '/node/:organisationId/parcels',
  summary: { zh: '查询站点主机为本单位暂存的数据', en: 'List the parcels that the node stores for an office' },
  access: clerkAccess,
  params: idParams('organisationId'),
  /** `reached` is true if the node's last request to the platform got a response. */
  returns: z.object({ items: z.array(Parcel), reached: z.boolean() }),
})

/** Responds once the parcel is on the node's disk. A clerk's parcels are delivered in arrival order. Repeating an id has no effect. */
export const putParcel = operation({
  id: 'node.putParcel',
  method: 'PUT',
  path: '/node/:organisationId/parcels/:parcelId',
  summary: { zh: '提交数据由站点主机暂存并转发', en: 'Store a parcel on the node for delivery' },
  access: clerkAccess,
  params: idParams('organisationId', 'parcelId'),
  /** `packageId`: null for a file. */
  body: z.strictObject({ packageId: Id.nullable(), sealed: z.string().min(1).max(mostSealedBytes), note: Note }),
  bodyLimit: mostSealedBytes + 10_000,
  returns: Done,
  fails: ['STORAGE_FULL'],
})

/** Only rejected parcels can be removed, not pending ones. */
export const removeParcel = operation({
  id: 'node.removeParcel',
  method: 'DELETE',
  path: '/node/:organisationId/parcels/:parcelId',
  summary: { zh: '清除已处理的退回件', en: 'Remove a rejected parcel after handling it' },
  access: clerkAccess,
  params: idParams('organisationId', 'parcelId'),
  returns: Done,
})
