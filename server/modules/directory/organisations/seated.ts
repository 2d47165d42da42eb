/** Gives committee members their posts when a term is recorded. The higher-level module that grants posts implements the hook. */
import { isCommittee } from '#contract/roles'
import { accountsOf, type Context, defineSingleHook, endPosts, type Node, type Services, subjectsAt } from '#platform'
import { type SeatHeld, seatsOf } from './terms.ts'

/** An election that was held and approved on the platform. */
export interface Elected {
  /** The seats before the election. */
  outgoing: readonly SeatHeld[]
  /** Members whose phone number the superior has verified with them directly. */
  vouched: readonly string[]
}

type GiveOffice = (ctx: Context, services: Services, organisation: Node, elected?: Elected) => Promise<void>

/** Called after a term of office was entered, in the same transaction. */
export const assignPostsHook = defineSingleHook<GiveOffice>('organisations.assignPosts')

/**
 * Gives each committee member a GUEST post at the committee, and ends it for those who have left. They are members of a lower branch, so
 * they need this post to see the committee's meetings, reply, sign in and confirm records.
 */
export async function seatGuests(ctx: Context, { identity, forget }: Pick<Services, 'identity' | 'forget'>, node: Node): Promise<void> {
  if (!isCommittee(node)) return
  const seated = (await seatsOf(ctx, [node.id])).map(({ memberId }) => memberId)
  const known = await subjectsAt(ctx, node.id, 'GUEST')
  const left = known.filter((id) => !seated.includes(id))
  const came = await accountsOf(
    ctx,
    seated.filter((id) => !known.includes(id)),
  )
  if (left.length === 0 && came.size === 0) return
  await endPosts(ctx, left, { roles: ['GUEST'], nodeId: node.id })
  for (const accountId of came.values()) await identity.putPost(ctx, { accountId, role: 'GUEST', nodeId: node.id })
  ctx.after(() => forget())
}
