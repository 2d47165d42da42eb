import { useEffect } from 'react'

/** Keeps the screen on while the page is visible, where supported. The browser releases the lock when the page is hidden. */
export function useAwake(): void {
  useEffect(() => {
    let lock: WakeLockSentinel | undefined
    let left = false
    const ask = async () => {
      if (document.visibilityState !== 'visible' || !('wakeLock' in navigator)) return
      try {
        lock = await navigator.wakeLock.request('screen')
        if (left) await lock.release()
      } catch {
        // The browser denied the lock, for example on low battery. The normal screen timeout applies.
      }
    }
    const onShown = () => void ask()
    onShown()
    document.addEventListener('visibilitychange', onShown)
    return () => {
      left = true
      document.removeEventListener('visibilitychange', onShown)
      void lock?.release()
    }
  }, [])
}
