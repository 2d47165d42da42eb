/** The gatherings that a request can access: all of a branch, or only those of one of its groups. */
import { findNode } from '#modules/directory/organisations'
import { type Context, DomainError, type Node } from '#platform'

/** A branch. If `groupId` is set, access is limited to that group, as for its leader. */
export type MeetingScope = Node & { groupId?: string }

/** Returns the scope for a node. For a group, this is the parent branch limited to the group's meetings. */
export async function getMeetingScope(ctx: Context, node: Node): Promise<MeetingScope> {
  if (node.kind !== 'GROUP' || node.parentId === null) return node
  const branch = await findNode(ctx, node.parentId)
  if (branch === undefined) throw new DomainError('NOT_FOUND')
  return { ...branch, groupId: node.id }
}
