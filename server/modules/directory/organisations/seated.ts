/** Whoever leads an organisation by a document is to work for it on the platform. The module that gives posts stands above and says how. */
import { isCommittee } from '#contract/roles'
import { accountsOf, type Context, defineSingleHook, endPosts, type Node, type Services, subjectsAt } from '#platform'
import { type SeatHeld, seatsOf } from './terms.ts'

/** An election that was held and approved on the platform. */
export interface Elected {
  /** Who sat there before. */
  outgoing: readonly SeatHeld[]
  /** Members whose number the superior has heard from them. */
  vouched: readonly string[]
}

type GiveOffice = (ctx: Context, services: Services, organisation: Node, elected?: Elected) => Promise<void>

/** Called after a term of office was entered, in the same transaction. */
export const assignPostsHook = defineSingleHook<GiveOffice>('organisations.assignPosts')

/**
 * Whoever has a seat in a committee belongs to one of the branches below. As a guest of the committee they find its meetings, answer, sign in and confirm
 * records; whoever has left the seat is its guest no more.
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
