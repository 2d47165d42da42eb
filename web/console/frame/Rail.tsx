/** The navigation rail: the work areas that the current post can use. */
import { Link, useLocation } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { areaOf, listAreas, pageAt, pathOf } from '../ui/navigation.ts'
import { usePermittedPages } from '../ui/permissions.ts'

/** @param scope id of the selected organisation, which the links preserve */
export function Rail({ scope }: { scope: string }) {
  const t = useT()
  const pagesOf = usePermittedPages()
  const [path] = useLocation()
  const currentArea = areaOf(pageAt(path))
  return (
    <nav className="rail" aria-label={t('console.areas')}>
      {listAreas().map((area) => {
        const [first] = pagesOf(area)
        const Icon = area.icon
        if (first === undefined || Icon === undefined) return null
        const content = (
          <>
            <Icon aria-hidden />
            <span>{t(area.title)}</span>
          </>
        )
        // The big screen is a separate app, so it needs a full page load.
        return first === 'screen' ? (
          <a key={area.title.en} href={pathOf(first, scope)}>
            {content}
          </a>
        ) : (
          <Link key={area.title.en} href={pathOf(first, scope)} aria-current={area === currentArea ? 'true' : undefined}>
            {content}
          </Link>
        )
      })}
    </nav>
  )
}
