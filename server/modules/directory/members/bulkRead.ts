/** Member queries across many branches, for accounts, imports and the demo. */
import { type Context, type Node, type Scope, type Secrets, sql } from '#platform'
import { dayOf } from '#rules'
import { normalizeMemberName } from './list.ts'
import { toRosterMember, type RosterMember, type RosterRow } from './roster.ts'

/**
 * Returns the meeting roster of each branch in the scope, ordered by member ID, with each member's arrival day and whether they work away.
 */
export async function listRostersInScope(
  ctx: Context,
  scope: Scope,
): Promise<Map<string, (RosterMember & { since: string; away: boolean })[]>> {
  const rows = await ctx.query(sql<RosterRow & { organisationId: string; since: string; away: boolean }>`
    select m.organisation_id, m.id as "memberId", m.name, m.group_id, m.stage,
      m.rights_suspended_until, a.valid_from as since, m.mobility = 'FLOW_OUT' as away
    from members.member m join members.affiliation a on a.county = m.county and a.member_id = m.id and a.valid_to is null
    where ${scope.covers(sql`m.path`)} and m.stage in ('FULL', 'PROBATIONARY') and m.membership = 'NORMAL' order by m.id`)
  const people = rows.map(({ organisationId, since, away, ...row }) => ({
    organisationId,
    since,
    away,
    ...toRosterMember(dayOf(ctx.now), row),
  }))
  return Map.groupBy(people, (person) => person.organisationId)
}

/** Lists members in the scope with their decrypted phone numbers. Only for creating accounts; never display the result. */
export async function listPhones(ctx: Context, secrets: Secrets, scope: Scope) {
  const rows = await ctx.query(sql<{ memberId: string; organisationId: string; name: string; phone: Buffer }>`
    select id as "memberId", organisation_id, name, phone_sealed as phone from members.member m
    where ${scope.covers(sql`m.path`)} and phone_sealed is not null and stage in ('FULL', 'PROBATIONARY') and membership = 'NORMAL' order by id`)
  return rows.map((row) => ({ ...row, phone: secrets.open(row.phone) }))
}

/** Returns the ID of the branch member who signs in with this number, or whose record has this name and number; otherwise null. */
export async function findMemberIdByPhone(
  ctx: Context,
  secrets: Secrets,
  branch: Node,
  name: string,
  phone: string,
): Promise<string | null> {
  const hashes = secrets.lookups('phone', phone)
  const found = await ctx.find(sql<{ id: string }>`
    select id from members.member m where county = ${branch.county} and organisation_id = ${branch.id} and membership = 'NORMAL'
      and ((name = ${name} and phone_hash = any(${hashes}::bytea[]))
        or exists (select from platform.account a where a.subject_id = m.id and a.phone_hash = any(${hashes}::bytea[]) and a.closed_at is null))
    order by name = ${name} desc limit 1`)
  return found?.id ?? null
}

/**
 * Lists members in any organisation who have this phone number and no account yet. Show them only to a caller who has proved
 * that they own the number.
 */
export async function listUnlinkedMembersByPhone(ctx: Context, secrets: Secrets, phone: string) {
  const rows = await ctx.query(sql<{ id: string; name: string; organisationId: string; identitySealed: Buffer }>`
    select id, name, organisation_id, identity_sealed from members.with_number(${secrets.lookups('phone', phone)}::bytea[])`)
  return rows.map(({ identitySealed, ...member }) => ({ ...member, idEnd: secrets.open(identitySealed).slice(-4) }))
}

/**
 * Finds members in the scope by name, ignoring name dots, with one row per current or former county. Only for audit queries; never display
 * the result.
 */
export const findMembersByName = (ctx: Context, scope: Scope, name: string): Promise<{ id: string; county: string }[]> =>
  ctx.query(sql<{ id: string; county: string }>`
    select id, unnest(former_counties || county) as county from members.member m where plain = ${normalizeMemberName(name)} and ${scope.covers(sql`m.path`)} order by id limit 1000`)

/**
 * Returns the branch and decrypted phone number (or null) of a member in the caller's scope. Only for account handling; never display the
 * number.
 */
export async function getMemberPhone(ctx: Context, secrets: Secrets, memberId: string) {
  const { phone, ...member } = await ctx.get(sql<{ organisationId: string; phone: Buffer | null; phoneBy: string | null }>`
    select organisation_id, phone_sealed as phone, phone_by from members.member m where m.id = ${memberId} and ${ctx.scope.covers(sql`m.path`)}`)
  return { ...member, phone: phone === null ? null : secrets.open(phone) }
}

/** Lists those of the given members whose phone number was replaced by one user without a second person's approval. */
export const listMembersWithReplacedPhone = (ctx: Context, memberIds: readonly string[]) =>
  ctx.query(sql<{ name: string; phoneMasked: string }>`
    select name, phone_masked from members.member m
    where m.id = any(${memberIds}::uuid[]) and m.phone_by is not null and m.phone_hash is not null and ${ctx.scope.covers(sql`m.path`)} order by m.pinyin`)

/** Does anybody belong to this branch? */
export async function hasMembers(ctx: Context, { id, county }: Pick<Node, 'id' | 'county'>): Promise<boolean> {
  const { there } = await ctx.get(sql<{ there: boolean }>`
    select exists (select from members.tally where county = ${county} and organisation_id = ${id} and all_members > 0) as there`)
  return there
}

/** What links a member to an account. */
export interface MemberLink {
  id: string
  organisationId: string
  name: string
  /** Empty when the record has none. Never to be shown. */
  phone: string
}

/** Current members inside the caller's scope who have one of these numbers or ids. */
export async function listMemberLinks(
  ctx: Context,
  secrets: Secrets,
  phoneHashes: readonly Buffer[],
  ids: readonly string[],
): Promise<MemberLink[]> {
  const rows = await ctx.query(sql<Omit<MemberLink, 'phone'> & { phoneSealed: Buffer | null }>`
    select id, organisation_id, name, phone_sealed from members.member m
    where (phone_hash = any(${phoneHashes}::bytea[]) or id = any(${ids}::uuid[])) and ${ctx.scope.covers(sql`m.path`)}
      and stage in ('FULL', 'PROBATIONARY') and membership = 'NORMAL'`)
  return rows.map(({ phoneSealed, ...member }) => ({ ...member, phone: phoneSealed === null ? '' : secrets.open(phoneSealed) }))
}
