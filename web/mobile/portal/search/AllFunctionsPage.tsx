import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { useT } from '../../../shared/i18n.ts'
import { useOptionalSession } from '../../../shared/session.tsx'
import { menuEntries } from '../../ui/menu.ts'
import { IconGrid } from '../../ui/IconGrid.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Page } from '../../ui/Page.tsx'
import { Section } from '../../ui/Section.tsx'

const sections = ['party', 'branch', 'life', 'government', 'services'] as const

/** Every function that the user may open (全部), by group. */
export function AllFunctionsPage(): ReactElement {
  const t = useT()
  const session = useOptionalSession()
  return (
    <Page title={t('appSearch.all')} back="/">
      <Link href="/search" className="search-box">
        <Icon name="search" />
        {t('homePage.search')}
      </Link>
      {sections.map((section) => {
        const items = menuEntries(session, section).map((entry) => ({ ...entry, name: t(entry.name) }))
        return (
          items.length > 0 && (
            <Section key={section} title={t(`appSearch.sections.${section}`)}>
              <IconGrid items={items} />
            </Section>
          )
        )
      })}
    </Page>
  )
}
