/** Repairs a member's affiliations when one of their changes is voided or amended. */
import { findNode } from '#modules/directory/organisations'
import { type Context, type Node, sql } from '#platform'
import { dayOf } from '#rules'
import { continueStay, endStay, setAffiliation, startStay, type Stay } from '../affiliation.ts'
import { setRegistrationDay } from '../departureDay.ts'
import { recordMemberChange, restructuringPapers, type StoredEntry } from '../ledger.ts'

export const stayAt = ({ county, id }: Node, memberId: string): Stay => ({ county, memberId, organisationId: id })

/**
 * Continues the stay that an entry ended, and gives a registration back the day that it had before.
 * @param until the day on which the member's next stay in that branch began, if there is one
 */
export async function undoDeparture(ctx: Context, entry: StoredEntry, until: string | null = null): Promise<void> {
  await continueStay(ctx, entry, entry.on, until)
  const registration = entry.replaced?.registration
  if (registration !== undefined) await setRegistrationDay(ctx, entry, registration)
}

/** A transfer that a member missed while off the roster, when only their record moved. */
export interface MissedTransfer {
  from: Node
  to: Node
  on: string
  paper: string
  /** A user moved the record, which stores no day, so `on` is today. */
  isDayUnknown: boolean
}

/**
 * Lists the transfers that a member missed after a departure.
 * @param branch the branch of the departure
 * @param home the branch that holds the record now
 * @param until the last day to consider
 */
export async function listMissedTransfers(
  ctx: Context,
  entry: StoredEntry,
  branch: Node,
  home: Node,
  until = dayOf(ctx.now),
): Promise<MissedTransfer[]> {
  const { memberId } = entry
  const transfers: MissedTransfer[] = []
  let from = branch
  while (from.id !== home.id) {
    // A transfer that the departure had voided comes first. Otherwise the branch was merged or dissolved afterwards.
    const step = await ctx.find(sql<Pick<StoredEntry, 'on' | 'paper'> & { otherId: string | null }>`
      select on_day as "on", paper, other_id from members.voided_change
      where county = ${from.county} and member_id = ${memberId} and organisation_id = ${from.id} and kind = 'MOVED_OUT' and on_day > ${entry.on}
        and paper = any(${Object.values(restructuringPapers)}::text[])
      union all
      select effective_on, case kind when 'MERGE' then ${restructuringPapers.merged} else '' end, other_id from organisations.change
      where organisation_id = ${from.id} and kind in ('MERGE', 'DISSOLVE')
      order by 1 limit 1`)
    const on = step?.on ?? dayOf(ctx.now)
    if (on > until) break
    const to = (await findNode(ctx, step?.otherId ?? home.id)) ?? home
    // A member who arrived after a backdated merger moves on their day of arrival, as in the merger itself.
    const { day: since } = await ctx.get(sql<{ day: string }>`
      select greatest(${on}::date, ${transfers.at(-1)?.on ?? null}::date, max(on_day)) as day from members.change
      where member_id = ${memberId} and county = ${from.county} and id <> ${entry.id} and (gain <> 0 or kind = 'MOVED_IN')`)
    transfers.push({ from, to, on: since, paper: step?.paper ?? '', isDayUnknown: step === undefined })
    from = to
  }
  return transfers
}

/**
 * Makes the transfers that `listMissedTransfers` finds. Data quality reports one whose day is unknown.
 * @param entry the departure that was just undone
 * @returns the branch on the day `until`
 */
export async function followRecord(ctx: Context, entry: StoredEntry, branch: Node, home: Node, until = dayOf(ctx.now)): Promise<Node> {
  const { memberId, gain } = entry
  const transfers = await listMissedTransfers(ctx, entry, branch, home, until)
  for (const { from, to, on, paper, isDayUnknown } of transfers) {
    await endStay(ctx, stayAt(from, memberId), on)
    await startStay(ctx, stayAt(to, memberId), on)
    const replaced = isDayUnknown ? { isDayUnknown } : {}
    await recordMemberChange(ctx, { ...stayAt(from, memberId), on, paper, kind: 'MOVED_OUT', gain, otherId: to.id, replaced })
    await recordMemberChange(ctx, { ...stayAt(to, memberId), on, paper, kind: 'MOVED_IN', gain: -gain, otherId: from.id })
  }
  return transfers.at(-1)?.to ?? branch
}

/** Finds the group that a member left with this entry, if they have been back since `day` without one. */
export async function findLostGroupId(ctx: Context, entry: StoredEntry, day: string): Promise<string | undefined> {
  const isInStay = sql`county = ${entry.county} and member_id = ${entry.memberId} and organisation_id = ${entry.organisationId}`
  const back = await ctx.find(sql<{ earlierId: string | null }>`
    select (select group_id from members.affiliation where ${isInStay} and valid_to = ${day} order by valid_from desc limit 1) as earlier_id
    from members.affiliation where ${isInStay} and valid_from = ${day} and valid_to is null and group_id is null`)
  return back && (entry.replaced?.groupId ?? back.earlierId ?? undefined)
}

/** Puts a member back into their group, unless it has been dissolved. @param groupId default: that of their current affiliation */
export async function restoreGroup(ctx: Context, { county, memberId, organisationId }: Stay, groupId?: string | null): Promise<void> {
  const current = await ctx.find(sql<{ groupId: string | null }>`
    select group_id from members.affiliation where county = ${county} and member_id = ${memberId} and valid_to is null`)
  const wanted = groupId === undefined ? current?.groupId : groupId
  const group = typeof wanted === 'string' ? await findNode(ctx, wanted) : undefined
  const place = { organisationId, groupId: group?.ended === false && group.parentId === organisationId ? group.id : null }
  await setAffiliation(ctx, county, memberId, place, dayOf(ctx.now))
  await ctx.query(sql`update members.member set group_id = ${place.groupId} where county = ${county} and id = ${memberId}`)
}
