/** A member's current status (stage, membership, contact, mobility) and the related dates. */
import { type genders, type mobilities, standingItems } from '#contract/directory/members'
import { type Context, type Node, type RawBuilder, sql } from '#platform'
import type { checkDates } from './dates.ts'
import type { RecordedIdentity } from './membership.ts'

export interface MemberStatus
  extends Omit<Parameters<typeof checkDates>[0], 'branchSince'>, Pick<RecordedIdentity, 'name' | 'identityMasked' | 'membership'> {
  memberId: string
  organisationId: string
  mobility: (typeof mobilities)[number]
  /** Null unless the member is suspended and the day is known. */
  suspendedOn: string | null
  /** When they last went abroad, if that is known. */
  abroadOn: string | null
}

/** The four status axes and their dates. */
export type StatusValues = Pick<MemberStatus, (typeof standingItems)[number]>

const lastChangeDay = (...kinds: string[]) => sql`(
  select max(c.on_day) from members.change c where c.county = m.county and c.member_id = m.id and c.kind = any(${kinds}::text[]))`

/** For a suspension that predates the ledger, the date is the day on which the affiliation ended. */
const columns = sql`m.id as "memberId", m.name, m.identity_masked, m.organisation_id, m.stage, m.membership, m.born_on, m.joined_on, m.full_member_on, m.contact,
  m.lost_contact_since, m.mobility, ${lastChangeDay('ABROAD')} as abroad_on, case when m.membership = 'SUSPENDED' then coalesce(${lastChangeDay('SUSPENDED', 'CORRECTED_OUT')},
    (select max(a.valid_to) from members.affiliation a where a.county = m.county and a.member_id = m.id)) end as suspended_on`

/** The values that a correction replaces. `standingVersion` covers them. */
export const standingOf = (member: Record<(typeof standingItems)[number], string | null>): (string | null)[] =>
  standingItems.map((item) => member[item])

/** Reads a member's status. Returns undefined if the caller may not see the member. */
export const findMemberStatus = (ctx: Context, county: string, memberId: string): Promise<MemberStatus | undefined> =>
  ctx.find(sql<MemberStatus>`select ${columns} from members.member m where m.county = ${county} and m.id = ${memberId}`)

/** Locks and reads a member's status. Returns undefined if the caller may not see the member. */
export const lockMemberStatus = (ctx: Context, county: string, memberId: string): Promise<MemberStatus | undefined> =>
  ctx.find(sql<MemberStatus>`select ${columns} from members.member m where m.county = ${county} and m.id = ${memberId} for update of m`)

/** Where a member's record is kept. */
export interface LocatedMember extends MemberStatus {
  county: string
  formerCounties: string[]
  gender: (typeof genders)[number]
  /** The last stage before admission that they have left. */
  lastEarlierStage: MemberStatus['stage'] | null
  /** True if only a stub is left, because they transferred out of the province. */
  hasLeftProvince: boolean
}

/** Finds a member in scope in any county, or the stub of one who has left the province. */
export const findLocatedMember = (ctx: Context, memberId: string): Promise<LocatedMember | undefined> =>
  ctx.find(sql<LocatedMember>`
    select ${columns}, m.county, m.former_counties, m.gender, m.earlier_stages -> -1 ->> 'stage' as last_earlier_stage, m.left_on is not null as has_left_province
    from (select * from members.member where id = ${memberId} union all select * from members.find_stub(${memberId})) m`)

/** Lists the current and former members of these branches that the caller may see. Branch records can refer to any of them. */
export const listCurrentAndFormerMembers = (
  ctx: Context,
  county: string,
  branchIds: readonly string[],
): Promise<Pick<MemberStatus, 'memberId' | 'name' | 'stage'>[]> =>
  ctx.query(sql<MemberStatus>`
    select id as "memberId", name, stage from members.member where county = ${county} and id in (
      select id from members.member where county = ${county} and organisation_id = any(${branchIds}::uuid[])
      union select member_id from members.affiliation where county = ${county} and organisation_id = any(${branchIds}::uuid[]))`)

/** SQL: member `m` is out of contact, and may already be suspended. */
export const isOutOfContact = sql<boolean>`(m.contact = 'LOST_CONTACT' and m.stage in ('FULL', 'PROBATIONARY') and m.membership in ('NORMAL', 'SUSPENDED'))`

/**
 * Lists a branch's members who are out of contact, including suspended ones. Until suspension, a floating member is tracked by their
 * registration.
 * @param and an extra SQL condition on `m`
 */
export const listOutOfContactMembers = (ctx: Context, { county, id }: Node, and: RawBuilder<unknown>): Promise<MemberStatus[]> =>
  ctx.query(sql<MemberStatus>`
    select ${columns} from members.member m where m.county = ${county} and m.organisation_id = ${id} and ${isOutOfContact}
      and ${and} order by m.pinyin, m.id`)
