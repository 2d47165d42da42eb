/** Who can get an activation code: members without an account, and holders of posts, each with the state of their account. */
import type { z } from 'zod'
import type { ActivationPerson } from '#contract/administration/activation'
import { apart, holds, isAgency, ofMembership, type Role, rolesWith } from '#contract/roles'
import { isMatchingAccount } from '#modules/directory/members'
import {
  type Context,
  DomainError,
  isContributorSql,
  isCurrentPostSql,
  type Node,
  type RawBuilder,
  Scope,
  type Services,
  lastSignInAtSql,
  sql,
} from '#platform'
import { maskPhone } from '#rules'

/** A code becomes invalid after this many wrong attempts. */
export const maxWrongTries = 10

/** Roles that can be the second person for an issuer's own requests, or that guard the platform. */
const privilegedRoles: readonly Role[] = ['ORG_DEPARTMENT', 'COMMITTEE_ADMIN', 'APPROVER', 'EXCHANGE_OFFICER', ...apart]

/** SQL: post `p` is held today or begins later. */
const isCurrent = sql`(p.until_day is null or p.until_day >= (select platform.today()))`

/** SQL: does account `a` hold a privileged role? */
export const isPrivileged = sql<boolean>`exists (
  select from platform.post p where p.account_id = a.id and p.role = any(${privilegedRoles}::text[]) and ${isCurrent})`

/** SQL: account `a` has a password, or somebody has signed in to it since its last reset. */
export const isInUse = sql<boolean>`(a.password_hash is not null
  or (${lastSignInAtSql} > coalesce((select at from activation.reset r where r.account_id = a.id), '-infinity')) is true)`

/** SQL: `from` and `where` for the posts `p`, with their accounts `a`, that approve posts at the top organisation. */
export const topApprovers = sql`
  from platform.post p join platform.account a on a.id = p.account_id join organisations.organisation o on o.id = p.node_id
  where o.parent_id is null and p.role = any(${rolesWith('agree:post')}::text[]) and ${isCurrentPostSql}`

/** SQL: only one of them has an account in use, so that no second person can approve a code. */
export const hasSoleApprover = sql<boolean>`(select count(distinct a.id) = 1 ${topApprovers} and ${isInUse})`

/** SQL: a condition for `listPeople`. A request of this operation for the person's account awaits its second person. */
export const awaitsApproval = (operation: { id: string }): RawBuilder<boolean> => sql`((account_id = any(array(
  select unnest(g.concerns) from platform.agreement g
  where g.operation = ${operation.id} and g.state = 'ASKED' and g.good_until > platform.now()))) is true)`

export type Person = Omit<z.output<typeof ActivationPerson>, 'phoneMasked'> & {
  accountId: string | null
  /** Only an approved code opens the account. A sole approver may renew such a code, so `needsApproval` can be false. */
  privileged: boolean
  phoneSealed: Buffer | null
  county: string
  /** The path of the person's place. Lists are sorted by it. */
  path: string
}

/** Checks whether the caller manages posts at agencies. Only security administrators and the top organisation do. */
export const seesAgencies = ({ post }: Context): boolean => post.role === 'SECURITY_ADMIN' || post.node.parentId === null

/** Loads a place. @param placeId default: the caller's organisation @throws DomainError NOT_FOUND outside the caller's reach */
export async function getPlace(ctx: Context, { hierarchy }: Services, placeId: string | undefined): Promise<Node> {
  const place = placeId === undefined ? ctx.post.node : await hierarchy.find(ctx, placeId)
  if (place === undefined || !ctx.scope.contains(place.path) || (isAgency(place) && !seesAgencies(ctx))) throw new DomainError('NOT_FOUND')
  return place
}

/**
 * Lists people at a place and below it, by place and id. A security administrator, who may not read the roster, gets holders of
 * offices only.
 * @param where a condition on the columns of `Person` and on `holds_post`, which is false for a member without an account
 * @param ids only these people, who are then looked up by key
 */
export function listPeople(
  ctx: Context,
  place: Node,
  where: RawBuilder<unknown>,
  limit: number,
  ids?: readonly string[],
): Promise<Person[]> {
  const readsMembers = holds(ctx.post.role, 'read:member')
  const within = new Scope(place.path)
  const hasAllPostsInScope = sql`not exists (
    select from platform.post p
    where p.account_id = a.id and ${isCurrent} and p.role <> all(${ofMembership}::text[])
      and not exists (select from place where place.id = p.node_id offset 0) offset 0)`
  const isListedPost = sql`${isCurrent} and (${readsMembers} or p.role <> all(${ofMembership}::text[]))`
  const postsOfAccount = sql`from platform.post p cross join lateral (select path from place where place.id = p.node_id offset 0) place
    where p.account_id = a.id and ${isListedPost} and ${within.covers(sql`place.path`)}`
  const isChosen = ids === undefined ? sql`true` : sql`id = any(${ids}::uuid[])`
  const isPlaceOfChosen =
    ids === undefined
      ? sql`true`
      : sql`id = any(array(select p.node_id from platform.account a join platform.post p on p.account_id = a.id
          where a.id = any(${ids}::uuid[]) or a.subject_id = any(${ids}::uuid[])))`
  // A person is listed at their first post. `offset 0` keeps every join a lookup by key, so that reading ends when the page is full.
  const holders = sql`
    select coalesce(a.subject_id, a.id), a.id, a.name, a.phone_sealed, holder.path, array(select distinct p.role ${postsOfAccount} order by 1),
      case when ${isInUse} then 'IN_USE' end, ${isPrivileged},
      not ${isContributorSql({ accounts: [ctx.account.id] })} and ${hasAllPostsInScope}, false
    from (select id, path from place where ${within.covers(sql`path`)} and ${isPlaceOfChosen} order by path offset 0) holder
    cross join lateral (select p.id, p.account_id from platform.post p where p.node_id = holder.id and ${isListedPost} offset 0) held
    cross join lateral (select * from platform.account a where a.id = held.account_id and a.closed_at is null offset 0) a
    where not exists (select ${postsOfAccount} and p.id <> held.id and (place.path, p.id) < (holder.path, held.id) offset 0)`
  const members = sql`
    select m.id, a.id, m.name, m.phone_sealed, m.path, '{MEMBER}'::text[],
      case when m.phone_hash is null then 'NO_PHONE'
        when exists (select from platform.account a where a.phone_hash = m.phone_hash) then 'PHONE_TAKEN' end, false,
      -- Callers may ask to link their own account: a link gives out no code, and a second person approves it.
      a.id is null or (${hasAllPostsInScope}), a.id is not null
    from members.member m left join platform.account a on ${isMatchingAccount}
    where ${readsMembers} and ${within.covers(sql`m.path`)} and m.membership = 'NORMAL' and m.stage in ('FULL', 'PROBATIONARY')
      and not exists (select from platform.account a where a.subject_id = m.id and a.closed_at is null)`
  // Each kind of person has its own limit, so that a province's members are read in index order and not sorted.
  const firstOf = (candidates: RawBuilder<unknown>) => sql`(select person.* from (
    select c.id, c.account_id, c.name, c.phone_sealed, c.path, c.roles, c.privileged, c.in_reach, c.can_link,
      c.privileged and not (k.approved is true and ${ctx.post.node.parentId === null}::boolean and ${hasSoleApprover}) as needs_approval,
      coalesce(k.issued_by_name, '') as issued_by_name, k.expires_at,
      coalesce(c.blocked, case when k.person_id is null then 'NOT_ISSUED'
        when k.expires_at > platform.now() and k.wrong_tries < ${maxWrongTries} and (k.approved or not c.privileged) then 'ISSUED'
        else 'LAPSED' end) as state
    from (${candidates}) c (id, account_id, name, phone_sealed, path, roles, blocked, privileged, in_reach, can_link)
    left join activation.code k on k.person_id = c.id) person, (select ${sql.lit(candidates === holders)} as holds_post) kind
    where ${isChosen} and ${where} order by path, id limit ${limit})`
  return ctx.query(sql<Person>`
    with place as not materialized (
      select id, path, county, short_name as name from organisations.organisation where ${ctx.scope.covers(sql`path`)}
      union all
      select id, path, county, name from agencies.agency where ${seesAgencies(ctx)} and ${ctx.scope.covers(sql`path`)}),
    page as materialized (${firstOf(holders)} union all ${firstOf(members)} order by path, id limit ${limit})
    select page.*, place.name as place_name, place.county from page
    cross join lateral (select * from place where place.path = page.path offset 0) place order by page.path, page.id`)
}

export function presentPerson({ secrets }: Services, person: Person): z.output<typeof ActivationPerson> {
  const { accountId: _accountId, county: _county, path: _path, privileged: _privileged, phoneSealed, ...shown } = person
  return { ...shown, phoneMasked: phoneSealed === null ? '' : maskPhone(secrets.open(phoneSealed)) }
}
