/** Codes for members whose mobile number changes while there is no SMS. The usual limits on issuers apply; what they leave becomes a task. */
import { defaultValidDays, issueActivationCodes, maxCodesAtOnce } from '#contract/administration/activation'
import { holds } from '#contract/roles'
import type { PhoneChangeHooks } from '#modules/directory/members'
import { type Context, DomainError, findFewIds, put, requireRecentAuth, sql, type TaskSource } from '#platform'
import { issueCodes, markReset } from './issue.ts'
import { awaitsApproval, listPeople } from './people.ts'

/** SQL: the members who recently began to wait for a code for a new number. */
const duePeople = sql`select person_id from activation.code where is_due and expires_at > platform.now() - interval '90 days'`

/** SQL: a condition for `listPeople`. The person needs a code for their new number, and the caller may issue it. */
export const needsCodeForNewPhone = sql<boolean>`id = any(array(${duePeople})) and state = 'LAPSED' and in_reach`

/** @returns the people who got a new number and no code yet, or undefined if they are many */
export const findDueIds = (ctx: Context): Promise<string[] | undefined> => findFewIds(ctx, duePeople)

export const phoneChangeHooks: PhoneChangeHooks = {
  async record(ctx, { outgoing }, members) {
    if (members.length === 0 || (await outgoing.canSend(ctx))) return
    for (const { accountId } of members) if (accountId !== undefined) await markReset(ctx, accountId)
    const lapsed = { codeHash: Buffer.alloc(1), expiresAt: new Date(ctx.now.getTime() - 60_000), approved: false, isDue: true }
    const rows = members.map(({ id, county }) => ({ personId: id, county, ...lapsed, issuedBy: ctx.account.id, issuedByName: '' }))
    await ctx.query(put('activation.code', ['personId'], rows))
  },
  async issueCode(ctx, services, memberId) {
    // An approved request runs without its requester's session, so no page would show the code. The approver gets it instead.
    if (ctx.account.sessionId === '' || (await ctx.find(sql`${duePeople} and person_id = ${memberId}`)) === undefined) return {}
    for (const post of ctx.account.posts.filter(({ role }) => holds(role, 'propose:post'))) {
      const activation = await ctx
        .as({ ...ctx.caller, post }, async (issuer) => {
          const people = await listPeople(issuer, post.node, sql`${needsCodeForNewPhone} and not needs_approval`, 1, [memberId])
          if (people.length === 0) return undefined
          requireRecentAuth(ctx.account)
          return issueCodes(issuer, services, { personIds: [memberId], validDays: defaultValidDays })
        })
        .catch((error: unknown) => {
          // The change itself needs no recent sign-in. The page then offers the code behind a button.
          if (error instanceof DomainError && error.code === 'PROOF_NEEDED') return undefined
          throw error
        })
      if (activation !== undefined) return { activation }
    }
    return {}
  },
}

/** One task for an issuer while members in their reach wait for a code. */
export const listPhoneChangeTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'propose:post')) return []
  const ids = await findDueIds(ctx)
  if (ids?.length === 0) return []
  const { length } = await listPeople(
    ctx,
    post.node,
    sql`${needsCodeForNewPhone} and not ${awaitsApproval(issueActivationCodes)}`,
    maxCodesAtOnce,
    ids,
  )
  if (length === 0) return []
  return [
    {
      key: `activation ${post.id}`,
      kind: 'activation.phoneChanged',
      title: { zh: `${length}名党员登记了新手机号，待发放激活码`, en: `Members who need a code for a new number: ${length}` },
      note: { zh: '短信未开通，本人须凭激活码登录。', en: 'Without SMS, they sign in with an activation code.' },
      act: { zh: '生成激活码', en: 'Issue codes' },
      href: '/console/activation',
      postId: post.id,
      since: null,
      due: null,
    },
  ]
}
