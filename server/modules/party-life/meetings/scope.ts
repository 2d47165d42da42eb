/** Which gatherings somebody reaches: all of a branch, or those of one of its groups. */
import { findNode } from '#modules/directory/organisations'
import { type Context, DomainError, type Node } from '#platform'

/** A branch; with `groupId` only what concerns that group is reached, as its leader does. */
export type MeetingScope = Node & { groupId?: string }

/** The branch at this node. Standing at a group one reaches the branch above it, and there the group's meetings only. */
export async function reachOf(ctx: Context, node: Node): Promise<MeetingScope> {
  if (node.kind !== 'GROUP' || node.parentId === null) return node
  const branch = await findNode(ctx, node.parentId)
  if (branch === undefined) throw new DomainError('NOT_FOUND')
  return { ...branch, groupId: node.id }
}
