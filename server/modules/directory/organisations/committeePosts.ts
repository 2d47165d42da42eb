/** Gives committee members their posts when a term is recorded. The higher-level module that grants posts implements the hook. */
import { isCommittee } from '#contract/roles'
import { findAccountsBySubject, type Context, defineSingleHook, endPosts, type Node, type Services, listPostSubjects } from '#platform'
import { type CommitteeSeat, seatsOf } from './terms.ts'

/** An election that was held and approved on the platform. */
export interface ElectionHandover {
  /** The seats before the election. */
  outgoing: readonly CommitteeSeat[]
  /** Members whose phone number the superior has verified with them directly. */
  vouched: readonly string[]
}

type GiveOffice = (ctx: Context, services: Services, organisation: Node, elected?: ElectionHandover) => Promise<void>

/** Called after a term of office was entered, in the same transaction. */
export const assignPostsHook = defineSingleHook<GiveOffice>('organisations.assignPosts')

/**
 * Gives each committee member a GUEST post at the committee, and ends it for those who have left. They are members of a lower branch, so
 * they need this post to see the committee's meetings, reply, sign in and confirm records.
 */
export async function syncCommitteeGuestPosts(
  ctx: Context,
  { identity, forget }: Pick<Services, 'identity' | 'forget'>,
  node: Node,
): Promise<void> {
  if (!isCommittee(node)) return
  const seated = (await seatsOf(ctx, [node.id])).map(({ memberId }) => memberId)
  const guests = await listPostSubjects(ctx, node.id, 'GUEST')
  const left = guests.filter((id) => !seated.includes(id))
  const newAccounts = await findAccountsBySubject(
    ctx,
    seated.filter((id) => !guests.includes(id)),
  )
  if (left.length === 0 && newAccounts.size === 0) return
  await endPosts(ctx, left, { roles: ['GUEST'], nodeId: node.id })
  for (const accountId of newAccounts.values()) await identity.putPost(ctx, { accountId, role: 'GUEST', nodeId: node.id })
  ctx.after(() => forget())
}
