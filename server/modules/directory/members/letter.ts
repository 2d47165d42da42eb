/** Member data for a letter of introduction, and registration of a member who arrives with one from outside the province. */
import { randomUUID } from 'node:crypto'
import { MemberInput } from '#contract/directory/members'
import { type Context, type Node, type Services, sql } from '#platform'
import { dayOf } from '#rules'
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
): Promise<string> {
  const id = randomUUID()
  const status = { membership: 'NORMAL', contact: 'IN_CONTACT', mobility: 'RESIDENT' }
  const input = MemberInput.parse({ ...person, ...status, work: '', address: '', sharesPhone: true, branchSince: dayOf(ctx.now) })
  await saveMember(ctx, services, branch, id, input)
  await ctx.query(sql`update members.change set kind = 'MOVED_IN', paper = ${paper} where county = ${branch.county} and member_id = ${id}`)
  return id
}
