/** An applicant's record: created from the application, released if they withdraw, and linked to their account on admission or arrival. */
import { randomUUID } from 'node:crypto'
import { MemberInput } from '#contract/directory/members'
import { type Context, DomainError, type Node, type RawBuilder, type Services, sql } from '#platform'
import { dayOf } from '#rules'
import { setAffiliation } from './affiliation.ts'
import { parseIdentityNumber, encryptPersonalNumbers } from './personalNumbers.ts'
import { assertNoPendingDecision } from './branchScope.ts'
import { recordIdentityHit } from './uniqueIdentity.ts'
import { saveMember } from './write.ts'

interface Applicant {
  name: string
  identityNumber: string
  /** Empty if the applicant has no phone. */
  phone: string
  landline?: string
  bornOn: string
  ethnicity: string
  education: string
  work: string
  /** The day of the application. */
  branchSince: string
}

/**
 * Creates an applicant's record. A person who applies again gets a new record, so that past rosters can still use the old one. Their
 * account moves to the new record if the phone number matches.
 * @returns the member ID, and the day on which a former membership ended
 * @throws DomainError IDENTITY_NUMBER_TAKEN
 */
export async function registerApplicant(ctx: Context, services: Services, branch: Node, applicant: Applicant) {
  const memberId = randomUUID()
  const input = MemberInput.parse({
    ...applicant,
    work: applicant.work.slice(0, 80),
    // Source: GB 11643-1999, the last digit of the serial number.
    gender: Number(applicant.identityNumber[16]) % 2 === 1 ? '1' : '2',
    phone: applicant.phone === '' ? null : applicant.phone,
    sharesPhone: true,
    stage: 'APPLICANT',
    membership: 'NONE',
    joinedOn: null,
    fullMemberOn: null,
    address: '',
    contact: 'IN_CONTACT',
    mobility: 'RESIDENT',
  })
  const { secrets } = services
  const placeholder = encryptPersonalNumbers(secrets, randomUUID(), null)
  const former = await ctx.find(sql<{ id: string; county: string; organisationId: string; path: string; endedOn: string | null }>`
    select id, county, organisation_id, path, ended_on from members.give_up_number(
      ${secrets.lookups('identity', parseIdentityNumber(input.identityNumber))}::bytea[], ${input.name}, ${placeholder.identitySealed}, ${placeholder.identityHash})`)
  await saveMember(ctx, services, branch, memberId, input)
  if (former !== undefined) {
    await recordIdentityHit(ctx, secrets, former.county, former.id)
    // While the former member may still appeal, the record and account must not change. The error hides the reason.
    await assertNoPendingDecision(ctx, { ...former, id: former.organisationId, name: '' }, former.id).catch((error: unknown) => {
      throw error instanceof DomainError ? new DomainError('IDENTITY_NUMBER_TAKEN') : error
    })
    await ctx.query(sql`update platform.account set subject_id = ${memberId}
      where subject_id = ${former.id} and phone_hash = any(${secrets.lookups('phone', applicant.phone)}::bytea[])`)
    ctx.audit({ operation: 'members.putMember', county: former.county, subjectId: former.id, rows: 1 })
    ctx.after(() => services.forget())
  }
  return { memberId, formerUntil: former?.endedOn ?? null }
}

/** Corrects the day on which a person left a stage. Statistics of unlocked years use the corrected day. */
export const correctStageEnd = (ctx: Context, county: string, memberId: string, stage: string, until: string): Promise<unknown> =>
  ctx.query(sql`
    update members.member set earlier_stages = (
      select coalesce(jsonb_agg(case when was ->> 'stage' = ${stage} then was || jsonb_build_object('until', ${until}::text) else was end order by n), '[]')
      from jsonb_array_elements(earlier_stages) with ordinality s(was, n))
    where county = ${county} and id = ${memberId}`)

/**
 * Ends the record of a person who leaves before admission, and erases their identity and phone numbers so that they can apply again in any
 * branch.
 */
export async function releaseApplicant(ctx: Context, { secrets }: Services, county: string, memberId: string): Promise<void> {
  const { identitySealed, identityHash } = encryptPersonalNumbers(secrets, memberId, null)
  const released = await ctx.find(sql<{ nodeId: string; path: string }>`
    update members.member set membership = 'TERMINATED', identity_sealed = ${identitySealed}, identity_hash = ${identityHash},
      phone_sealed = null, phone_hash = null, phone_masked = '', content_hash = ''::bytea, version = version + 1
    where county = ${county} and id = ${memberId} and stage in ('APPLICANT', 'ACTIVIST', 'DEVELOPMENT_TARGET') returning organisation_id as "nodeId", path`)
  if (released === undefined) return
  await setAffiliation(ctx, county, memberId, null, dayOf(ctx.now))
  ctx.emit({ type: 'members.member.changed', county, ...released, subjectId: memberId })
}

/**
 * Links an admitted applicant's resident account to the member record, if phone number and name match. Skips an account that has ever had a
 * post, because the record's editor could otherwise choose which member it belongs to.
 */
export const linkAccount = (ctx: Context, county: string, memberId: string): Promise<unknown> =>
  ctx.query(sql`
    update platform.account a set subject_id = m.id from members.member m
    where m.county = ${county} and m.id = ${memberId} and a.phone_hash = m.phone_hash and a.name = m.name and a.subject_id is null and a.closed_at is null
      and not exists (select from platform.post p where p.account_id = a.id)
      and not exists (select from platform.account o where o.subject_id = m.id and o.closed_at is null)`)

/** SQL: account `a` has the name and phone number of member `m`, and neither is linked yet. */
export const isMatchingAccount: RawBuilder<boolean> = sql`(a.phone_hash = m.phone_hash and a.name = m.name and a.subject_id is null and a.closed_at is null
  and m.membership = 'NORMAL' and m.stage in ('FULL', 'PROBATIONARY')
  and not exists (select from platform.account o where o.subject_id = m.id and o.closed_at is null))`

/**
 * Links members to their matching accounts, and grants the MEMBER post. A record's editor can ask to change the linked account's number, so
 * call this only in a step that two people take.
 * @param includesStaff also links an account that holds a post; the second person must have approved that link itself
 */
export async function linkMatchingAccounts(
  ctx: Context,
  services: Services,
  memberIds: readonly string[],
  { includesStaff = false } = {},
): Promise<void> {
  const linked = await ctx.query(sql<{ accountId: string; nodeId: string; county: string; subjectId: string }>`
    update platform.account a set subject_id = m.id from members.member m
    where m.id = any(${memberIds}::uuid[]) and ${isMatchingAccount} and (${includesStaff} or not exists (
      select from platform.post p where p.account_id = a.id and (p.until_day is null or p.until_day >= platform.today())))
    returning a.id as account_id, m.organisation_id as node_id, m.county, a.subject_id`)
  for (const { accountId, nodeId, county, subjectId } of linked) {
    const posts = await services.identity.posts(ctx, accountId)
    if (!posts.some(({ role, node }) => role === 'MEMBER' && node.id === nodeId))
      await services.identity.putPost(ctx, { accountId, role: 'MEMBER', nodeId })
    ctx.audit({ operation: 'activation.linkMemberAccount', county, subjectId, rows: 1 })
    ctx.after(() => services.forget(accountId))
  }
}
