/** Shows how much of the demo has been written in the background, and refreshes the page's data when it is complete. */
import { useQueryClient } from '@tanstack/react-query'
import { type ReactElement, useEffect } from 'react'
import { refreshBranding } from '../branding.tsx'
import { useT } from '../i18n.ts'
import './translations.ts'
import './demo.css'

const pollMilliseconds = 3000

export function DemoProgress({ percent }: { percent: number }): ReactElement {
  const t = useT()
  const queries = useQueryClient()
  useEffect(() => {
    const timer = setInterval(() => void refreshBranding(), pollMilliseconds)
    return () => {
      clearInterval(timer)
      void queries.invalidateQueries()
    }
  }, [queries])
  return (
    <aside className="demo-progress" aria-label={t('demo.loading')}>
      <b>{t('demo.loading')}</b>
      <progress aria-label={t('demo.loading')} max={100} value={percent} />
      <span>{percent}%</span>
      <small>{t('demo.loadingNote')}</small>
    </aside>
  )
}
