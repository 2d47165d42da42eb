import { useLocation } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { pageAt, pageTitle, pathOf } from './navigation.ts'
import { TabLinks } from './TabLinks.tsx'
import { useMenu } from './useMenu.ts'

/** Renders tabs for the pages of the current menu entry, unless it has only one. */
export function Tabs({ organisationId = '' }: { organisationId?: string }) {
  const t = useT()
  const [path] = useLocation()
  const currentPage = pageAt(path)
  const pages = useMenu().current?.pages ?? []
  if (pages.length < 2) return null
  const links = pages.map((page) => ({
    key: page,
    href: pathOf(page, organisationId),
    name: t(pageTitle(page)),
    current: page === currentPage,
  }))
  return <TabLinks label={t('console.pages')} links={links} />
}
