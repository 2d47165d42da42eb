/** Estimates how far the server's clock is ahead of the device's, from the `Date` header of fresh responses. */
import type { ResponseTiming } from '../request.ts'

/** The `Date` header is truncated to seconds. */
const resolutionMilliseconds = 1000
/** Smaller errors count as zero, because the header is not more precise. */
const toleranceMilliseconds = 1000

/**
 * The server wrote the header at some moment between the request and the response, so a response gives a range for the offset. A slow
 * response therefore corrects only an offset that cannot be right.
 * @param known the offset so far, in milliseconds
 * @returns the offset in milliseconds, 0 if the clocks agree, or `known` if the response is unusable
 */
export function estimateClockOffset({ date, asked, answered }: ResponseTiming, known: number | null): number | null {
  const serverTime = Date.parse(date ?? '')
  if (Number.isNaN(serverTime) || answered < asked) return known
  const [least, most] = [serverTime - answered, serverTime + resolutionMilliseconds - asked]
  const isPossible = (offset: number | null): boolean =>
    offset !== null && offset >= least - toleranceMilliseconds && offset <= most + toleranceMilliseconds
  if (isPossible(known)) return known
  return isPossible(0) ? 0 : Math.round((least + most) / 2)
}

/** Changes when the device's clock is set, and on many devices also during sleep. While it stays the same, the offset does too. */
const readClockSetting = (): number => Date.now() - performance.now()
const isSameSetting = (a = NaN, b = NaN): boolean => Math.abs(a - b) < toleranceMilliseconds

let measuredSetting: number | undefined
/** For the commands that were written since the page loaded, by ID. */
const writtenSettings = new Map<string, { measured: number | undefined; written: number }>()

export function noteClockMeasured(): void {
  measuredSetting = readClockSetting()
}

export function noteCommandWritten(id: string): void {
  writtenSettings.set(id, { measured: measuredSetting, written: readClockSetting() })
}

/**
 * Chooses the offset for a queued command. The device's clock may have been set since the last response, before or after the user acted.
 * A page that stayed open usually knows which. Otherwise the larger offset is tried first, because a phone corrects its clock when the
 * network returns, and the result must put the command between the last sync and now.
 * @param command `offsetMs` is the offset that was known when the command was written
 * @param state `offsetMs` is the current offset, and `emptyAt` the server's time of the last sync before any pending command
 * @returns milliseconds, or null if no offset was ever measured
 */
export function chooseCommandOffset(
  { id, deviceAt, offsetMs: written }: { id: string; deviceAt: string; offsetMs: number | null },
  { offsetMs: current, emptyAt }: { offsetMs: number | null; emptyAt: string | null },
): number | null {
  if (written === null || current === null) return current ?? written
  const settings = writtenSettings.get(id)
  if (isSameSetting(settings?.written, measuredSetting)) return current
  if (isSameSetting(settings?.written, settings?.measured)) return written
  const isPlausible = (offset: number): boolean => {
    const moment = Date.parse(deviceAt) + offset
    return moment <= Date.now() + current + toleranceMilliseconds && !(moment < Date.parse(emptyAt ?? '') - toleranceMilliseconds)
  }
  return (Math.abs(written) > Math.abs(current) ? [written, current] : [current, written]).find(isPlausible) ?? written
}
