/** Links a member to an account that they already have, such as a staff account. A branch can type any name and number, so two administrators decide. */
import { linkMemberAccount, maxCodesAtOnce } from '#contract/administration/activation'
import { holds, roles } from '#contract/roles'
import { isMatchingAccount, linkMatchingAccounts } from '#modules/directory/members'
import { grantGuestPosts } from '#modules/party-life/floating'
import { type Context, domainError, formatNameList, type Projection, requireApproval, type Services, sql, type TaskSource } from '#platform'
import { getPeople } from './issue.ts'
import { awaitsApproval, listPeople, presentPerson } from './people.ts'

/** @throws DomainError AGREEMENT_NEEDED until a second person has approved; WRONG_STATE, NOT_FOUND */
export async function link(ctx: Context, services: Services, personId: string): Promise<void> {
  const [person] = await getPeople(ctx, [personId])
  if (person?.canLink !== true || person.accountId === null)
    throw domainError(
      'WRONG_STATE',
      '没有姓名和手机号都相同的待关联账号，请核对党员信息。',
      'No unlinked account has this name and number. Check the member’s record.',
    )
  const { name, placeName, phoneMasked } = presentPerson(services, person)
  const posts = await services.identity.posts(ctx, person.accountId)
  const account = (language: 'zh' | 'en') => [phoneMasked, ...posts.map(({ node, role }) => `${node.name} ${roles[role][language]}`)]
  await requireApproval(ctx, services, {
    operation: linkMemberAccount,
    needs: 'agree:post',
    node: ctx.post.node,
    about: {
      zh: `将${placeName}的党员${name}关联到同名账号（${account('zh').join('，')}）。请向本人核实。`,
      en: `Link member ${name} of ${placeName} to the account of that name (${account('en').join(', ')}). Check with them.`,
    },
    asked: { params: { personId } },
    concerns: [person.accountId],
  })
  await linkMatchingAccounts(ctx, services, [personId], { includesStaff: true })
  await grantGuestPosts(ctx, services, [personId])
  // The account's unused code is from now on looked up by the member's id.
  await ctx.query(sql`delete from activation.code where person_id = ${personId}`)
  await ctx.query(sql`update activation.code set person_id = ${personId} where person_id = ${person.accountId}`)
}

/** Marks members with a matching account, so that the task list need not compare every member with every account. */
export const matchingAccountsProjection: Projection = {
  name: 'activation.matchAccounts',
  listens: ['members.member.registered', 'members.member.changed', 'identity.post.granted'],
  async apply(ctx, events) {
    // The subject is a member, or the account that got a post.
    const ids = sql`${events.map(({ subjectId }) => subjectId)}::uuid[]`
    const matches = sql`select m.id, m.county, a.id as account_id from members.member m join platform.account a on ${isMatchingAccount}`
    await ctx.query(sql`
      insert into activation.code (person_id, county, code_hash, expires_at, approved, awaits_link, issued_by, issued_by_name)
      select id, county, ${Buffer.alloc(1)}, platform.now(), false, true, account_id, ''
      from (${matches} where m.id = any(${ids}) union ${matches} where a.id = any(${ids})) found
      on conflict (person_id) do update set awaits_link = true, expires_at = excluded.expires_at`)
  },
  // Nothing to reset: replayed events are compared with the current records.
  async reset() {},
}

/** Lists the marked members in scope who are still not linked. */
async function listMatchedMemberIds(ctx: Context): Promise<string[]> {
  const rows = await ctx.query(sql<{ id: string }>`
    select m.id from members.member m join platform.account a on ${isMatchingAccount}
    where ${ctx.scope.covers(sql`m.path`)} and m.id = any(array(
      select person_id from activation.code where (awaits_link or is_due) and expires_at > platform.now() - interval '90 days'))`)
  return rows.map(({ id }) => id)
}

/** One task for an administrator while members in their reach wait for a link. */
export const listLinkTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'propose:post') || !holds(post.role, 'read:member')) return []
  const ids = await listMatchedMemberIds(ctx)
  if (ids.length === 0) return []
  const needsLink = sql`can_link and in_reach and not ${awaitsApproval(linkMemberAccount)}`
  const people = await listPeople(ctx, post.node, needsLink, maxCodesAtOnce, ids)
  if (people.length === 0) return []
  const { zh, en } = formatNameList(
    people.map(({ name }) => name),
    people.length,
  )
  return [
    {
      key: `activation link ${post.id}`,
      kind: 'activation.link',
      title: { zh: `党员${zh}已有账号，待关联`, en: `Existing account to be linked: ${en}` },
      note: { zh: '关联后，本人才能以党员身份使用该账号。', en: 'Until then, the account has no member access.' },
      act: { zh: '关联账号', en: 'Link account' },
      href: '/console/activation?state=PHONE_TAKEN',
      postId: post.id,
      since: null,
      due: null,
    },
  ]
}
