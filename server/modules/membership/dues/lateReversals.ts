/**
 * Finds and repairs the reversals of dues that earlier releases counted on their own day, in a later year than the payment.
 *
 * Moving one to the payment's day is the only update that the ledger allows.
 */
import type { z } from 'zod'
import type { DuesBook } from '#contract/membership/dues'
import { advisoryLock, confirmedFindingsHook, type Context, domainError, type Node, type QualityRule, sql } from '#platform'
import { countedOn, getEntry, listEntries } from './entries.ts'
import { lockActiveLedger } from './ledgerGuards.ts'

type LateReversal = NonNullable<z.output<typeof DuesBook>['lateReversals']>[number]

/** SQL: reversals `r` with their payments `p`. A refund of an online payment rightly counts on its own day. */
const reversals = sql`dues.entry r join dues.entry p on p.id = r.reverses and r.kind = 'DUES' and r.way is distinct from 'ONLINE'`

/** SQL: `r` counts in a later year than `p`. That is right once the payment's year is locked, as for a new reversal. */
const isLate = sql`r.counted_on is null and extract(year from r.on_day) > extract(year from ${countedOn('p')}) and not exists (
  select from statistics.closed c where (c.county, c.organisation_id) = (r.county, r.organisation_id)
    and c.year >= extract(year from ${countedOn('p')}) and c.locked_at is not null)`

export const lateReversalRule: QualityRule = {
  key: 'dues.lateReversal',
  kind: 'CONTRADICTORY',
  label: { zh: '党费冲销与原交费不在同一年度', en: 'A reversal of dues counts in another year than its payment' },
  remedy: {
    zh: '请党费管理员在“收支”的“跨年冲销”中将其计入原年度，再重新公布有关年度的收支。确已退款或按冲销当年日期补记的，选择“核实无误”。',
    en: 'The dues clerk counts it in the payment’s year under “Reversals across years”, and publishes both years again. If the money was refunded, or recorded again in the later year, confirm it.',
  },
  listens: ['dues.entry.recounted', 'statistics.year.'],
  // Officers who may not see a member's payments read the findings, so the name is the voucher's number.
  findings: (nodes) => sql`
    select r.organisation_id as node_id, r.id as record_id, '冲销记录' || to_char(r.on_day, 'YYYYMMDD') || '-' || upper(right(r.id::text, 8)) as name
    from ${reversals} where r.organisation_id in (select id from (${nodes}) n(county, id)) and ${isLate}`,
  link: (nodeId) => `/o/${nodeId}/dues?part=money`,
}

/** Lists a ledger's late reversals, newest first, without those that an officer has confirmed as correct. */
export async function listLateReversals(ctx: Context, node: Node): Promise<LateReversal[]> {
  const confirmedIds = (await ctx.hooks.find(confirmedFindingsHook)?.(ctx, node.id, lateReversalRule.key)) ?? []
  const late = await ctx.query(sql<{ id: string; paidOn: string }>`
    select r.id, ${countedOn('p')} as paid_on from ${reversals} where r.organisation_id = ${node.id} and ${isLate} and r.id <> all(${confirmedIds}::uuid[])`)
  if (late.length === 0) return []
  const paidDays = new Map(late.map(({ id, paidOn }) => [id, paidOn]))
  const entries = await listEntries(ctx, sql`e.id = any(${[...paidDays.keys()]}::uuid[])`)
  return entries.map(({ id, number, name, on, fen }) => ({ id, number, name, on, fen, paidOn: paidDays.get(id) ?? on }))
}

/**
 * Makes a late reversal count on the day of its payment. Idempotent.
 * @throws DomainError NOT_FOUND, WRONG_STATE if it is no reversal of a clerk's entry, or the payment's year is locked
 */
export async function recountReversal(ctx: Context, node: Node, entryId: string): Promise<void> {
  await lockActiveLedger(ctx, node)
  await advisoryLock(ctx, `book of ${node.id}`)
  await getEntry(ctx, entryId, sql`e.organisation_id = ${node.id}`)
  const reversal = await ctx.find(sql<{ county: string; memberId: string; isLate: boolean; isSettled: boolean }>`
    select r.county, r.member_id, ${isLate} as is_late, ${countedOn('r')} = ${countedOn('p')} as is_settled from ${reversals} where r.id = ${entryId}`)
  if (reversal?.isSettled === true) return
  if (reversal?.isLate !== true)
    throw domainError(
      'WRONG_STATE',
      '该笔账目不是跨年冲销，或原交费年度已锁定，无须调整。',
      'This is no reversal across years, or the payment’s year is locked. It stays as it is.',
    )
  await ctx.query(sql`select dues.recount_reversal(${reversal.county}, ${entryId})`)
  ctx.happened('dues.entry.recounted', node, entryId, { person: reversal.memberId })
}
