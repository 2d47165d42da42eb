/** Formats a position or a length as `3:07` or `1:03:07`, rounded down. */
export function formatTimeMark(seconds: number): string {
  const twoDigits = (value: number) => String(Math.floor(value) % 60).padStart(2, '0')
  const minutes = Math.floor(seconds / 60)
  return `${minutes < 60 ? minutes : `${Math.floor(minutes / 60)}:${twoDigits(minutes)}`}:${twoDigits(seconds)}`
}

/** Parses `187`, `3:07`, `3:07.5` or `1:03:07`, also with full-width characters. Returns seconds, or undefined for other text. */
export function parseTimeMark(text: string): number | undefined {
  const mark = text.normalize('NFKC').trim()
  if (!/^\d{1,5}(:[0-5]?\d){0,2}(\.\d{1,3})?$/.test(mark)) return undefined
  return mark.split(':').reduce((total, part) => total * 60 + Number(part), 0)
}
