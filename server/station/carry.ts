/**
 * The node carries parcels as a phone carries packages for others (docs/adr/0014): in the session of any clerk, while the platform does what they hold in
 * the name of their author. Whatever is cut off is sent again, and the platform's receipts make that harmless.
 */
import type { ReturnsOf } from '#contract/operation'
import { getPackageKeys, putPackage, putPackedFile } from '#contract/packages'
import type { Desks } from './desks.ts'
import type { Disk, Held } from './disk.ts'
import type { Line } from './line.ts'

/** What has arrived is remembered so that its own computer does not hand it over again; what was refused is kept unless somebody puts it away. */
const keptMilliseconds = { waiting: Infinity, arrived: 86_400_000, refused: 30 * 86_400_000 }
/** The reason of a refusal may pass: a quota is raised, the platform is brought up to date, the author's own computer sends the file. */
const againMilliseconds = 3_600_000

/** One round: delivers what waits, oldest first, then what is due for another try. One that cannot be delivered now holds up those of its own desk, since a step must not overtake its case. */
export async function carry(disk: Disk, line: Line, desks: Desks): Promise<void> {
  // Any answer, a refusal too, says that the line is back.
  if (!line.isUp) await line.ask(getPackageKeys, {}, { params: {}, patience: 8000 })
  const heldUp = new Set<string>()
  for (;;) {
    const free = disk.state.parcels.filter(({ owner }) => !heldUp.has(owner))
    const parcel =
      free.find(({ stands }) => stands === 'waiting') ??
      free.find(({ stands, triedAt }) => stands === 'refused' && triedAt <= Date.now() - againMilliseconds)
    const session = desks.carrier
    if (parcel === undefined || session === undefined || !line.isUp) break
    const { id, packageId } = parcel
    const sealed = disk.findSealed(id) ?? ''
    const answer = await (packageId === null
      ? line.ask(putPackedFile, session, { params: { fileId: id }, body: sealed })
      : line.ask(putPackage, session, { params: { packageId }, body: { sealed } }))
    if (answer === undefined) heldUp.add(parcel.owner)
    else if (answer.status === 401) desks.forget(session)
    if (answer === undefined || answer.status === 401) continue
    const { refused = 0 } = answer.body as Partial<ReturnsOf<typeof putPackage>>
    const stands: Held['stands'] = answer.status === 200 && refused === 0 ? 'arrived' : 'refused'
    const since = stands === parcel.stands ? parcel.since : Date.now()
    const tried = { ...parcel, stands, since, triedAt: Date.now(), ...(stands === 'arrived' && { note: null, bytes: 0 }) }
    disk.keep({ parcels: disk.state.parcels.map((one) => (one.id === id ? tried : one)) })
  }
  disk.keep({ parcels: disk.state.parcels.filter(({ stands, since }) => since > Date.now() - keptMilliseconds[stands]) })
  disk.sweep()
}
