/**
 * Gives a transfer the same id in every file. The id comes from its day, payer, amount and a position among equal transfers.
 * It leaves out the time and the reference, which some exports lack; these are stored with a booking to find its position again.
 */
import { type Context, hashOf, sql, uuidFromHash } from '#platform'
import { compareIdentities, type Identity } from './duplicates.ts'
import type { Transfer } from './read.ts'

export type IdentifiedTransfer = Transfer & { id: string; bookedFen: number }
type Booking = Identity & { id: string; fen: number }

/** How many equal transfers from other files are looked for. */
const sparePositions = 12

/** A condition on the dues entry `e`. */
export const isNotReversed = sql`not exists (select from dues.entry x where x.reverses = e.id)`

/** Loads the lines that have an entry which was not reversed, by id. */
export async function loadBookings(ctx: Context, ids: readonly string[]): Promise<Map<string, Booking>> {
  const rows = await ctx.query(sql<Booking>`
    select l.id, l.time_of_day as time, l.reference_hash, e.fen::float8
    from payments.statement_line l join dues.entry e on e.id = l.entry_id where l.id = any(${ids}::uuid[]) and ${isNotReversed}`)
  return new Map(rows.map((row) => [row.id, row]))
}

/** @param ids by position */
function assignIds(equal: readonly Transfer[], ids: readonly string[], bookings: ReadonlyMap<string, Booking>): IdentifiedTransfer[] {
  const compare = (transfer: Transfer, id: string) => compareIdentities(transfer, bookings.get(id) ?? {})
  const ownIds = ({ positions }: Transfer) => positions.flatMap((position) => ids[position] ?? [])
  function mayBe(transfer: Transfer, id: string): boolean {
    const { sameTime, sameReference } = compare(transfer, id)
    return bookings.has(id) && sameTime !== false && sameReference !== false
  }
  const booked = ids.filter((id) => bookings.has(id))
  const candidatesByCertainty: ((transfer: Transfer) => string[])[] = [
    (transfer) => booked.filter((id) => compare(transfer, id).sameReference && mayBe(transfer, id)),
    // Export formats differ in their references, so the same second is enough.
    (transfer) => booked.filter((id) => compare(transfer, id).sameTime && (transfer.time?.length === 8 || mayBe(transfer, id))),
    (transfer) => ownIds(transfer).filter((id) => mayBe(transfer, id)),
    (transfer) => ownIds(transfer).filter((id) => !bookings.has(id)),
    () => ids.filter((id) => !bookings.has(id)),
    () => booked,
  ]
  const [assigned, taken] = [new Map<Transfer, string>(), new Set<string>()]
  for (const listCandidates of candidatesByCertainty)
    for (const transfer of equal) {
      const id = assigned.has(transfer) ? undefined : listCandidates(transfer).find((each) => !taken.has(each))
      if (id === undefined) continue
      assigned.set(transfer, id)
      taken.add(id)
    }
  return [...assigned].map(([transfer, id]) => {
    const bookedCopies = transfer.positions.length > 1 ? ownIds(transfer).filter((each) => !taken.has(each) && mayBe(transfer, each)) : []
    return { ...transfer, id, bookedFen: [id, ...bookedCopies].reduce((sum, each) => sum + (bookings.get(each)?.fen ?? 0), 0) }
  })
}

/** Adds the id and the amount booked so far. @param branchId part of the ids, because two branches may each have a member of this name */
export async function identifyTransfers(ctx: Context, branchId: string, transfers: readonly Transfer[]): Promise<IdentifiedTransfer[]> {
  const contentOf = ({ on, payer, fen, refundedFen }: Transfer) => [branchId, on, payer, fen + refundedFen]
  const groups = [...Map.groupBy(transfers, (transfer) => contentOf(transfer).join(' ')).values()].map((equal) => {
    const content = equal.slice(0, 1).flatMap(contentOf)
    const length = Math.max(...equal.flatMap(({ positions }) => positions)) + 1 + sparePositions
    return { equal, ids: Array.from({ length }, (_, position) => uuidFromHash(hashOf([...content, position]))) }
  })
  const bookings = await loadBookings(
    ctx,
    groups.flatMap(({ ids }) => ids),
  )
  return groups.flatMap(({ equal, ids }) => assignIds(equal, ids, bookings))
}
