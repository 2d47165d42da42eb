/**
 * 站点主机: what a station node answers by itself, beside the queue of public-services/stations.ts (docs/adr/0031). The platform has none of these operations, so they are not in
 * its list or its OpenAPI file.
 */
import { z } from 'zod'
import { operation } from './operation.ts'
import { mostSealedBytes } from './portal/packages.ts'
import { Done, Id, idParams } from './schemas.ts'

/** A node sets this cookie with the pages it passes on. It holds the platform's own address. */
export const nodeCookie = 'yigongli-node'
/** On what a node answers by itself, which says nothing of whether the platform is reached. */
export const nodeHeader = 'x-station-node'

/** Whoever the platform lets at this office's queue. */
const ofDesks = { may: 'handle:case', within: 'organisationId', expect: {} } as const

/** A line for the other clerks, encrypted with the key of `cases.getCounterKey`. */
const Note = z.string().max(4000).nullable()

/** One sealed act or file in the node's keeping, under the id of that act or file. `paused`: its session has ended, and it waits for its clerk to sign in again. */
export const Parcel = z.object({ id: Id, note: Note, stands: z.enum(['waiting', 'paused', 'refused', 'arrived']) })

export const listParcels = operation({
  id: 'node.listParcels',
  method: 'GET',
  path: '/node/:organisationId/parcels',
  summary: { zh: '站点主机替本单位保管的件', en: 'What the node keeps for this office' },
  access: ofDesks,
  params: idParams('organisationId'),
  /** `reached`: the platform answered when the node last asked. */
  returns: z.object({ items: z.array(Parcel), reached: z.boolean() }),
})

/** Answered once it is on the node's disk. A clerk's parcels are delivered in the order in which they came; the same id again changes nothing. */
export const putParcel = operation({
  id: 'node.putParcel',
  method: 'PUT',
  path: '/node/:organisationId/parcels/:parcelId',
  summary: { zh: '交给站点主机保管、代送', en: 'Give the node something to keep and deliver' },
  access: ofDesks,
  params: idParams('organisationId', 'parcelId'),
  /** `packageId`: null for a file. */
  body: z.strictObject({ packageId: Id.nullable(), sealed: z.string().min(1).max(mostSealedBytes), note: Note }),
  bodyLimit: mostSealedBytes + 10_000,
  returns: Done,
  fails: ['STORAGE_FULL'],
})

/** Only of one that was refused: what still waits cannot be taken away. */
export const removeParcel = operation({
  id: 'node.removeParcel',
  method: 'DELETE',
  path: '/node/:organisationId/parcels/:parcelId',
  summary: { zh: '退回的件已经有人看过', en: 'Somebody has seen to what was refused' },
  access: ofDesks,
  params: idParams('organisationId', 'parcelId'),
  returns: Done,
})
