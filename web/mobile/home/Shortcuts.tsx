import type { ReactElement } from 'react'
import type { Permission } from '#contract/roles'
import { useLargeText } from '../../shared/appearance.ts'
import { useT } from '../../shared/i18n.ts'
import { useOptionalSession } from '../../shared/session.tsx'
import { postHasPermission } from '../party-life/meetings/meeting/gathering.ts'
import type { Viewer } from '../ui/feature.ts'
import { findWorkPage, hasBranch } from '../ui/tabSets.ts'
import { IconGrid, type IconGridItem } from '../ui/IconGrid.tsx'

const shortcuts = {
  meetings: { href: '/meetings', icon: 'meeting' },
  themeDay: { href: '/meetings?kind=THEME_DAY', icon: 'flag' },
  dues: { href: '/dues', icon: 'dues' },
  transfer: { href: '/services/transfer', icon: 'transfer' },
  plan: { href: '/meetings/plan', icon: 'plan' },
  members: { href: '/members', icon: 'people' },
  duesBook: { href: '/dues/book', icon: 'dues' },
  admissions: { href: '/admissions', icon: 'admission' },
  warnings: { href: '/below', icon: 'chart' },
  tasks: { href: '/tasks', icon: 'bell' },
  inbox: { href: '/desk', icon: 'review' },
  roster: { href: '/roster', icon: 'clock' },
  sessions: { href: '/sessions', icon: 'vote' },
  schedule: { href: '/assessing', icon: 'calendar' },
  console: { href: '/console', icon: 'computer' },
  review: { href: '/organisation/cases', icon: 'review', tone: 'service' },
  guides: { href: '/items', icon: 'guide', tone: 'service' },
  disclosure: { href: '/news/disclosures', icon: 'board', tone: 'service' },
  snap: { href: '/snap', icon: 'camera', tone: 'service' },
  agencies: { href: '/agencies', icon: 'place', tone: 'service' },
  follow: { href: '/follow', icon: 'clock', tone: 'service' },
  insurance: { href: '/items?theme=insurance', icon: 'insurance', tone: 'service' },
  medical: { href: '/items?theme=medical', icon: 'medical', tone: 'service' },
  residency: { href: '/items?theme=residency', icon: 'card', tone: 'service' },
  elder: { href: '/items?theme=elder', icon: 'elder' },
  aid: { href: '/items?theme=aid', icon: 'heart' },
  mandate: { href: '/services/mandate', icon: 'people' },
  all: { href: '/all', icon: 'all', tone: 'service' },
} satisfies Record<string, Omit<IconGridItem, 'name'>>

type Name = keyof typeof shortcuts

/** Lists the user's shortcuts, most used first. The last ones fill the grid of a post with few permissions. */
function listShortcuts(viewer: Viewer | null): Name[] {
  if (viewer === null || (viewer.post === null && !hasBranch(viewer)))
    return ['insurance', 'medical', 'residency', 'elder', 'aid', 'mandate', 'disclosure']
  const { post } = viewer
  const when = (permission: Permission, ...names: Name[]): Name[] =>
    postHasPermission(post, permission, post?.organisationId) ? names : []
  if (findWorkPage(viewer) !== undefined)
    return [
      'tasks',
      ...when('handle:case', 'inbox', 'roster'),
      ...when('score:assessment', 'sessions', 'schedule'),
      ...when('read:duty', 'meetings', 'warnings'),
      'console',
      'guides',
      'disclosure',
      'snap',
      'agencies',
      'follow',
    ]
  if (postHasPermission(post, 'write:gathering'))
    return [
      'plan',
      'members',
      ...when('keep:dues', 'duesBook'),
      ...when('read:member', 'admissions'),
      'disclosure',
      ...when('take:case', 'review'),
      'snap',
      'meetings',
      'themeDay',
      'guides',
    ]
  return ['meetings', 'themeDay', 'dues', 'transfer', 'guides', 'disclosure', 'snap']
}

/** The home page's icon grid: 4 × 2, or 2 × 2 in large-text mode. */
export function Shortcuts(): ReactElement {
  const t = useT()
  const names: Name[] = [...listShortcuts(useOptionalSession()).slice(0, useLargeText() ? 3 : 7), 'all']
  return (
    <IconGrid
      label={t('homePage.shortcutsLabel')}
      items={names.map((name) => ({ ...shortcuts[name], name: t(`homePage.shortcuts.${name}`) }))}
    />
  )
}
