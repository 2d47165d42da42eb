import { useLocation } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { areaOf, pageAt, pageTitle, pathOf } from './navigation.ts'
import { TabLinks } from './TabLinks.tsx'
import { usePermittedPages } from './permissions.ts'

/** Renders tabs for the pages of the current work area, unless it has only one. */
export function Tabs({ organisationId = '' }: { organisationId?: string }) {
  const t = useT()
  const pagesOf = usePermittedPages()
  const [path] = useLocation()
  const currentPage = pageAt(path)
  const pages = pagesOf(areaOf(currentPage))
  if (pages.length < 2) return null
  const links = pages.map((page) => ({
    key: page,
    href: pathOf(page, organisationId),
    name: t(pageTitle(page)),
    current: page === currentPage,
  }))
  return <TabLinks className="tabs" label={t('console.pages')} links={links} />
}
