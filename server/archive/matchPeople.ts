/** Finds the members, residents and accounts that both installations have, and decides which posts come along. */
import { randomUUID } from 'node:crypto'
import { apart, isOffice, type Role, roles } from '#contract/roles'
import { type Context, type RawBuilder, sql } from '#platform'
import { dayOf, maskPhone } from '#rules'
import { inBatches, readRows } from './format.ts'
import type { ImportPlan } from './importPlan.ts'

type MemberRow = Record<'id' | 'name' | 'identity_plain' | 'identity_masked' | 'stage' | 'membership', string>
type PersonRow = { id: string; identity_plain: string | null; proven_on: string | null }
type AccountRow = Record<'id' | 'name' | 'phone_plain', string> & Record<'subject_id' | 'person_id' | 'closed_at', string | null>
type PostRow = Record<'id' | 'account_id' | 'node_id', string> & { role: Role; until_day: string | null }

/** Streams the archive's rows that have the same identity or phone number as a row of `select`, each with that row. */
async function* findTwins<Theirs extends Record<string, unknown>, Ours>(
  ctx: Context,
  { services: { secrets } }: ImportPlan,
  rows: AsyncIterable<Theirs>,
  kind: 'identity' | 'phone',
  select: RawBuilder<Ours>,
): AsyncGenerator<[Theirs, Ours]> {
  for await (const batch of inBatches(rows)) {
    const byNumber = Map.groupBy(batch, (row) => String(row[`${kind}_plain`]))
    const hashes = [...byNumber.keys()].flatMap((number) => secrets.lookups(kind, number))
    const found = await ctx.query(sql<Ours & { sealed: Buffer }>`
      select *, ${sql.ref(`${kind}_sealed`)} as sealed from (${select}) t where ${sql.ref(`${kind}_hash`)} = any(${hashes}::bytea[])`)
    for (const ours of found) for (const theirs of byNumber.get(secrets.open(ours.sealed)) ?? []) yield [theirs, ours]
  }
}

const hasLeft = ({ stage, membership }: Pick<MemberRow, 'stage' | 'membership'>): boolean =>
  stage === 'FORMER' || membership === 'TERMINATED'

/** A record that has ended gives up its number, as when a former member applies again. @returns the ids of those records */
async function matchMembers(ctx: Context, plan: ImportPlan): Promise<Set<string | null>> {
  const { secrets } = plan.services
  const ended = new Set<string | null>()
  const select = sql<Record<'id' | 'name' | 'stage' | 'membership' | 'branch', string>>`
    select m.*, o.name as branch from members.member m join organisations.organisation o on o.id = m.organisation_id`
  for await (const [theirs, ours] of findTwins(ctx, plan, readRows<MemberRow>(plan.archive, 'members.member'), 'identity', select)) {
    const placeholder = randomUUID()
    if (hasLeft(theirs)) {
      plan.overrides.set(`members.member ${theirs.id}`, { identity_plain: placeholder, former_plain: theirs.identity_plain })
      ended.add(theirs.id)
    } else if (hasLeft(ours)) {
      await ctx.query(sql`
        update members.member set former_sealed = identity_sealed, identity_sealed = ${secrets.seal(placeholder)},
          identity_hash = ${secrets.lookup('identity', placeholder)}, version = version + 1 where id = ${ours.id}`)
      ended.add(ours.id)
    } else
      plan.conflicts.push({
        zh: `${theirs.name}（${theirs.identity_masked}）与本平台${ours.branch}的${ours.name}身份证号相同。请在其中一个平台更正号码、办理转出或撤销导入。`,
        en: `${theirs.name} (${theirs.identity_masked}) has the identity number of ${ours.name} in ${ours.branch} here. On one side, correct the number, transfer the member out or undo the import.`,
      })
  }
  return ended
}

function mergeInto({ ids, overrides }: ImportPlan, table: string, theirId: string, ourId: string): void {
  ids.set(theirId, ourId)
  overrides.set(`${table} ${ourId}`, null)
}

/** Leaves out the posts that ran the old installation, and any that would run this one's top agencies. @returns the other current posts */
async function selectPosts(ctx: Context, { archive, top, overrides, notices }: ImportPlan): Promise<PostRow[]> {
  const { root } = archive.manifest
  const topAgencies = await ctx.query(sql<{ id: string }>`select id from agencies.agency where area_code = ${top.areaCode}`)
  const [kept, dropped]: [PostRow[], PostRow[]] = [[], []]
  for await (const post of readRows<PostRow>(archive, 'platform.post')) {
    const ranInstallation = root.parentId === null && post.node_id === root.id && [...apart, 'EXCHANGE_OFFICER'].includes(post.role)
    const isDropped = ranInstallation || post.role === 'EXPERT' || topAgencies.some(({ id }) => id === post.node_id)
    if (isDropped) overrides.set(`platform.post ${post.id}`, null)
    if (post.until_day === null || post.until_day >= dayOf(ctx.now)) (isDropped ? dropped : kept).push(post)
  }
  for (const [role, { length }] of Map.groupBy(dropped, (post) => post.role))
    notices.push({
      zh: `${length} 个${roles[role].zh}岗位不并入，确有需要的请重新授予。`,
      en: `Posts left out: ${length} × ${roles[role].en}. Grant them again if they are needed.`,
    })
  return kept
}

/** Agencies hang below the top organisation, so they leave the scope of the county's administrators. */
async function reportHandover({ archive, top, ids, notices }: ImportPlan, posts: readonly PostRow[]): Promise<void> {
  const { root } = archive.manifest
  if (root.parentId === null)
    notices.push({
      zh: `机构管理（含人员岗位）、行政区划、事项管理、节假日、规则默认值确认、上线日期、短信、微信支付、第三方接入、系统状态和内外网交换改由${top.name}负责，${root.name}的管理员不能再办理。`,
      en: `These pass from ${root.name} to ${top.name}: agencies and their posts, areas, the service catalogue, holidays, confirming default rules, the go-live day, SMS, WeChat Pay, integrations, system status and the intranet exchange.`,
    })
  const agencyIds = new Set<unknown>()
  for await (const { id } of readRows(archive, 'agencies.agency')) agencyIds.add(id)
  const { size } = new Set(posts.flatMap((post) => (agencyIds.has(post.node_id) && !ids.has(post.account_id) ? post.account_id : [])))
  if (size > 0)
    notices.push({
      zh: `${size} 名办事机构人员的激活码须由${top.name}的组织部管理员或安全管理员发放：在“激活码”中选择办事机构。为${root.name}批量生成时不含办事机构。`,
      en: `Agency staff: ${size}. Only the organisation department or a security administrator of ${top.name} can issue their activation codes, by choosing the agency. A batch for ${root.name} leaves agencies out.`,
    })
}

type OurAccount = { id: string; name: string; posts: { role: Role; nodeId: string }[] } & Record<
  'subjectId' | 'personId' | 'closedAt',
  string | null
>

/** The same phone number and name make one account, which keeps the password that it has here. */
async function matchAccounts(
  ctx: Context,
  plan: ImportPlan,
  keptPosts: readonly PostRow[],
  endedMembers: ReadonlySet<string | null>,
): Promise<void> {
  const { archive, ids, overrides, conflicts, notices } = plan
  const postsByAccount = Map.groupBy(keptPosts, (post) => post.account_id)
  const select = sql<OurAccount>`
    select a.*, (select coalesce(json_agg(json_build_object('role', role, 'nodeId', node_id)), '[]') from platform.post
      where account_id = a.id and coalesce(until_day, 'infinity') >= platform.today()) as posts from platform.account a`
  for await (const [theirs, ours] of findTwins(ctx, plan, readRows<AccountRow>(archive, 'platform.account'), 'phone', select)) {
    const posts = postsByAccount.get(theirs.id) ?? []
    const who = `${theirs.name} ${maskPhone(theirs.phone_plain)}`
    const memberIds = [ours.subjectId, theirs.subject_id].filter((id) => id !== null && !endedMembers.has(id))
    const isSame = ours.name === theirs.name && memberIds.length < 2 && ours.closedAt === null && theirs.closed_at === null
    const offices = new Set([...posts, ...ours.posts].map(({ role }) => role).filter(isOffice))
    if (!isSame && (posts.length === 0 || theirs.closed_at !== null)) {
      overrides.set(`platform.account ${theirs.id}`, { phone_plain: theirs.id, closed_at: theirs.closed_at ?? ctx.now })
      notices.push({
        zh: `${who}：手机号已由${ours.name}使用。原账号没有岗位，将停用，其办件继续办理。`,
        en: `${who}: ${ours.name} has this number here. The account has no post and is closed; its cases continue.`,
      })
    } else if (!isSame)
      conflicts.push({
        zh: `${who}：手机号已由本平台的${ours.name}使用。请在其中一个平台更换手机号，或先结束其在原平台的岗位。`,
        en: `${who}: ${ours.name} has this number here. Change the number on one side, or end the posts in the old installation.`,
      })
    else if (offices.size > 1 && apart.some((role) => offices.has(role)))
      conflicts.push({
        zh: `${who}：系统、安全、审计管理员不得兼任其他岗位。请先结束其中一个平台的岗位。`,
        en: `${who}: a system administrator, security administrator or auditor may hold no other office. End the post on one side.`,
      })
    else {
      mergeInto(plan, 'platform.account', theirs.id, ours.id)
      if (theirs.person_id !== null && ours.personId !== null && !ids.has(theirs.person_id))
        mergeInto(plan, 'persons.person', theirs.person_id, ours.personId)
      await ctx.query(sql`
        update platform.account set subject_id = ${memberIds[0] ?? null},
          person_id = ${ours.personId ?? ids.get(theirs.person_id ?? '') ?? theirs.person_id} where id = ${ours.id}`)
      for (const post of posts)
        if (ours.posts.some(({ role, nodeId }) => role === post.role && nodeId === (ids.get(post.node_id) ?? post.node_id)))
          overrides.set(`platform.post ${post.id}`, null)
      notices.push({ zh: `${who}：已有账号，岗位并入该账号。`, en: `${who}: has an account here, which receives the posts.` })
    }
  }
}

/** An account, or a member without one. */
type PhoneUser = { name: string; isAccount: boolean; isUnlinkedAccount: boolean }

async function* readPhoneUsers({ archive, ids, overrides }: ImportPlan): AsyncGenerator<PhoneUser & { phone_plain: string }> {
  const linkedIds = new Set<string | null>()
  for await (const { id, name, phone_plain, subject_id, closed_at } of readRows<AccountRow>(archive, 'platform.account')) {
    if (closed_at !== null) continue
    linkedIds.add(subject_id)
    if (!ids.has(id) && !overrides.has(`platform.account ${id}`))
      yield { name, phone_plain, isAccount: true, isUnlinkedAccount: subject_id === null }
  }
  for await (const member of readRows<MemberRow & { phone_plain: string | null }>(archive, 'members.member'))
    if (member.phone_plain && !hasLeft(member) && !linkedIds.has(member.id))
      yield { name: member.name, phone_plain: member.phone_plain, isAccount: false, isUnlinkedAccount: false }
}

/**
 * Reports the numbers that a member without an account shares with the other side. Another person's account that has no member record
 * blocks the import, because granting the member a post would link that account to the member's record.
 */
async function reportSharedPhones(ctx: Context, plan: ImportPlan): Promise<void> {
  const select = sql<PhoneUser>`
    select name, phone_hash, phone_sealed, true as is_account, subject_id is null as is_unlinked_account
    from platform.account where closed_at is null
    union all select name, phone_hash, phone_sealed, false, false from members.member m
    where stage <> 'FORMER' and membership <> 'TERMINATED'
      and not exists (select from platform.account a where a.subject_id = m.id and a.closed_at is null)`
  for await (const [theirs, ours] of findTwins(ctx, plan, readPhoneUsers(plan), 'phone', select)) {
    if (theirs.isAccount && ours.isAccount) continue
    const who = `${theirs.name} ${maskPhone(theirs.phone_plain)}`
    if (theirs.name !== ours.name && (theirs.isUnlinkedAccount || ours.isUnlinkedAccount))
      plan.conflicts.push({
        zh: `${who}：与本平台的${ours.name}手机号相同。请在其中一个平台更换手机号，或清空名册中的号码。`,
        en: `${who}: ${ours.name} has this number here. Change the number on one side, or clear it on the roster.`,
      })
    else
      plan.notices.push({
        zh: `${who}：与本平台的${ours.name}手机号相同。一个号码只能开通一个账号；如非同一人，请在激活前更正名册。`,
        en: `${who}: ${ours.name} has this number here. A number opens only one account; if these are two people, correct the roster before activation.`,
      })
  }
}

/** Call it after `matchOrganisations`. It also updates the records here that are merged. */
export async function matchPeople(ctx: Context, plan: ImportPlan): Promise<void> {
  const verified = sql<{ id: string }>`select * from persons.person where proven_on is not null`
  for await (const [theirs, ours] of findTwins(ctx, plan, readRows<PersonRow>(plan.archive, 'persons.person'), 'identity', verified))
    if (theirs.proven_on !== null) mergeInto(plan, 'persons.person', theirs.id, ours.id)
  const posts = await selectPosts(ctx, plan)
  await matchAccounts(ctx, plan, posts, await matchMembers(ctx, plan))
  await reportSharedPhones(ctx, plan)
  await reportHandover(plan, posts)
}
