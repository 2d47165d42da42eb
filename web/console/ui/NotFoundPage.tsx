/** The page for an unknown URL. */
import { Link } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { Empty } from '../../shared/states.tsx'

/** @param home target of the link back */
export function NotFoundPage({ home }: { home: string }) {
  const t = useT()
  return (
    <Empty text={t('console.noSuchPage')}>
      <Link href={home}>{t('console.toOrganisation')}</Link>
    </Empty>
  )
}
