/** The rail: the work areas this post has, on every page in the same place. */
import { Link, useLocation } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { areaOf, listAreas, pageAt, pathOf } from '../ui/navigation.ts'
import { usePermittedPages } from '../ui/permissions.ts'

/** @param scope id of the organisation one looks at: it stays when one goes to another area */
export function Rail({ scope }: { scope: string }) {
  const t = useT()
  const pagesOf = usePermittedPages()
  const [path] = useLocation()
  const here = areaOf(pageAt(path))
  return (
    <nav className="rail" aria-label={t('console.areas')}>
      {listAreas().map((area) => {
        const [first] = pagesOf(area)
        const Icon = area.icon
        if (first === undefined || Icon === undefined) return null
        const inside = (
          <>
            <Icon aria-hidden />
            <span>{t(area.title)}</span>
          </>
        )
        // The screen is a face of its own.
        return first === 'screen' ? (
          <a key={area.title.en} href={pathOf(first, scope)}>
            {inside}
          </a>
        ) : (
          <Link key={area.title.en} href={pathOf(first, scope)} aria-current={area === here ? 'true' : undefined}>
            {inside}
          </Link>
        )
      })}
    </nav>
  )
}
