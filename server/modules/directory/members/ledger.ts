/** The ledger of membership changes, with one row per change. */
import type { memberChanges } from '#contract/directory/members'
import { type Context, sql } from '#platform'

export interface MemberLedgerEntry {
  county: string
  memberId: string
  /** The branch whose statistics include the change. */
  organisationId: string
  /** The effective day, Asia/Shanghai. */
  on: string
  kind: (typeof memberChanges)[number]
  /** The change in the branch's member count: 1, 0 or -1. Applicants and suspended members are not counted. */
  gain: number
  /** For a transfer: the other branch, if it is in the province. */
  otherId?: string | null
  paper?: string
}

/** Appends a ledger row. Does not update the member's record. */
export async function recordMemberChange(ctx: Context, change: MemberLedgerEntry): Promise<void> {
  const { county, memberId, organisationId, on, kind, gain, otherId = null, paper = '' } = change
  await ctx.query(sql`
    insert into members.change (county, member_id, organisation_id, on_day, kind, gain, other_id, paper)
    values (${county}, ${memberId}, ${organisationId}, ${on}, ${kind}, ${gain}, ${otherId}, ${paper})`)
}

/** Records the end of a pre-admission stage, so that yearly statistics can use the stage at the end of each year. */
export async function recordStageEnd(
  ctx: Context,
  { county, memberId, on }: Pick<MemberLedgerEntry, 'county' | 'memberId' | 'on'>,
  previous: string | undefined,
  next: string,
): Promise<void> {
  if (previous === next || !['APPLICANT', 'ACTIVIST', 'DEVELOPMENT_TARGET'].includes(previous ?? '')) return
  const left = JSON.stringify([{ stage: previous, until: on }])
  await ctx.query(
    sql`update members.member set earlier_stages = earlier_stages || ${left}::jsonb where county = ${county} and id = ${memberId}`,
  )
}
