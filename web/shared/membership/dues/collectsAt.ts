import { holds, isCommittee } from '#contract/roles'
import type { Post } from '../../session.tsx'

/** May dues be collected at this gathering, in this post? The page of the book says who its clerk is. */
export const collectsAt = (post: Post | null, { organisationId, state }: { organisationId: string; state: string }): boolean =>
  post?.organisationId === organisationId &&
  holds(post.role, 'keep:dues', true) &&
  !isCommittee({ kind: post.organisationKind }) &&
  state !== 'CANCELLED'
