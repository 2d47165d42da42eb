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
import { BottomSheet } from '../../../ui/Sheet.tsx'
import { wayFrom } from './way.ts'
import './kiosk.css'

/** Warn after this idle time, and end the visit `warningSeconds` later. WCAG 2.2.1 requires at least 20 seconds to respond. */
const idleSeconds = 120
const warningSeconds = 30
const patienceMilliseconds = 3000

const refuse = () => void window.dispatchEvent(new Event('refused'))
const way = wayFrom(`/stations/${window.location.pathname.split('/')[2] ?? ''}`, refuse)

/** Blocks uploads, downloads, printing, other windows and sites, and autofill that could show data to the next user. */
function lock(signal: AbortSignal): void {
  window.history.back = way.back
  window.print = refuse
  const onClick = (event: MouseEvent) => {
    const pressed = event.target instanceof Element ? event.target.closest('a[href], input[type=file]') : null
    if (pressed === null || event.defaultPrevented) return
    event.preventDefault()
    if (pressed.matches('a:not([download], [target])')) way.go(pressed.getAttribute('href') ?? '')
    else refuse()
  }
  window.addEventListener('click', onClick, { signal })
  for (const type of ['auxclick', 'contextmenu', 'dragstart', 'drop', 'copy', 'cut'])
    window.addEventListener(type, (event) => event.preventDefault(), { signal })
  window.addEventListener('focusin', ({ target }) => target instanceof HTMLInputElement && (target.autocomplete = 'off'), { signal })
  // A page restored from the back/forward cache belongs to the previous user.
  window.addEventListener('pageshow', ({ persisted }) => persisted && void end(), { signal })
}

/** Signs out and reloads. When offline, the server session stays open but is unusable without the device ID. */
async function end(): Promise<void> {
  if (document.body.hidden === true) return
  document.body.hidden = true
  const giveUp = new AbortController()
  setTimeout(() => giveUp.abort(), patienceMilliseconds)
  await call(signOut, { query: { terminal: 'shared' } }, giveUp.signal).catch(() => {})
  window.location.replace(window.location.pathname)
}

/** Returns the seconds left (once the warning starts) and a function that extends the visit. The timer starts at the first interaction. */
function useIdle(): [left: number | undefined, goOn: () => void] {
  const [touched, setTouched] = useState<number>()
  const [left, setLeft] = useState<number>()
  const warns = left !== undefined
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
      if (seconds <= 0) void end()
      else if (seconds <= warningSeconds) setLeft(seconds)
    }, 1000)
    return () => clearInterval(timer)
  }, [touched])
  function goOn() {
    setTouched(Date.now())
    setLeft(undefined)
  }
  return [left, goOn]
}

export function Kiosk({ children }: { children: ReactNode }) {
  const t = useT()
  const [left, goOn] = useIdle()
  const [refused, setRefused] = useState(false)
  const who = useOperation(me, {}, { enabled: false }).data
  const accountId = who?.accountId
  useEffect(() => {
    const over = new AbortController()
    lock(over.signal)
    window.addEventListener('refused', () => setRefused(true), { signal: over.signal })
    return () => over.abort()
  }, [])
  // Keep drafts in memory only, so that they last until the end of the visit.
  useEffect(() => {
    if (accountId !== undefined)
      void openDrafts(accountId, { drafts: () => Promise.resolve(new Map()), keepDraft: () => Promise.resolve() })
  }, [accountId])
  const endButton = (
    <button type="button" className="button outline" onClick={() => void end()}>
      {t('stations.kiosk.end')}
    </button>
  )
  return (
    <div className="kiosk">
      <nav className="kiosk-bar" aria-label={t('stations.kiosk.title')}>
        <button type="button" className="button outline" onClick={() => way.go('/')}>
          {t('stations.kiosk.home')}
        </button>
        <p>{who === undefined ? t('stations.kiosk.keepsNothing') : t('stations.kiosk.who', { name: who.name })}</p>
        {endButton}
      </nav>
      <Router hook={way.hook} searchHook={way.searchHook}>
        {children}
      </Router>
      {refused && (
        <BottomSheet title={t('stations.kiosk.refused')} onClose={() => setRefused(false)}>
          <p>{t('stations.kiosk.refusedNote')}</p>
        </BottomSheet>
      )}
      {left !== undefined && (
        <BottomSheet title={t('stations.kiosk.there')} onClose={goOn}>
          <p role="timer">{t('stations.kiosk.ends', { n: left })}</p>
          <button type="button" className="button" onClick={goOn}>
            {t('stations.kiosk.goOn')}
          </button>
          {endButton}
        </BottomSheet>
      )}
    </div>
  )
}
