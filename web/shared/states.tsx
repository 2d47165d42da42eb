/** Common page states: loading, empty, error and offline. */
import { useEffect, useState, type ReactNode } from 'react'
import type { Problem } from './client.ts'
import { useT } from './i18n.ts'
import { isReachable } from './request.ts'

/** The loading indicator appears only after this delay, so that fast pages do not flicker. */
const loadingDelayMilliseconds = 150

export function Loading() {
  const t = useT()
  const [late, setLate] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), loadingDelayMilliseconds)
    return () => clearTimeout(timer)
  }, [])
  return (
    <div className="page-state" role="status" data-state="loading">
      <span className="unseen">{t('shared.loading')}</span>
      {late && (
        <div className="bars" aria-hidden="true">
          <i />
          <i />
          <i />
        </div>
      )}
    </div>
  )
}

/** The empty state. Its text should explain what will appear here and how to add it. */
export function Empty({ text, children }: { text: string; children?: ReactNode }) {
  return (
    <div className="page-state" data-state="empty">
      <p>{text}</p>
      {children}
    </div>
  )
}

/** How often an offline page checks whether the server is reachable. */
const probeMilliseconds = 4000

/** The error state, with an optional retry button. When offline, it retries automatically once the server is reachable. */
export function Failed({ problem, retry }: { problem: Problem; retry?: () => void }) {
  const t = useT()
  const offline = problem.code === 'OFFLINE'
  useEffect(() => {
    if (!offline || retry === undefined) return undefined
    // Devices often misreport their network state, so probe the server and retry only if it responds.
    const probe = () => void isReachable().then((reachable) => reachable && retry())
    const timer = setInterval(probe, probeMilliseconds)
    window.addEventListener('online', probe)
    return () => {
      clearInterval(timer)
      window.removeEventListener('online', probe)
    }
  }, [offline, retry])
  return (
    <div className="page-state" role="alert" data-state={offline ? 'offline' : 'error'}>
      <p>
        <strong>{t(offline ? 'shared.offline' : 'shared.failed')}</strong>
      </p>
      <p>{problem.message}</p>
      {problem.fields.map((field) => (
        <p key={field.path}>{field.message}</p>
      ))}
      {retry !== undefined && (
        <button type="button" className="button outline" onClick={retry}>
          {t('shared.retry')}
        </button>
      )}
    </div>
  )
}

/** A banner at the top of the page, shown only while the device is offline. */
export function OfflineBanner() {
  const t = useT()
  const online = useOnline()
  if (online) return null
  return (
    <p className="truth-line" role="status">
      {t('shared.offlineLine')}
    </p>
  )
}

function useOnline(): boolean {
  const [online, setOnline] = useState(navigator.onLine)
  useEffect(() => {
    const update = () => setOnline(navigator.onLine)
    window.addEventListener('online', update)
    window.addEventListener('offline', update)
    return () => {
      window.removeEventListener('online', update)
      window.removeEventListener('offline', update)
    }
  }, [])
  return online
}
