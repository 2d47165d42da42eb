/** Duration formatters for the study pages. */

/** Formats tenths of an hour: 187 → 18.7, 320 → 32. */
export const formatStudyHours = (tenths: number): string => (tenths % 10 === 0 ? String(tenths / 10) : (tenths / 10).toFixed(1))

/** Formats seconds as minutes and seconds: 75 → 1:15. */
export const formatPlaybackTime = (seconds: number): string =>
  `${Math.trunc(seconds / 60)}:${String(Math.trunc(seconds % 60)).padStart(2, '0')}`
