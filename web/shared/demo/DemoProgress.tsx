/** Shows how much of the demo has been written in the background, and refreshes the page's data when it is complete. */
import { useQueryClient } from '@tanstack/react-query'
import { type ReactElement, useEffect, useState } from 'react'
import { refreshBranding } from '../branding.tsx'
import { useT } from '../i18n.ts'
import './translations.ts'
import './demo.css'

const pollMilliseconds = 3000

export function DemoProgress({ percent }: { percent: number }): ReactElement | null {
  const t = useT()
  const queries = useQueryClient()
  const [isReachable, setReachable] = useState(true)
  const [isHidden, setHidden] = useState(false)
  useEffect(() => {
    const timer = setInterval(() => void refreshBranding().then(setReachable), pollMilliseconds)
    return () => {
      clearInterval(timer)
      void queries.invalidateQueries()
    }
  }, [queries])
  if (isHidden) return null
  return (
    <aside className="demo-progress" aria-label={t('demo.loading')}>
      <b>{t(isReachable ? 'demo.loading' : 'demo.disconnected')}</b>
      <progress aria-label={t('demo.loading')} max={100} value={percent} />
      <span>{percent}%</span>
      <button type="button" onClick={() => setHidden(true)}>
        {t('demo.hide')}
      </button>
      <small>{t(isReachable ? 'demo.loadingNote' : 'demo.disconnectedNote')}</small>
    </aside>
  )
}
