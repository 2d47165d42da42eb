/**
 * Packages contain personal data, so their items are stored only while the other zone may request them again. One receipt is not enough,
 * because that zone may be restored from an older backup. Items are purged after a receipt made `backupDays` later than the first, when all
 * older backups have expired.
 */
import { type Context, type Services, sql } from '#platform'
import { digestOf, type Letter } from './envelope.ts'
import { fateOf, type Finding, type Known, type Mark } from './protocol.ts'

/** Days for which backups are kept, in either zone (docs/operations.md). */
export const backupDays = 35

/** The summary that remains after the items are purged. */
export interface Emptied {
  digest: string
  parts: { stream: string; count: number }[]
}

async function empty(ctx: Context, { secrets }: Services, number: number): Promise<void> {
  const { sealed } = await ctx.get(sql<{ sealed: Buffer }>`select letter_sealed as sealed from exchange.package where number = ${number}`)
  const text = secrets.open(sealed)
  const letter = JSON.parse(text) as Letter
  const parts = [...Map.groupBy(letter.items, ({ stream }) => stream)].map(([stream, items]) => ({ stream, count: items.length }))
  const emptied: Emptied = { digest: digestOf(text), parts }
  await ctx.query(sql`
    update exchange.package set letter_sealed = ${secrets.seal(JSON.stringify({ ...letter, items: [] }))}, emptied = ${JSON.stringify(emptied)}::jsonb
    where number = ${number}`)
}

/**
 * Purges expired packages. Call after a receipt or a receipt code.
 * @returns a finding if the other zone requests packages that are already purged
 */
export async function emptyConfirmed(ctx: Context, services: Services, known: Known): Promise<Finding[]> {
  const sent = await ctx.query(sql<Mark & { isEmpty: boolean }>`
    select number, stamp, previous, emptied is not null as is_empty from exchange.package where approved_by_name is not null order by number`)
  const confirmed = sent.filter((mark) => fateOf(known, mark) === 'CONFIRMED').map(({ number }) => number)
  await ctx.query(sql`
    update exchange.package set confirmed_at = case when confirmed_at is null then ${ctx.now}::timestamptz end
    where (confirmed_at is null) = (number = any(${confirmed}::int[]))`)
  // Use the time at which the receipt was made, however long it was in transit.
  const saidAt = Math.min(ctx.now.getTime(), known.typed === null ? (known.heard?.stamp ?? 0) : Infinity)
  const due = await ctx.query(sql<{ number: number }>`
    select number from exchange.package where emptied is null and confirmed_at < ${new Date(saidAt - backupDays * 86_400_000)}`)
  for (const { number } of due) await empty(ctx, services, number)
  const numbers = sent.filter((one) => one.isEmpty && fateOf(known, one) === 'ASKED').map(({ number }) => number)
  return numbers.length === 0 ? [] : [{ code: 'EMPTIED', numbers }]
}
