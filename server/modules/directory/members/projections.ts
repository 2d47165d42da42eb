/** Updates members when their branch is moved, merged, split or dissolved. */
import { findNode, updatePathsAfterMove, namesOf, type OpenWork } from '#modules/directory/organisations'
import { type Context, endPostsAt, type Event, movePostsAt, type Projection, sql, notifyAll } from '#platform'
import { transferMembersToBranch } from './transfer.ts'

const eventString = (event: Event, key: string) => (typeof event.data[key] === 'string' ? event.data[key] : '')

/** Transfers members to the branch that the change document names, from its effective day. */
async function transferMembers(ctx: Context, event: Event, to: { id: string; path: string }, memberIds: string[] | null): Promise<void> {
  const names = await namesOf(ctx, [event.nodeId, to.id])
  const place = (id: string, path: string) => ({ id, path, county: event.county, name: names.get(id) ?? '' })
  const move = { on: eventString(event, 'effectiveOn') || event.at.slice(0, 10), paper: memberIds === null ? '党组织合并' : '党组织拆分' }
  await transferMembersToBranch(ctx, place(event.nodeId, event.path), place(to.id, to.path), memberIds, move)
}

/** Ends the posts at a dissolved or merged organisation and notifies their holders. MEMBER posts have already moved to the new branch. */
async function endOffices(ctx: Context, event: Event): Promise<void> {
  const { nodeId } = event
  // Guest posts move to the organisation that the host merged into.
  if (event.type.endsWith('.merged')) await movePostsAt(ctx, 'GUEST', nodeId, eventString(event, 'into'))
  const holders = await endPostsAt(ctx, nodeId)
  const name = (await findNode(ctx, nodeId))?.name ?? ''
  const into = event.type.endsWith('.merged') ? await findNode(ctx, eventString(event, 'into')) : undefined
  await notifyAll(ctx, holders, {
    kind: 'members.officeEnded',
    title: { zh: `${name}已撤销`, en: `${name} has been dissolved` },
    body: {
      zh: `${into === undefined ? '' : `全体党员已转至${into.name}。`}您的原岗位同时终止，待确认的记录由上级党组织办理。`,
      en: `${into === undefined ? '' : `Its members have been transferred to ${into.name}. `}Your role there has ended. The superior organisation will handle unconfirmed records.`,
    },
    because: { zh: `您曾在${name}任职。`, en: `You held a role at ${name}.` },
    href: '/me',
    once: `members.officeEnded:${nodeId}`,
  })
}

const handledEvents = ['moved', 'merged', 'split', 'dissolved'] as const

export const branchChangesProjection: Projection = {
  name: 'members.followBranches',
  listens: handledEvents.map((what) => `organisations.organisation.${what}`),
  async apply(ctx, events) {
    for (const event of events) {
      if (event.type.endsWith('.moved')) await updatePathsAfterMove(ctx, event, ['members.member', 'members.tally'])
      else if (event.type.endsWith('.merged'))
        await transferMembers(ctx, event, { id: eventString(event, 'into'), path: eventString(event, 'intoPath') }, null)
      else if (event.type.endsWith('.split'))
        await transferMembers(
          ctx,
          event,
          { id: eventString(event, 'newId'), path: eventString(event, 'newPath') },
          event.data.memberIds as string[],
        )
      if (event.type.endsWith('.merged') || event.type.endsWith('.dissolved')) await endOffices(ctx, event)
    }
  },
  // Nothing to clear: this projection changes source data, and replaying its events moves no member twice.
  async reset() {},
}

// Blocks changes to a group that still has members. They belong to the branch, so the group's own member count is always 0.
export async function findGroupMemberBlockers(ctx: Context, { id, county }: { id: string; county: string }): Promise<OpenWork> {
  const { inGroup } = await ctx.get(sql<{ inGroup: number }>`
    select count(*)::int as "inGroup" from members.member where county = ${county} and group_id = ${id} and membership in ('NORMAL', 'NONE')`)
  const blocker = {
    zh: `该党小组仍有${inGroup}名党员，请先调整至其他党小组。`,
    en: `This group still has ${inGroup} members. Reassign them first.`,
  }
  return { effects: [], blockers: inGroup > 0 ? [blocker] : [] }
}
