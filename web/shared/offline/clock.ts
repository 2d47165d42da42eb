/** Estimates how far the server's clock is ahead of the device's, from a response's `Date` header. */
import type { Heard } from '../client.ts'

/** The `Date` header is truncated to seconds, so on average it is half a second early. */
const halfSecond = 500
/** A slower round trip makes the estimate too imprecise. */
const slowMilliseconds = 4000
/** Smaller offsets count as zero, because the header is not more precise. */
const agreeMilliseconds = 1500

/** @returns the offset in milliseconds, 0 if the clocks agree, or null if the response is unusable */
export function offsetOf({ date, asked, answered }: Heard): number | null {
  const theirs = Date.parse(date ?? '')
  if (Number.isNaN(theirs) || answered < asked || answered - asked > slowMilliseconds) return null
  const offset = Math.round(theirs + halfSecond - (asked + answered) / 2)
  return Math.abs(offset) <= agreeMilliseconds ? 0 : offset
}
