/** Which five tabs a user gets. */
import { postHasPermission } from '../party-life/meetings/meeting/gathering.ts'
import type { Viewer } from './feature.ts'

export interface Tab {
  href: string
  name: 'home' | 'study' | 'news' | 'party' | 'camera' | 'work' | 'services' | 'person'
}

const isBranchPost = (post: Viewer['post']): boolean =>
  postHasPermission(post, 'write:gathering') || postHasPermission(post, 'attend:gathering')

export const hasBranch = ({ me, post }: Viewer): boolean => me.member !== null || isBranchPost(post)

/** The page of the 工作台 tab. Residents and posts in a branch have none. */
export function findWorkPage({ post }: Viewer): string | undefined {
  if (postHasPermission(post, 'score:assessment', post?.organisationId)) return '/sessions'
  if (postHasPermission(post, 'handle:case')) return '/desk'
  if (post === null || isBranchPost(post)) return undefined
  return postHasPermission(post, 'read:duty') ? '/below' : '/tasks'
}

/** @param viewer null for a visitor */
export function listTabs(viewer: Viewer | null): Tab[] {
  const inBranch = viewer !== null && hasBranch(viewer)
  const workPage = viewer && findWorkPage(viewer)
  const middle: Tab = inBranch ? { href: '/party', name: 'party' } : { href: '/snap', name: 'camera' }
  return [
    { href: '/', name: 'home' },
    inBranch ? { href: '/study', name: 'study' } : { href: '/news', name: 'news' },
    workPage ? { href: workPage, name: 'work' } : middle,
    { href: '/services', name: 'services' },
    { href: '/me', name: 'person' },
  ]
}
