/** Post holders who cannot sign in without SMS. Their work waits until they get a code. */
import { issueActivationCodes, maxCodesAtOnce } from '#contract/administration/activation'
import { holds, ofMembership } from '#contract/roles'
import { postHandOverHook } from '#modules/portal/identity'
import { formatNameList, sql, type TaskSource } from '#platform'
import { awaitsApproval, hasSoleApprover, isInUse, listPeople, topApprovers } from './people.ts'
import { needsCodeForNewPhone } from './phoneChanges.ts'

/** SQL: a condition for `listPeople`. The person holds a post and needs a code that the caller may issue. New numbers have their own task. */
export const needsCodeForPost = sql<boolean>`holds_post and not (roles <@ ${ofMembership}::text[])
  and state in ('NOT_ISSUED', 'LAPSED') and in_reach and not (${needsCodeForNewPhone})`

/** One task for an issuer while post holders in their reach wait for a code. */
export const listPostHolderTasks: TaskSource = async (ctx, { canSendSms }) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'propose:post') || (await canSendSms?.()) !== false) return []
  const people = await listPeople(ctx, post.node, sql`${needsCodeForPost} and not ${awaitsApproval(issueActivationCodes)}`, maxCodesAtOnce)
  if (people.length === 0) return []
  const { zh, en } = formatNameList(people.map(({ name }) => name))
  return [
    {
      key: `activation.postHolders ${post.id}`,
      kind: 'activation.postHolders',
      title: { zh: `${people.length}名任职人员无法登录，待发放激活码`, en: `Staff who need a code to sign in: ${people.length}` },
      note: { zh: `短信未开通，${zh}激活后才能办理事项。`, en: `Without SMS, work waits for ${en} until activation.` },
      act: { zh: '生成激活码', en: 'Issue codes' },
      href: '/console/activation?reason=HOLDS_POST',
      postId: post.id,
      since: null,
      due: null,
    },
  ]
}

/**
 * If a hand-over leaves one approver who can sign in, its approval also covers the successor's code. This stores an approved code that
 * opens nothing, which that approver may renew alone.
 */
export const successorCodeApproval = postHandOverHook.implement('activation', async (ctx, _from, to, { outgoing }) => {
  if (await outgoing.canSend(ctx)) return
  await ctx.query(sql`
    insert into activation.code (person_id, code_hash, expires_at, approved, county, issued_by, issued_by_name)
    select coalesce(a.subject_id, a.id), ''::bytea, platform.now() - interval '1 minute', true, o.county, ${ctx.account.id}::uuid, ''
    ${topApprovers} and p.id = ${to.id} and not ${isInUse} and ${hasSoleApprover}
    on conflict (person_id) do update set code_hash = excluded.code_hash, expires_at = excluded.expires_at, approved = true
      where not code.approved`)
})
