import { holds, type Permission } from '#contract/roles'
import { useSession } from '../../shared/session.tsx'
import type { Area } from './areas.ts'
import { type PageId, pagesFor } from './navigation.ts'

/** Permissions that do not apply on the intranet, which has no meetings and only a read-only copy of the tree and the roster. */
const extranetOnly: readonly Permission[] = [
  'read:gathering',
  'reveal:member',
  'write:member',
  'change:organisation',
  'correct:organisation',
  'approve:organisation',
]

/**
 * Returns a permission check for the current post. Pass `organisationId` for permissions that a committee has only for itself. This only
 * hides controls: the server enforces access.
 */
export function usePermission(): (permission: Permission, organisationId?: string) => boolean {
  const { me, post } = useSession()
  return (permission, organisationId) =>
    post !== null &&
    holds(post.role, permission, organisationId === post.organisationId) &&
    (!permission.endsWith(':installation') || post.atTop === true) &&
    !(me.zone === 'intranet' && extranetOnly.includes(permission))
}

/** Returns a function that lists the current post's pages, in one work area or in all. */
export function usePermittedPages(): (area?: Area) => PageId[] {
  const may = usePermission()
  const { post } = useSession()
  return (area) => pagesFor((permission) => may(permission, post?.organisationId), post?.organisationKind, area)
}

/**
 * Returns a check of whether the user can open a case for an organisation. Pass the procedure's `begins` permission; null means that only
 * individuals can open it.
 */
export function useCanOpenCase(): (permission: string | null, organisationId: string) => boolean {
  const may = usePermission()
  return (permission, organisationId) => permission !== null && may(permission as Permission, organisationId)
}
