/** Offers a registration and its pass back when the change that closed them is voided. Verifiers keep a revocation, so the pass is a new one. */
import { holds } from '#contract/roles'
import { consequenceHook, type Context, recordConsequence, selectOfferedConsequences, sql, type TaskSource } from '#platform'
import { isAbsenceOver, type StoredRegistration } from './rows.ts'

const kind = 'floating.registration'

/** Call it when a member's departure or death has closed their registration. */
export const recordClosure = (ctx: Context, { memberId }: StoredRegistration): Promise<unknown> =>
  recordConsequence(ctx, { causeId: memberId, kind })

export const closedRegistrationsHook = consequenceHook.implement(kind, {
  describe: () => ({
    zh: '流动党员登记和电子活动证已终止，支部将收到重新登记、申领的待办事项。',
    en: 'The floating registration and the pass have ended. The branch gets a task to renew them.',
  }),
})

/** The task ends when the member has a newer registration. */
export const listRenewalTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'write:member')) return []
  const offers = await ctx.query(sql<{ id: string; name: string; since: string }>`
    select c.id, m.name, c.undone_on as since from ${selectOfferedConsequences(kind)} c join members.member m on m.id = c.cause_id
    where m.organisation_id = ${post.node.id} and m.membership = 'NORMAL' and not exists (
      select from floating.registration r where r.county = m.county and r.member_id = m.id and not ${isAbsenceOver})`)
  return offers.map(({ id, name, since }) => ({
    key: `floating renew ${id}`,
    kind: 'floating.renew',
    title: { zh: `为${name}重新登记流动、申领活动证`, en: `Register ${name} as floating again, for a new pass` },
    note: { zh: '原登记和活动证因一项已撤销的变动而终止。', en: 'A change that has been voided ended the registration and the pass.' },
    act: { zh: '去登记', en: 'Register' },
    href: `/console/o/${post.node.id}/floating`,
    postId: post.id,
    since,
    due: null,
  }))
}
