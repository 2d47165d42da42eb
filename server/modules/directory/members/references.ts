/** What happens to members and posts when their branch is merged, split or dissolved. */
import { type Context, endPostsAt, movePostsAt, type NodeChange, nodeReference, notifyAll, type Reference, sql } from '#platform'
import { restructuringPapers } from './ledger.ts'
import { transferMembersToBranch } from './transfer.ts'

/** A dissolution is refused while the branch has members. */
export const branchReference: Reference = nodeReference(
  {
    on: ['merged'],
    policy: 'follow',
    isLive: ({ county }) => sql`t.county = ${county} and t.membership = 'NORMAL' and t.stage <> 'FORMER'`,
    run: (ctx, { from, into, on }) => transferMembersToBranch(ctx, from, into, null, { on, paper: restructuringPapers.merged }),
  },
  {
    on: ['split'],
    policy: 'follow',
    run: (ctx, { from, into, on, details }) =>
      transferMembersToBranch(ctx, from, into, details['memberIds'] as string[], { on, paper: restructuringPapers.split }),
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
async function endOffices(ctx: Context, { kind, from: { id, name }, into }: NodeChange): Promise<void> {
  const isMerged = kind === 'merged'
  if (isMerged) await movePostsAt(ctx, 'GUEST', id, into.id)
  await notifyAll(ctx, await endPostsAt(ctx, id), {
    kind: 'members.officeEnded',
    title: { zh: `${name}已撤销`, en: `${name} has been dissolved` },
    body: {
      zh: `${isMerged ? `全体党员已转至${into.name}。` : ''}您的原岗位同时终止，待确认的记录由上级党组织办理。`,
      en: `${isMerged ? `Its members have been transferred to ${into.name}. ` : ''}Your role there has ended. The superior organisation will handle unconfirmed records.`,
    },
    because: { zh: `您曾在${name}任职。`, en: `You held a role at ${name}.` },
    href: '/me',
    once: `members.officeEnded:${id}`,
  })
}

export const postReference: Reference = nodeReference({
  on: ['merged', 'dissolved'],
  policy: 'end',
  isLive: () => sql`t.until_day is null or t.until_day >= platform.today()`,
  run: endOffices,
})
