/**
 * Packages contain personal data, so their items are stored only while the other zone may request them again. One receipt is not enough,
 * because that zone may be restored from an older backup. Items are purged after a receipt made `backupDays` later than the first, when all
 * older backups have expired.
 */
import { type Context, type Services, sql } from '#platform'
import { sha256Hex, type PackagePayload } from './envelope.ts'
import { deliveryStatus, type Finding, type Acknowledgements, type PackageHeader } from './protocol.ts'

/** Days for which backups are kept, in either zone (docs/backup.md). */
export const backupDays = 35

/** The summary that remains after the items are purged. */
export interface PurgedSummary {
  digest: string
  parts: { stream: string; count: number }[]
}

async function purgePackage(ctx: Context, { secrets }: Services, number: number): Promise<void> {
  const { sealed } = await ctx.get(sql<{ sealed: Buffer }>`select letter_sealed as sealed from exchange.package where number = ${number}`)
  const text = secrets.open(sealed)
  const payload = JSON.parse(text) as PackagePayload
  const parts = [...Map.groupBy(payload.items, ({ stream }) => stream)].map(([stream, items]) => ({ stream, count: items.length }))
  const emptied: PurgedSummary = { digest: sha256Hex(text), parts }
  await ctx.query(sql`
    update exchange.package set letter_sealed = ${secrets.seal(JSON.stringify({ ...payload, items: [] }))}, emptied = ${JSON.stringify(emptied)}::jsonb
    where number = ${number}`)
}

/**
 * Purges expired packages. Call after a receipt or a receipt code.
 * @returns a finding if the other zone requests packages that are already purged
 */
export async function purgeConfirmedPackages(ctx: Context, services: Services, acknowledgements: Acknowledgements): Promise<Finding[]> {
  const sent = await ctx.query(sql<PackageHeader & { isEmpty: boolean }>`
    select number, stamp, previous, emptied is not null as is_empty from exchange.package where approved_by_name is not null order by number`)
  const confirmed = sent.filter((header) => deliveryStatus(acknowledgements, header) === 'CONFIRMED').map(({ number }) => number)
  await ctx.query(sql`
    update exchange.package set confirmed_at = case when confirmed_at is null then ${ctx.now}::timestamptz end
    where (confirmed_at is null) = (number = any(${confirmed}::int[]))`)
  // Use the time at which the receipt was made, however long it was in transit.
  const acknowledgedAt = Math.min(ctx.now.getTime(), acknowledgements.typed === null ? (acknowledgements.heard?.stamp ?? 0) : Infinity)
  const due = await ctx.query(sql<{ number: number }>`
    select number from exchange.package where emptied is null and confirmed_at < ${new Date(acknowledgedAt - backupDays * 86_400_000)}`)
  for (const { number } of due) await purgePackage(ctx, services, number)
  const numbers = sent.filter((one) => one.isEmpty && deliveryStatus(acknowledgements, one) === 'ASKED').map(({ number }) => number)
  return numbers.length === 0 ? [] : [{ code: 'EMPTIED', numbers }]
}
