import { holds, isCommittee } from '#contract/roles'
import type { Post } from '../../session.tsx'

/** Returns whether this post may collect dues at this gathering. The ledger page then shows who the clerk is. */
export const canCollectDuesAt = (post: Post | null, { organisationId, state }: { organisationId: string; state: string }): boolean =>
  post?.organisationId === organisationId &&
  holds(post.role, 'keep:dues', true) &&
  !isCommittee({ kind: post.organisationKind }) &&
  state !== 'CANCELLED'
