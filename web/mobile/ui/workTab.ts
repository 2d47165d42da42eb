import { postHasPermission } from '../party-life/meetings/meeting/gathering.ts'
import type { Viewer } from './feature.ts'

interface WorkTab {
  href: string
  icon: 'people' | 'list'
  name: 'assessment' | 'desk' | 'province' | 'prefecture' | 'below' | 'branch' | 'near'
}

/**
 * The third tab depends on the post: 支部 for members and branch officers, 办件 for agency staff, 考核 for experts,
 * 全省 or similar for supervisors, and 身边 for residents.
 */
export function workTabOf({ me, post }: Viewer): WorkTab | undefined {
  if (postHasPermission(post, 'score:assessment', post?.organisationId)) return { href: '/sessions', icon: 'list', name: 'assessment' }
  if (postHasPermission(post, 'handle:case')) return { href: '/desk', icon: 'list', name: 'desk' }
  if (postHasPermission(post, 'read:duty') && !postHasPermission(post, 'write:gathering') && !postHasPermission(post, 'attend:gathering'))
    return {
      href: '/below',
      icon: 'people',
      name: post?.county.endsWith('0000') ? 'province' : post?.county.endsWith('00') ? 'prefecture' : 'below',
    }
  // Residents and system administrators have no branch.
  const branch =
    me.member !== null ||
    postHasPermission(post, 'write:gathering') ||
    postHasPermission(post, 'attend:gathering') ||
    postHasPermission(post, 'read:gathering')
  return branch
    ? { href: '/meetings', icon: 'people', name: 'branch' }
    : post === null
      ? { href: '/near', icon: 'people', name: 'near' }
      : undefined
}
