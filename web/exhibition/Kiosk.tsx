/** A hall on a touch screen. It runs from its stored copy, returns to its start when idle, and follows a guide. */
import { type ReactElement, useEffect, useEffectEvent, useState } from 'react'
import { getKioskStep } from '#contract/education/exhibition'
import { setLargeText } from '../shared/appearance.ts'
import { call } from '../shared/client.ts'
import { loadLocal, saveLocal } from '../shared/device.ts'
import { setLanguage, useT } from '../shared/i18n.ts'
import { useWakeLock } from '../shared/useWakeLock.ts'
import { loadHall, type StoredHall, updateHall } from './files.ts'
import { HallView } from './HallView.tsx'
import { Header } from './Header.tsx'
import { requestPersistentStorage } from '../shared/offline/persistence.ts'
import { registerServiceWorker } from '../shared/worker/register.ts'

const idleMilliseconds = 120_000
const updateMilliseconds = 300_000
const retryMilliseconds = 15_000
const guideMilliseconds = 1000

/** Runs `work` until the returned function is called. `work` returns the milliseconds to wait before its next run. */
function repeat(work: () => Promise<number>): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let isStopped = false
  const run = async () => {
    const wait = await work().catch(() => retryMilliseconds)
    if (!isStopped) timer = setTimeout(() => void run(), wait)
  }
  void run()
  return () => {
    isStopped = true
    clearTimeout(timer)
  }
}

type Status = 'downloading' | 'closed' | 'needsNetwork' | 'storageFull'

function useStoredHall(hallId: string): { stored: StoredHall | undefined; status: Status; share: number } {
  const [stored, setStored] = useState<StoredHall>()
  const [status, setStatus] = useState<Status>('downloading')
  const [share, setShare] = useState(0)
  useEffect(() => {
    // Browsers offer both only over HTTPS: starting without a network, and keeping the files when the disk fills up.
    if (window.isSecureContext) {
      void registerServiceWorker('/exhibition-sw.js', '/exhibition')
      void requestPersistentStorage()
    }
    return repeat(async () => {
      setStored(await loadHall(hallId))
      try {
        await updateHall(hallId, setShare)
      } catch (error) {
        setStatus((error as Error).name === 'QuotaExceededError' ? 'storageFull' : 'needsNetwork')
        return retryMilliseconds
      }
      setStored(await loadHall(hallId))
      setStatus('closed')
      return updateMilliseconds
    })
  }, [hallId])
  return { stored, status, share }
}

/** Calls `onIdle` after two minutes without a touch, a guide's step or a playing recording. */
function useIdle(step: unknown, onIdle: () => void): void {
  const idle = useEffectEvent(onIdle)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const restart = () => {
      clearTimeout(timer)
      timer = setTimeout(() => idle(), idleMilliseconds)
    }
    const events = ['pointerdown', 'keydown', 'timeupdate']
    restart()
    for (const name of events) window.addEventListener(name, restart, true)
    return () => {
      clearTimeout(timer)
      for (const name of events) window.removeEventListener(name, restart, true)
    }
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- a new step restarts the timer
  }, [step])
}

/** The six digits with which a guide addresses this kiosk. */
function getKioskCode(): string {
  const code = loadLocal('kiosk.code') ?? String(100_000 + ((crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % 900_000))
  saveLocal('kiosk.code', code)
  return code
}

export function Kiosk({ hallId }: { hallId: string }): ReactElement {
  const t = useT()
  const { stored, status, share } = useStoredHall(hallId)
  const [code] = useState(getKioskCode)
  const [exhibitId, setExhibitId] = useState<string>()
  const [guided, setGuided] = useState({ step: 0, isActive: false })
  useWakeLock()
  useEffect(() => {
    let lastStep = 0
    return repeat(async () => {
      const { step, exhibitId: chosenId } = await call(getKioskStep, { params: { hallId, code } })
      const isActive = chosenId !== null
      if (step !== lastStep) setExhibitId(chosenId ?? undefined)
      lastStep = step
      setGuided((before) => (before.step === step && before.isActive === isActive ? before : { step, isActive }))
      return guideMilliseconds
    })
  }, [hallId, code])
  useIdle(guided, () => {
    // A guide may talk for longer than the idle time.
    if (guided.isActive && navigator.onLine) return
    setExhibitId(undefined)
    setLargeText(false)
    void setLanguage('zh')
  })
  if (stored === undefined)
    return (
      <>
        <Header title={t('halls.title')} />
        <main>
          <p role="status">{t(`halls.${status}`)}</p>
          {status === 'downloading' && <progress value={share} aria-label={t('halls.downloading')} />}
        </main>
      </>
    )
  return (
    <div onContextMenu={(event) => event.preventDefault()}>
      <HallView {...stored} exhibitId={exhibitId} onOpen={setExhibitId}>
        <small>{t('halls.kioskCode', { code })}</small>
      </HallView>
    </div>
  )
}
