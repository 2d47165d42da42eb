import { timeOf } from '../../dates.ts'

/** Formats a participant's times in a room, such as `19:30–19:52, 20:05–`. Gaps shorter than a minute are merged. */
export function formatSpans(spans: readonly { from: string; until: string | null }[]): string {
  const merged: { from: string; until: string | null }[] = []
  for (const { from, until } of spans) {
    const last = merged.at(-1)
    if (last !== undefined && (last.until === null || Date.parse(from) - Date.parse(last.until) < 60_000)) last.until = until
    else merged.push({ from, until })
  }
  return merged.map(({ from, until }) => `${timeOf(from)}–${until === null ? '' : timeOf(until)}`).join(', ')
}
