import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { MyReports } from './MyReports.tsx'
import { SnapButton } from './SnapButton.tsx'

/** A resident's lead card: 随手拍, and the progress of the reports on this phone. */
export function SnapCard(): ReactElement {
  const t = useT()
  return (
    <>
      <article className="card lead-card">
        <div className="apart">
          <h2>{t('homePage.snapTitle')}</h2>
          <Link href="/nearby">{t('mobile.tabs.near')} ›</Link>
        </div>
        <p className="quiet">{t('homePage.snapHint')}</p>
        <SnapButton />
      </article>
      <MyReports />
    </>
  )
}
