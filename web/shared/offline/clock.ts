/** Estimates how far the server's clock is ahead of the device's, from a response's `Date` header. */
import type { ResponseTiming } from '../client.ts'

/** The `Date` header is truncated to seconds, so on average it is half a second early. */
const halfSecond = 500
/** A slower round trip makes the estimate too imprecise. */
const maxRoundTripMilliseconds = 4000
/** Smaller offsets count as zero, because the header is not more precise. */
const toleranceMilliseconds = 1500

/** @returns the offset in milliseconds, 0 if the clocks agree, or null if the response is unusable */
export function estimateClockOffset({ date, asked, answered }: ResponseTiming): number | null {
  const serverTime = Date.parse(date ?? '')
  if (Number.isNaN(serverTime) || answered < asked || answered - asked > maxRoundTripMilliseconds) return null
  const offset = Math.round(serverTime + halfSecond - (asked + answered) / 2)
  return Math.abs(offset) <= toleranceMilliseconds ? 0 : offset
}
