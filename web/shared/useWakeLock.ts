import { useEffect } from 'react'

/** Keeps the screen on while the page is visible, where supported. The browser releases the lock when the page is hidden. */
export function useWakeLock(): void {
  useEffect(() => {
    let lock: { release(): Promise<void> } | undefined
    let isUnmounted = false
    const requestLock = async () => {
      if (document.visibilityState !== 'visible' || !('wakeLock' in navigator)) return
      try {
        lock = await navigator.wakeLock.request('screen')
        if (isUnmounted) await lock.release()
      } catch {
        // The browser denied the lock, for example on low battery. The normal screen timeout applies.
      }
    }
    const onVisibilityChange = () => void requestLock()
    onVisibilityChange()
    document.addEventListener('visibilitychange', onVisibilityChange)
    return () => {
      isUnmounted = true
      document.removeEventListener('visibilitychange', onVisibilityChange)
      void lock?.release()
    }
  }, [])
}
