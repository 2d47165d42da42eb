import { segmentKinds } from '#contract/party-life/meetings'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { IconGrid, type IconGridItem } from '../../ui/IconGrid.tsx'
import { menuEntries } from '../../ui/menu.ts'

/** The party functions that the manifests offer to this user: a member's own, then those of their post. */
export function PartyFunctions() {
  const t = useT()
  const session = useSession()
  const itemsOf = (section: 'life' | 'branch') =>
    menuEntries(session, section).map((entry): IconGridItem => ({ ...entry, name: t(entry.name) }))
  const own: IconGridItem[] = [
    { href: '/meetings', name: t('branch.meetings'), icon: 'meeting' },
    { href: '/meetings?kind=THEME_DAY', name: t(segmentKinds.words.THEME_DAY), icon: 'flag' },
    ...itemsOf('life'),
  ]
  const ofPost = itemsOf('branch')
  if (session.post?.role === 'MEMBER' || ofPost.length === 0) return <IconGrid label={t('branch.functions')} items={[...own, ...ofPost]} />
  return (
    <>
      <IconGrid label={t('branch.functions')} items={own} />
      <section>
        <h2>{t('branch.management')}</h2>
        <IconGrid items={ofPost} />
      </section>
    </>
  )
}
