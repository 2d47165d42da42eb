/** Formats tenths of an hour: 187 → 18.7, 320 → 32. */
export const formatStudyHours = (tenths: number): string => (tenths % 10 === 0 ? String(tenths / 10) : (tenths / 10).toFixed(1))
