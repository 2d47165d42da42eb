/**
 * The node carries parcels as a phone carries packages for others (docs/adr/0014): in the session of their clerk, else of any, while the platform does what they hold in
 * the name of their author. Whatever is cut off is sent again, and the platform's receipts make that harmless.
 */
import type { ReturnsOf } from '#contract/operation'
import { getPackageKeys, putPackage, putPackedFile } from '#contract/portal/packages'
import { type Desks, nameOf } from './authentication.ts'
import type { Disk, Held } from './disk.ts'
import type { Answer, Line } from './upstream.ts'

const month = 30 * 86_400_000
/** What has arrived is remembered so that its own computer does not hand it over again; what was refused is kept unless somebody puts it away. */
const keptMilliseconds = { waiting: Infinity, paused: Infinity, arrived: 86_400_000, refused: month }
/** The reason of a refusal may pass: a quota is raised, the platform is brought up to date, the author's own computer sends the file. */
const againMilliseconds = 3_600_000

/** Of one clerk, in the order in which they came: what waits or has not been tried in her present session, then what is due for another try. */
function nextOf(disk: Disk, desks: Desks, owner: string): Held | undefined {
  const own = desks.findSession(owner)
  const name = own && nameOf(own)
  const hers = disk.state.parcels.filter((one) => one.owner === owner && one.stands !== 'arrived')
  return (
    hers.find(({ stands, triedIn }) => stands === 'waiting' || (name !== undefined && triedIn !== name)) ??
    hers.find(({ triedAt }) => triedAt <= Date.now() - againMilliseconds)
  )
}

/** What was signed in a session that has ended is taken in a new one of its author: it waits a month for that. */
function standsAfter({ status, body }: Answer, mayComeBack: boolean): Held['stands'] {
  const { refused = 0, code } = body as Partial<ReturnsOf<typeof putPackage>> & { code?: string }
  if (status === 200 && refused === 0) return 'arrived'
  return code === 'PACKAGE_SESSION_ENDED' && mayComeBack ? 'paused' : 'refused'
}

/** Carries the next parcel of one clerk. @returns false when there is none, or it cannot be delivered now */
async function carryNext(disk: Disk, line: Line, desks: Desks, owner: string): Promise<boolean> {
  const [parcel, own] = [nextOf(disk, desks, owner), desks.findSession(owner)]
  const session = own ?? desks.carrier
  if (parcel === undefined || session === undefined || !line.isUp) return false
  // A node that is older than `cameAt` has only `since`.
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

/** One round: a parcel of each clerk in turn. One that cannot be delivered now holds up those of its own clerk, since a step must not overtake its case. */
export async function carry(disk: Disk, line: Line, desks: Desks): Promise<void> {
  // Any answer, a refusal too, says that the line is back.
  if (!line.isUp) await line.ask(getPackageKeys, {}, { params: {}, patience: 8000 })
  for (let goesOn = true; goesOn;) {
    goesOn = false
    for (const owner of new Set(disk.state.parcels.map((one) => one.owner))) if (await carryNext(disk, line, desks, owner)) goesOn = true
  }
  disk.keep({ parcels: disk.state.parcels.filter(({ stands, since }) => since > Date.now() - keptMilliseconds[stands]) })
  disk.sweep()
}
