/** Member data for a letter of introduction, and registration of a member who arrives with one from outside the platform. */
import { randomUUID } from 'node:crypto'
import { MemberInput } from '#contract/directory/members'
import { type Context, type Node, Scope, type Services, sql } from '#platform'
import { dayOf } from '#rules'
import { linkMatchingAccounts } from './applicants.ts'
import { saveMember } from './write.ts'

interface IntroductionDetails {
  name: string
  gender: string
  ethnicity: string
  education: string
  bornOn: string
  stage: string
  joinedOn: string
  fullMemberOn: string | null
}

/**
 * Loads the data for a letter. The identity and phone numbers stay encrypted.
 * @throws DomainError NOT_FOUND if row-level security hides the member
 */
export const getIntroductionDetails = (ctx: Context, county: string, memberId: string) =>
  ctx.get(sql<IntroductionDetails & { identityMasked: string; identitySealed: Buffer; phoneSealed: Buffer | null }>`
    select name, gender, ethnicity, education, born_on, stage, joined_on, full_member_on, identity_masked, identity_sealed, phone_sealed
    from members.member where county = ${county} and id = ${memberId}`)

/**
 * Registers an incoming member in this branch from today, recorded as a transfer.
 * @returns the new member id
 * @throws DomainError IDENTITY_NUMBER_TAKEN, DATES_DISAGREE
 */
export async function transferIn(
  ctx: Context,
  services: Services,
  branch: Node,
  person: IntroductionDetails & { identityNumber: string; phone: string | null },
  paper: string,
  caseId: string | null = null,
): Promise<string> {
  const id = randomUUID()
  const status = { membership: 'NORMAL', contact: 'IN_CONTACT', mobility: 'RESIDENT' }
  const input = MemberInput.parse({ ...person, ...status, work: '', address: '', sharesPhone: true, branchSince: dayOf(ctx.now) })
  await saveMember(ctx, services, branch, id, input)
  await ctx.query(
    sql`update members.change set kind = 'MOVED_IN', paper = ${paper}, case_id = ${caseId} where county = ${branch.county} and member_id = ${id}`,
  )
  await linkMatchingAccounts(ctx, services, [id])
  return id
}

interface EnteredMember {
  county: string
  memberId: string
  nodeId: string
  path: string
  /** The ledger row that added the member. */
  changeId: string
}

/**
 * Lists the members of a subtree who were typed in or imported on or after `since`, and have neither moved nor left.
 * @param joinedBy the latest joining date; a later member was admitted here
 */
export const listNewlyEntered = (ctx: Context, { path }: Node, since: string, joinedBy: string): Promise<EnteredMember[]> =>
  ctx.query(sql<EnteredMember>`
    select m.county, m.id as member_id, m.organisation_id as node_id, m.path, c.id as change_id
    from members.member m join members.change c on c.county = m.county and c.member_id = m.id and c.gain = 1
    where ${new Scope(path).covers(sql`m.path`)} and m.joined_on <= ${joinedBy}
      and (c.kind in ('REGISTERED', 'ADMITTED') or (c.kind = 'MOVED_IN' and c.other_id is null and position('介绍信' in c.paper) = 0))
      and (c.recorded_at at time zone 'Asia/Shanghai')::date >= ${since}
      and not exists (select from members.change o where o.county = m.county and o.member_id = m.id and o.gain <> 0 and o.id <> c.id)`)

/** Turns the registration of these members into a transfer on that day, so that they do not count here before it. */
export async function recordAsTransferredIn(ctx: Context, members: readonly EnteredMember[], on: string, paper: string): Promise<void> {
  for (const { county, memberId, nodeId, path, changeId } of members) {
    const ofMember = sql`county = ${county} and member_id = ${memberId}`
    await ctx.query(
      sql`update members.change set kind = 'MOVED_IN', on_day = ${on}, paper = ${paper} where ${ofMember} and id = ${changeId}`,
    )
    // A change of group splits an affiliation into periods. The first starts on the day, and none is before it.
    await ctx.query(sql`
      update members.affiliation set said = true, valid_to = case when valid_to < ${on} then ${on} else valid_to end,
        valid_from = case when valid_from = (select min(valid_from) from members.affiliation where ${ofMember}) then ${on} else greatest(valid_from, ${on}) end
      where ${ofMember}`)
    ctx.emit({ type: 'members.member.changed', county, nodeId, path, subjectId: memberId })
  }
}
