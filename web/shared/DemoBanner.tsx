/** A banner shown above every page in demo mode. */
import { useT } from './i18n.ts'
import { useSession } from './session.tsx'

export function DemoBanner() {
  const t = useT()
  const { me } = useSession()
  return me.demo ? (
    <aside className="demo-banner">
      {t('shared.demoBanner')} <a href="/portal">{t('shared.frontPage')}</a>
    </aside>
  ) : null
}
