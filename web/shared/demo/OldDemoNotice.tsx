import type { ReactNode } from 'react'
import { useBranding } from '../branding.tsx'
import { formatDate } from '../dates.ts'
import { useLanguage, useT } from '../i18n.ts'
import './translations.ts'

/** Says that the demo's records end long ago, and how to get new ones. */
export function OldDemoNotice(): ReactNode {
  const t = useT()
  const language = useLanguage()
  const { oldDemoCreatedOn } = useBranding()
  return oldDemoCreatedOn && <p className="card wait-edge">{t('demo.old', { day: formatDate(oldDemoCreatedOn, language) })}</p>
}
