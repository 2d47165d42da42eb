/**
 * The node carries parcels as a phone carries packages for others (docs/adr/0014): in the session of any clerk, while the platform does what they hold in
 * the name of their author. Whatever is cut off is sent again, and the platform's receipts make that harmless.
 */
import type { ReturnsOf } from '#contract/operation'
import { getPackageKeys, putPackage, putPackedFile } from '#contract/packages'
import type { Desks } from './desks.ts'
import type { Disk, Held } from './disk.ts'
import type { Line } from './line.ts'

/** What has arrived is remembered so long, so that its own computer does not hand it over again. */
const arrivedMilliseconds = 86_400_000

/** One round: delivers what waits, oldest first. One that cannot be delivered now holds up those of its own desk, since a step must not overtake its case. */
export async function carry(disk: Disk, line: Line, desks: Desks): Promise<void> {
  // Any answer, a refusal too, says that the line is back.
  if (!line.isUp) await line.ask(getPackageKeys, {}, { params: {}, patience: 8000 })
  const heldUp = new Set<string>()
  for (;;) {
    const parcel = disk.state.parcels.find(({ stands, owner }) => stands === 'waiting' && !heldUp.has(owner))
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
    // A file that is refused shows in the act that names it.
    const stands: Held['stands'] = packageId === null || (answer.status === 200 && refused === 0) ? 'arrived' : 'refused'
    disk.keep({ parcels: disk.state.parcels.map((one) => (one.id === id ? { ...one, stands, since: Date.now() } : one)) })
  }
  disk.keep({ parcels: disk.state.parcels.filter(({ stands, since }) => stands !== 'arrived' || since > Date.now() - arrivedMilliseconds) })
  disk.sweep()
}
