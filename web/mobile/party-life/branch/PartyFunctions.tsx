import type { ReactNode } from 'react'
import { segmentKinds } from '#contract/party-life/meetings'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { IconGrid, type IconGridItem } from '../../ui/IconGrid.tsx'
import { menuEntries } from '../../ui/menu.ts'

/** The party functions that the manifests offer to this user: a member's own, then `children`, then those of their post. */
export function PartyFunctions({ children }: { children: ReactNode }) {
  const t = useT()
  const session = useSession()
  const itemsOf = (section: 'life' | 'branch') =>
    menuEntries(session, section).map((entry): IconGridItem => ({ ...entry, name: t(entry.name) }))
  const own: IconGridItem[] = [
    { href: '/meetings', name: t('branch.meetings'), icon: 'meeting' },
    { href: '/meetings?kind=THEME_DAY', name: t(segmentKinds.words.THEME_DAY), icon: 'flag' },
    // 学习 has its own tab.
    ...itemsOf('life').filter(({ href }) => href !== '/study'),
  ]
  const ofPost = itemsOf('branch')
  const isOfficer = session.post?.role !== 'MEMBER' && ofPost.length > 0
  return (
    <>
      <IconGrid label={t('branch.functions')} items={isOfficer ? own : [...own, ...ofPost]} />
      {children}
      {isOfficer && (
        <section>
          <h2>{t('branch.management')}</h2>
          <IconGrid items={ofPost} />
        </section>
      )}
    </>
  )
}
