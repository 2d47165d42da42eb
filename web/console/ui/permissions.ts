import { holds, type Permission } from '#contract/roles'
import { useSession } from '../../shared/session.tsx'
import type { Area } from './areas.ts'
import { type PageId, pagesFor } from './navigation.ts'

/** The intranet holds a copy of the tree and the roster: nobody changes them there. */
const outsideOnly: readonly Permission[] = ['write:member', 'change:organisation', 'correct:organisation', 'approve:organisation']

/** May the post one acts in do this, there? A committee does some things for itself only. The server decides; this only spares showing what would be refused. */
export function usePermission(): (permission: Permission, organisationId?: string) => boolean {
  const { me, post } = useSession()
  return (permission, organisationId) =>
    post !== null &&
    holds(post.role, permission, organisationId === post.organisationId) &&
    (permission !== 'manage:installation' || post.atTop === true) &&
    !(me.zone === 'intranet' && outsideOnly.includes(permission))
}

/** The pages of the post one acts in, of one area or of all. */
export function usePermittedPages(): (area?: Area) => PageId[] {
  const may = usePermission()
  const { post } = useSession()
  return (area) => pagesFor((permission) => may(permission, post?.organisationId), post?.organisationKind, area)
}

/** May they begin a case of this kind for this organisation? Asked with its `begins`; null: only people do. */
export function useMayBegin(): (needs: string | null, organisationId: string) => boolean {
  const may = usePermission()
  return (needs, organisationId) => needs !== null && may(needs as Permission, organisationId)
}
