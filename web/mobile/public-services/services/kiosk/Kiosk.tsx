/**
 * Kiosk mode (自助终端): the mobile pages on a public terminal, at `/kiosk/<station>`. Each visit is one page load. Nothing is stored on
 * the device (device.ts), and the session is bound to an in-memory device ID, so even a power cut leaves no usable credentials.
 */
import { type ReactNode, useEffect, useState } from 'react'
import { Router } from 'wouter'
import { me, signOut } from '#contract/portal/identity'
import { call } from '../../../../shared/client.ts'
import { useT } from '../../../../shared/i18n.ts'
import { openDrafts } from '../../../../shared/offline/drafts.ts'
import { useOperation } from '../../../../shared/query.ts'
import '../../../../shared/public-services/stations/translations.ts'
import { BottomSheet } from '../../../ui/BottomSheet.tsx'
import { createKioskRouter } from './kioskRouter.ts'
import './kiosk.css'

/** Warn after this idle time, and end the visit `warningSeconds` later. WCAG 2.2.1 requires at least 20 seconds to respond. */
const idleSeconds = 120
const warningSeconds = 30
const signOutTimeoutMilliseconds = 3000

const notifyBlocked = () => void window.dispatchEvent(new Event('refused'))
const kioskRouter = createKioskRouter(`/stations/${window.location.pathname.split('/')[2] ?? ''}`, notifyBlocked)

/** Blocks uploads, downloads, printing, other windows and sites, and autofill that could show data to the next user. */
function lockDownBrowser(signal: AbortSignal): void {
  window.history.back = kioskRouter.back
  window.print = notifyBlocked
  const onClick = (event: MouseEvent) => {
    const pressed = event.target instanceof Element ? event.target.closest('a[href], input[type=file]') : null
    if (pressed === null || event.defaultPrevented) return
    event.preventDefault()
    if (pressed.matches('a:not([download], [target])')) kioskRouter.go(pressed.getAttribute('href') ?? '')
    else notifyBlocked()
  }
  window.addEventListener('click', onClick, { signal })
  for (const type of ['auxclick', 'contextmenu', 'dragstart', 'drop', 'copy', 'cut'])
    window.addEventListener(type, (event) => event.preventDefault(), { signal })
  window.addEventListener('focusin', ({ target }) => target instanceof HTMLInputElement && (target.autocomplete = 'off'), { signal })
  // A page restored from the back/forward cache belongs to the previous user.
  window.addEventListener('pageshow', ({ persisted }) => persisted && void endVisit(), { signal })
}

/** Signs out and reloads. When offline, the server session stays open but is unusable without the device ID. */
async function endVisit(): Promise<void> {
  if (document.body.hidden === true) return
  document.body.hidden = true
  const controller = new AbortController()
  setTimeout(() => controller.abort(), signOutTimeoutMilliseconds)
  await call(signOut, { query: { terminal: 'shared' } }, controller.signal).catch(() => {})
  window.location.replace(window.location.pathname)
}

/** Returns the seconds left (once the warning starts) and a function that extends the visit. The timer starts at the first interaction. */
function useIdleTimeout(): [left: number | undefined, goOn: () => void] {
  const [touched, setTouched] = useState<number>()
  const [secondsLeft, setSecondsLeft] = useState<number>()
  const warns = secondsLeft !== undefined
  useEffect(() => {
    if (warns) return
    const touch = () => setTouched(Date.now())
    const types = ['pointerdown', 'keydown', 'input', 'wheel']
    for (const type of types) window.addEventListener(type, touch, { capture: true, passive: true })
    return () => types.forEach((type) => window.removeEventListener(type, touch, { capture: true }))
  }, [warns])
  useEffect(() => {
    if (touched === undefined) return
    // Compare timestamps instead of counting ticks, because the terminal may have slept.
    const timer = setInterval(() => {
      const seconds = idleSeconds + warningSeconds - Math.floor((Date.now() - touched) / 1000)
      if (seconds <= 0) void endVisit()
      else if (seconds <= warningSeconds) setSecondsLeft(seconds)
    }, 1000)
    return () => clearInterval(timer)
  }, [touched])
  function extendVisit() {
    setTouched(Date.now())
    setSecondsLeft(undefined)
  }
  return [secondsLeft, extendVisit]
}

export function Kiosk({ children }: { children: ReactNode }) {
  const t = useT()
  const [secondsLeft, extendVisit] = useIdleTimeout()
  const [isBlocked, setBlocked] = useState(false)
  const user = useOperation(me, {}, { enabled: false }).data
  const accountId = user?.accountId
  useEffect(() => {
    const controller = new AbortController()
    lockDownBrowser(controller.signal)
    window.addEventListener('refused', () => setBlocked(true), { signal: controller.signal })
    return () => controller.abort()
  }, [])
  // Keep drafts in memory only, so that they last until the end of the visit.
  useEffect(() => {
    if (accountId !== undefined)
      void openDrafts(accountId, { drafts: () => Promise.resolve(new Map()), keepDraft: () => Promise.resolve() })
  }, [accountId])
  const endButton = (
    <button type="button" className="button outline" onClick={() => void endVisit()}>
      {t('stations.kiosk.end')}
    </button>
  )
  return (
    <div className="kiosk">
      <nav className="kiosk-bar" aria-label={t('stations.kiosk.title')}>
        <button type="button" className="button outline" onClick={() => kioskRouter.go('/')}>
          {t('stations.kiosk.home')}
        </button>
        <p>{user === undefined ? t('stations.kiosk.keepsNothing') : t('stations.kiosk.who', { name: user.name })}</p>
        {endButton}
      </nav>
      <Router hook={kioskRouter.hook} searchHook={kioskRouter.searchHook}>
        {children}
      </Router>
      {isBlocked && (
        <BottomSheet title={t('stations.kiosk.refused')} onClose={() => setBlocked(false)}>
          <p>{t('stations.kiosk.refusedNote')}</p>
        </BottomSheet>
      )}
      {secondsLeft !== undefined && (
        <BottomSheet title={t('stations.kiosk.there')} onClose={extendVisit}>
          <p role="timer">{t('stations.kiosk.ends', { n: secondsLeft })}</p>
          <button type="button" className="button" onClick={extendVisit}>
            {t('stations.kiosk.goOn')}
          </button>
          {endButton}
        </BottomSheet>
      )}
    </div>
  )
}
