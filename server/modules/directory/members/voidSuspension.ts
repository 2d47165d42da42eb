/** Rebuilds a member's days without a vote after a suspension of voting rights is voided. */
import { type Context, sql } from '#platform'
import { recordRightsSuspension } from './change.ts'
import { recountBranch } from './tallies.ts'

/** Days without a vote, both inclusive, in the county that recorded them. */
export interface VotelessPeriod {
  county: string
  from: string
  until: string
}

export type VoidedSuspension = Omit<VotelessPeriod, 'until'> & { memberId: string }

export interface RemainingPeriods {
  /** The time from the end of probation to the approval of full membership. */
  beforeApproval: VotelessPeriod[]
  /** The suspensions that stay in force, in the order of their approval. */
  suspensions: VotelessPeriod[]
}

/** Sets the end of the last suspension on the member's record, and on the stubs in the counties that they have left. */
const saveSuspendedUntil = (ctx: Context, memberId: string, suspensions: readonly VotelessPeriod[]) =>
  ctx.query(sql<{ county: string; nodeId: string; path: string; isStub: boolean }>`
    select * from members.save_suspended_until(
      ${memberId}, ${suspensions.map(({ county }) => county)}::text[], ${suspensions.map(({ from }) => from)}::date[])`)

/**
 * Removes a suspension and records the other periods again, because it may have replaced or shortened them. Idempotent. It needs the role
 * of jobs, because the member may have moved to another county.
 * @param loadRemaining runs once the member is locked, so that a concurrent approval is not lost
 */
export async function removeRightsSuspension(
  ctx: Context,
  { county, memberId, from }: VoidedSuspension,
  loadRemaining: () => Promise<RemainingPeriods>,
): Promise<void> {
  await ctx.query(sql`select from members.member where id = ${memberId} for update`)
  const { beforeApproval, suspensions } = await loadRemaining()
  const periods = [...beforeApproval, ...suspensions].filter((period) => period.county === county)
  const firstDays = [from, ...periods.map((period) => period.from)]
  await ctx.query(
    sql`delete from members.rest where county = ${county} and member_id = ${memberId} and from_day = any(${firstDays}::date[])`,
  )
  for (const period of periods) await recordRightsSuspension(ctx, county, memberId, period.from, period.until)
  const records = await saveSuspendedUntil(ctx, memberId, suspensions)
  for (const { isStub, ...home } of records) {
    if (isStub) continue
    await recountBranch(ctx, home.county, home.nodeId, home.path)
    ctx.emit({ type: 'members.member.changed', ...home, subjectId: memberId })
  }
  const branches = await ctx.query(sql<{ county: string; nodeId: string; path: string }>`
    select distinct a.county, o.id as node_id, o.path from members.affiliation a join organisations.organisation o on o.id = a.organisation_id
    where a.county = any(${records.map((record) => record.county)}::text[]) and a.member_id = ${memberId} and coalesce(a.valid_to > ${from}, true)`)
  for (const branch of branches) ctx.emit({ type: 'members.member.corrected', ...branch, subjectId: memberId, data: { since: from } })
}
