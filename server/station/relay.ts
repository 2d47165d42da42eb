/**
 * Relays parcels to the platform, as a phone relays packages for other users (docs/adr/0014). It uses the author's session, or else any
 * clerk's; the platform always runs the content as its author. Interrupted deliveries are repeated, and receipts make that safe.
 */
import type { ReturnsOf } from '#contract/operation'
import { getPackageKeys, putPackage, putPackedFile } from '#contract/portal/packages'
import { type Desks, nameOf } from './authentication.ts'
import type { Disk, Held } from './disk.ts'
import type { Answer, Line } from './upstream.ts'

const month = 30 * 86_400_000
/**
 * Retention by status. A delivered parcel stays listed so that its computer does not resubmit it. A clerk may delete a rejected one
 * earlier.
 */
const keptMilliseconds = { waiting: Infinity, paused: Infinity, arrived: 86_400_000, refused: month }
/**
 * Rejected parcels are retried, because the cause may go away: a raised quota, a platform upgrade, or a file uploaded by the author's
 * computer.
 */
const againMilliseconds = 3_600_000

/**
 * Picks a clerk's next parcel in order of arrival: first one that is waiting or untried in their current session, then one due for retry.
 */
function nextOf(disk: Disk, desks: Desks, owner: string): Held | undefined {
  const own = desks.findSession(owner)
  const name = own && nameOf(own)
  const hers = disk.state.parcels.filter((one) => one.owner === owner && one.stands !== 'arrived')
  return (
    hers.find(({ stands, triedIn }) => stands === 'waiting' || (name !== undefined && triedIn !== name)) ??
    hers.find(({ triedAt }) => triedAt <= Date.now() - againMilliseconds)
  )
}

/** Maps the response to a status. A parcel from an ended session is paused for up to a month, until its author signs in again. */
function standsAfter({ status, body }: Answer, mayComeBack: boolean): Held['stands'] {
  const { refused = 0, code } = body as Partial<ReturnsOf<typeof putPackage>> & { code?: string }
  if (status === 200 && refused === 0) return 'arrived'
  return code === 'PACKAGE_SESSION_ENDED' && mayComeBack ? 'paused' : 'refused'
}

/** Delivers a clerk's next parcel. @returns false if there is none, or it cannot be delivered now */
async function carryNext(disk: Disk, line: Line, desks: Desks, owner: string): Promise<boolean> {
  const [parcel, own] = [nextOf(disk, desks, owner), desks.findSession(owner)]
  const session = own ?? desks.carrier
  if (parcel === undefined || session === undefined || !line.isUp) return false
  // Parcels stored by older versions have no `cameAt`.
  const { id, packageId, since: before, cameAt = before } = parcel as Omit<Held, 'cameAt'> & Partial<Held>
  const [sealed, query] = [disk.findSealed(id) ?? '', { keptAt: new Date(cameAt).toISOString() }]
  const answer = await (packageId === null
    ? line.ask(putPackedFile, session, { params: { fileId: id }, query, body: sealed })
    : line.ask(putPackage, session, { params: { packageId }, query, body: { sealed } }))
  if (answer === undefined) return false
  if (answer.status === 401) {
    desks.forget(session)
    return true
  }
  const stands = standsAfter(answer, own === undefined && cameAt > desks.platformMs - month)
  const since = stands === parcel.stands ? before : Date.now()
  const tried = { ...parcel, stands, since, triedAt: Date.now(), triedIn: nameOf(session) }
  const kept = stands === 'arrived' ? { ...tried, note: null, bytes: 0 } : tried
  disk.keep({ parcels: disk.state.parcels.map((one) => (one.id === id ? kept : one)) })
  return true
}

/** Delivers parcels round-robin by clerk. A stuck parcel blocks that clerk's later ones, because a step must not arrive before its case. */
export async function carry(disk: Disk, line: Line, desks: Desks): Promise<void> {
  // Any response, even a rejection, shows that the connection is back.
  if (!line.isUp) await line.ask(getPackageKeys, {}, { params: {}, patience: 8000 })
  for (let goesOn = true; goesOn;) {
    goesOn = false
    for (const owner of new Set(disk.state.parcels.map((one) => one.owner))) if (await carryNext(disk, line, desks, owner)) goesOn = true
  }
  disk.keep({ parcels: disk.state.parcels.filter(({ stands, since }) => since > Date.now() - keptMilliseconds[stands]) })
  disk.sweep()
}
