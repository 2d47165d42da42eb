/** The member's weekly free times, used to highlight suitable gatherings. Stored encrypted on the device and never sent to the server. */
import { dayOf } from '../../../shared/dates.ts'
import { useEncryptedValue } from '../../ui/useEncryptedValue.ts'

export const weekdays = ['1', '2', '3', '4', '5', '6', '7'] as const
/** Morning (before 12:00), afternoon (before 18:00) and evening. */
export const dayParts = ['M', 'A', 'E'] as const

/** A part of a weekday, for example `6A`, Saturday afternoon. */
export type FreeTime = `${(typeof weekdays)[number]}${(typeof dayParts)[number]}`

const eveningHour = 18
const noonHour = 12

/** Returns the weekly time slot of a timestamp, in Asia/Shanghai time. */
function toTimeSlot(moment: string): FreeTime {
  const day = dayOf(new Date(moment))
  const weekday = new Date(`${day}T00:00:00Z`).getUTCDay()
  const hour = new Date(Date.parse(moment) + 8 * 3_600_000).getUTCHours()
  const part = hour < noonHour ? 'M' : hour < eveningHour ? 'A' : 'E'
  return `${String(weekday === 0 ? 7 : weekday) as (typeof weekdays)[number]}${part}`
}

/** Returns true if a gathering both starts and ends in the member's free time. */
export const fitsFreeTime = (
  { plannedStart, plannedEnd }: { plannedStart: string; plannedEnd: string | null },
  free: readonly FreeTime[],
): boolean => free.includes(toTimeSlot(plannedStart)) && (plannedEnd === null || free.includes(toTimeSlot(plannedEnd)))

/** Reads and updates the stored free times. */
export function useFreeTimes(): { free: readonly FreeTime[]; setFree: (free: readonly FreeTime[]) => void } {
  const { value, keep } = useEncryptedValue<readonly FreeTime[]>('free')
  return { free: value ?? [], setFree: keep }
}
