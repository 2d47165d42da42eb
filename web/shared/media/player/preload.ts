/** Fetches hls.js while the user chooses a video. On a slow network it takes longer to arrive than the first picture. */
import { useEffect } from 'react'

/** @param hasVideos whether the page lists anything to play */
export function usePlayerPreload(hasVideos: boolean): void {
  useEffect(() => {
    const savesData = (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true
    // A failure is reported when the player needs it.
    if (hasVideos && !savesData && navigator.onLine && 'MediaSource' in window) import('hls.js').catch(() => {})
  }, [hasVideos])
}
