/**
 * Relays parcels to the platform, as a phone relays packages for other users (docs/adr/0014). It uses the author's session, or else any
 * clerk's; the platform always runs the content as its author. Interrupted deliveries are repeated, and receipts make that safe.
 */
import type { ReturnsOf } from '#contract/operation'
import { getPackageKeys, putPackage, putPackedFile } from '#contract/portal/packages'
import { type ClerkSessions, sessionHashOf } from './authentication.ts'
import type { StationStore, StoredParcel } from './disk.ts'
import type { UpstreamResponse, Upstream } from './upstream.ts'

const monthMs = 30 * 86_400_000
/**
 * Retention by status. A delivered parcel stays listed so that its computer does not resubmit it. A clerk may delete a rejected one
 * earlier.
 */
const retentionMs = { waiting: Infinity, paused: Infinity, arrived: 86_400_000, refused: monthMs }
/**
 * Rejected parcels are retried, because the cause may go away: a raised quota, a platform upgrade, or a file uploaded by the author's
 * computer.
 */
const retryIntervalMs = 3_600_000

/**
 * Picks a clerk's next parcel in order of arrival: first one that is waiting or untried in their current session, then one due for retry.
 */
function nextParcelOf(disk: StationStore, sessions: ClerkSessions, owner: string): StoredParcel | undefined {
  const ownerSession = sessions.findSession(owner)
  const name = ownerSession && sessionHashOf(ownerSession)
  const undelivered = disk.state.parcels.filter((one) => one.owner === owner && one.stands !== 'arrived')
  return (
    undelivered.find(({ stands, triedIn }) => stands === 'waiting' || (name !== undefined && triedIn !== name)) ??
    undelivered.find(({ triedAt }) => triedAt <= Date.now() - retryIntervalMs)
  )
}

/** Maps the response to a status. A parcel from an ended session is paused for up to a month, until its author signs in again. */
function statusAfter({ status, body }: UpstreamResponse, canWaitForAuthor: boolean): StoredParcel['stands'] {
  const { refused = 0, code } = body as Partial<ReturnsOf<typeof putPackage>> & { code?: string }
  if (status === 200 && refused === 0) return 'arrived'
  return code === 'PACKAGE_SESSION_ENDED' && canWaitForAuthor ? 'paused' : 'refused'
}

/** Delivers a clerk's next parcel. @returns false if there is none, or it cannot be delivered now */
async function relayNextParcel(disk: StationStore, upstream: Upstream, sessions: ClerkSessions, owner: string): Promise<boolean> {
  const [parcel, ownerSession] = [nextParcelOf(disk, sessions, owner), sessions.findSession(owner)]
  const session = ownerSession ?? sessions.carrier
  if (parcel === undefined || session === undefined || !upstream.isUp) return false
  // Parcels stored by older versions have no `cameAt`.
  const { id, packageId, since: before, cameAt = before } = parcel as Omit<StoredParcel, 'cameAt'> & Partial<StoredParcel>
  const [sealed, query] = [disk.findSealed(id) ?? '', { keptAt: new Date(cameAt).toISOString() }]
  const response = await (packageId === null
    ? upstream.ask(putPackedFile, session, { params: { fileId: id }, query, body: sealed })
    : upstream.ask(putPackage, session, { params: { packageId }, query, body: { sealed } }))
  if (response === undefined) return false
  // The parcel waits until the clerk has replaced an issued password.
  if ((response.body as { code?: string }).code === 'PASSWORD_CHANGE_NEEDED') return false
  if (response.status === 401) {
    sessions.forget(session)
    return true
  }
  const stands = statusAfter(response, ownerSession === undefined && cameAt > sessions.platformMs - monthMs)
  const since = stands === parcel.stands ? before : Date.now()
  const tried = { ...parcel, stands, since, triedAt: Date.now(), triedIn: sessionHashOf(session) }
  const updated = stands === 'arrived' ? { ...tried, note: null, bytes: 0 } : tried
  disk.keep({ parcels: disk.state.parcels.map((one) => (one.id === id ? updated : one)) })
  return true
}

/** Delivers parcels round-robin by clerk. A stuck parcel blocks that clerk's later ones, because a step must not arrive before its case. */
export async function relayParcels(disk: StationStore, upstream: Upstream, sessions: ClerkSessions): Promise<void> {
  // Any response, even a rejection, shows that the connection is back.
  if (!upstream.isUp) await upstream.ask(getPackageKeys, {}, { params: {}, patience: 8000 })
  for (let madeProgress = true; madeProgress;) {
    madeProgress = false
    for (const owner of new Set(disk.state.parcels.map((one) => one.owner)))
      if (await relayNextParcel(disk, upstream, sessions, owner)) madeProgress = true
  }
  disk.keep({ parcels: disk.state.parcels.filter(({ stands, since }) => since > Date.now() - retentionMs[stands]) })
  disk.sweep()
}
