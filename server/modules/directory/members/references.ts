/** What happens to members and posts when their branch is merged, split or dissolved. */
import {
  type Context,
  endPostsAt,
  movePostsAt,
  type NodeChange,
  nodeReference,
  notifyAll,
  recordConsequence,
  type RecordedNodeChange,
  type Reference,
  sql,
} from '#platform'
import { restructuringPapers } from './ledger.ts'
import { transferMembersToBranch } from './transfer.ts'
import { returnMembersRule } from './undoRestructuring.ts'

/** A dissolution is refused while the branch has members. */
export const branchReference: Reference = nodeReference(
  {
    on: ['merged'],
    policy: 'follow',
    isLive: ({ county }) => sql`t.county = ${county} and t.membership = 'NORMAL' and t.stage <> 'FORMER'`,
    run: (ctx, { from, into, on }) => transferMembersToBranch(ctx, from, into, null, { on, paper: restructuringPapers.merged }),
    undo: returnMembersRule,
  },
  {
    on: ['split'],
    policy: 'follow',
    run: (ctx, { from, into, on, details }) =>
      transferMembersToBranch(ctx, from, into, details['memberIds'] as string[], { on, paper: restructuringPapers.split }),
    undo: returnMembersRule,
  },
)

/** A group's members belong to its branch, so the group's own member count is always 0. */
export const groupReference: Reference = nodeReference({
  on: ['merged', 'dissolved'],
  policy: 'block',
  isLive: ({ county }) => sql`t.county = ${county} and t.membership in ('NORMAL', 'NONE')`,
  describe: (count) => ({
    zh: `该党小组仍有${count}名党员，请先调整至其他党小组。`,
    en: `This group still has ${count} members. Reassign them first.`,
  }),
})

/** Ends the posts and notifies their holders. MEMBER posts have already moved with the members. */
async function endOffices(ctx: Context, { id: causeId, kind, from: { id, name }, into }: NodeChange): Promise<void> {
  const isMerged = kind === 'merged'
  if (isMerged) await movePostsAt(ctx, 'GUEST', id, into.id)
  const ended = await endPostsAt(ctx, id)
  // Voiding the change offers each post back.
  if (causeId !== undefined)
    for (const post of ended) await recordConsequence(ctx, { causeId, kind: 'platform.post', record: { id: post.id } })
  await notifyAll(ctx, ended, {
    kind: 'members.officeEnded',
    title: { zh: `${name}已撤销`, en: `${name} has been dissolved` },
    body: {
      zh: `${isMerged ? `全体党员已转至${into.name}。` : ''}您的原岗位同时终止，待确认的记录由上级党组织办理。`,
      en: `${isMerged ? `Its members have been transferred to ${into.name}. ` : ''}Your role there has ended. The superior organisation will handle unconfirmed records.`,
    },
    because: { zh: `您曾在${name}任职。`, en: `You held a role at ${name}.` },
    href: '/me',
    once: `members.officeEnded:${causeId ?? id}`,
  })
}

/** Tells the former holders that the organisation is back. */
async function notifyOfReopening(ctx: Context, { id, from: { name } }: RecordedNodeChange): Promise<void> {
  const holders = await ctx.query(sql<{ accountId: string }>`
    select distinct p.account_id from platform.consequence c join platform.post p on p.id = (c.record ->> 'id')::uuid
    where c.cause_id = ${id} and c.kind = 'platform.post'`)
  await notifyAll(
    ctx,
    holders.map(({ accountId }) => accountId),
    {
      kind: 'members.corrected',
      title: { zh: `${name}已恢复`, en: `${name} has been restored` },
      body: {
        zh: '此前的合并或撤销录入有误。您的原岗位经重新授予后恢复。',
        en: 'Its merger or dissolution was entered by mistake. Your role returns when it is granted again.',
      },
      because: { zh: `您曾在${name}任职。`, en: `You held a role at ${name}.` },
      href: '/me',
      once: `members.reopened:${id}`,
    },
  )
}

export const postReference: Reference = nodeReference({
  on: ['merged', 'dissolved'],
  policy: 'end',
  isLive: () => sql`t.until_day is null or t.until_day >= platform.today()`,
  run: endOffices,
  undo: { policy: 'restore', rows: ({ id }) => sql`t.node_id = ${id} and t.role = 'GUEST'`, run: notifyOfReopening },
})
