/** Voids a suspension when the membership turns out to have ended before it, and restores it when that end is corrected. */
import { randomUUID } from 'node:crypto'
import type { Context } from '#platform'
import { setAffiliation } from './affiliation.ts'
import { undoDeparture } from './corrections/stays.ts'
import { findLaterSuspension, fitDay } from './departureDay.ts'
import { listLedgerEntries, restoreLedgerEntry, type StoredEntry, voidLedgerEntries } from './ledger.ts'

/**
 * Voids the suspension that is in force, if it began after the membership ended, and continues the stay that it ended.
 * @param on the day on which the membership ended
 * @returns the voided entry, which the entry of the end must keep
 */
export async function voidLaterSuspension(ctx: Context, county: string, memberId: string, on: string): Promise<StoredEntry | undefined> {
  const suspension = findLaterSuspension(await listLedgerEntries(ctx, [county], memberId), on)
  if (suspension === undefined) return undefined
  await voidLedgerEntries(ctx, [suspension], { correctionId: randomUUID(), reason: '停止党籍前已去世或出党' })
  await undoDeparture(ctx, suspension)
  return suspension
}

/** Enters a suspension again that `voidLaterSuspension` voided. The member's stay in its branch must be open. */
export async function restoreSuspension(ctx: Context, suspension: StoredEntry, joinedOn: string | null): Promise<void> {
  const { on, registration } = await fitDay(ctx, suspension, { kind: 'end', on: suspension.on, joinedOn })
  await setAffiliation(ctx, suspension.county, suspension.memberId, null, on)
  await restoreLedgerEntry(ctx, { ...suspension, on, replaced: suspension.replaced && { ...suspension.replaced, registration } })
}
