/** The dues accounts of members who have left a branch, as far as that branch may know them. It needs them to correct a payment. */
import { withTreeScope } from '#modules/directory/members'
import { type Context, type Node, sql } from '#platform'
import { type Account, isInBranch, readAccounts } from './accounts.ts'
import { getEarliestPaymentDay, listRebookingDays } from './paymentDays.ts'

/** `months` ends with the month of `lastDay`, the member's last day in the branch. Other fields must not reach the caller unchecked. */
export type FormerAccount = Account & { lastDay: string }

/**
 * Lists the accounts of persons who are off the roster, but were party members of the branch on a day that a payment can be dated.
 * Amounts set after a transfer are ignored, and months collected by another branch are left out. A member who has left the province has
 * no readable record, and is not listed. Changes the row-level security scope, so do not run it concurrently with other queries.
 * @param payment limits the result to these members, if they belonged to the branch on this day
 */
export async function listFormerAccounts(
  ctx: Context,
  branch: Node,
  payment?: { on: string; memberIds: readonly string[] },
): Promise<FormerAccount[]> {
  const days = payment === undefined ? (await listRebookingDays(ctx, branch)).flatMap(({ day, fen }) => (fen > 0 ? day : [])) : [payment.on]
  const wasMember = sql`bool_or(exists (select from unnest(${days}::date[]) day where valid_from <= day and valid_to > day))`
  const isPayer =
    payment === undefined
      ? sql`max(valid_to) > ${getEarliestPaymentDay(ctx, branch)} or ${wasMember}`
      : sql`member_id = any(${payment.memberIds}::uuid[]) and ${wasMember}`
  const departures = await ctx.query(sql<{ memberId: string; lastDay: string }>`
    select member_id, max(valid_to) - 1 as last_day from members.affiliation
    where county = ${branch.county} and organisation_id = ${branch.id} and valid_to > valid_from
    group by member_id having ${isPayer}`)
  if (departures.length === 0) return []
  const lastDays = new Map(departures.map(({ memberId, lastDay }) => [memberId, lastDay]))
  const lastDayOf = (memberId: string) => lastDays.get(memberId) ?? ''
  const ids = [...lastDays.keys()]
  return withTreeScope(ctx, async (treeCtx) => {
    const accounts = await readAccounts(
      treeCtx,
      sql`m.id = any(${ids}::uuid[]) and not (m.organisation_id = ${branch.id} and ${isInBranch})`,
      ({ memberId, organisationId }, { on, branchId }) =>
        organisationId === branch.id || branchId === branch.id || on <= lastDayOf(memberId),
    )
    const movedIds = accounts.flatMap(({ memberId, organisationId }) => (organisationId === branch.id ? [] : memberId))
    const collected = await treeCtx.query(sql<{ memberId: string; month: string }>`
      select e.member_id, p.month from dues.entry e, jsonb_to_recordset(e.months) as p(month text, fen bigint)
      where e.member_id = any(${movedIds}::uuid[]) and e.organisation_id <> ${branch.id} group by 1, 2 having sum(p.fen) <> 0`)
    return accounts.flatMap((account) => {
      const lastDay = lastDayOf(account.memberId)
      if (account.joinedOn > (payment?.on ?? lastDay)) return []
      const elsewhere = new Set(collected.flatMap(({ memberId, month }) => (memberId === account.memberId ? month : [])))
      return { ...account, lastDay, months: account.months.filter(({ month }) => month <= lastDay.slice(0, 7) && !elsewhere.has(month)) }
    })
  })
}
