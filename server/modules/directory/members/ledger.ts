/** The ledger of changes: one row for each thing that happened to a member. */
import type { memberChanges } from '#contract/directory/members'
import { type Context, sql } from '#platform'

export interface Change {
  county: string
  memberId: string
  /** The branch in whose numbers it counts. */
  organisationId: string
  /** From which day it counts, Asia/Shanghai. */
  on: string
  kind: (typeof memberChanges)[number]
  /** By how many the members of that branch become more: 1, 0 or -1. Applicants and suspended members are not counted. */
  gain: number
  /** Of a move: the other branch, if it is in the province. */
  otherId?: string | null
  paper?: string
}

/** Writes it down, and changes nothing else. */
export async function noteChange(ctx: Context, change: Change): Promise<void> {
  const { county, memberId, organisationId, on, kind, gain, otherId = null, paper = '' } = change
  await ctx.query(sql`
    insert into members.change (county, member_id, organisation_id, on_day, kind, gain, other_id, paper)
    values (${county}, ${memberId}, ${organisationId}, ${on}, ${kind}, ${gain}, ${otherId}, ${paper})`)
}

/** A stage before admission that somebody leaves stays on their record, so that a year counts them as they were at its end. */
export async function noteStage(
  ctx: Context,
  { county, memberId, on }: Pick<Change, 'county' | 'memberId' | 'on'>,
  was: string | undefined,
  is: string,
): Promise<void> {
  if (was === is || !['APPLICANT', 'ACTIVIST', 'DEVELOPMENT_TARGET'].includes(was ?? '')) return
  const left = JSON.stringify([{ stage: was, until: on }])
  await ctx.query(
    sql`update members.member set earlier_stages = earlier_stages || ${left}::jsonb where county = ${county} and id = ${memberId}`,
  )
}
