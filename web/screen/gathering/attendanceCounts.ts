/** Counts a gathering's expected members by attendance state. The result contains no names. */
import type { GatheringRecord } from './record.ts'

const statesByCategory = {
  onsite: ['PRESENT_ONSITE'],
  online: ['PRESENT_ONLINE'],
  leave: ['LEAVE', 'EXCUSED_LONG_TERM'],
  absent: ['ABSENT'],
  open: ['EXPECTED'],
} as const satisfies Record<string, readonly GatheringRecord['roster'][number]['state'][]>

export type AttendanceCategory = keyof typeof statesByCategory

/** Returns the count for each category, omitting empty ones. */
export function countAttendance({ roster }: Pick<GatheringRecord, 'roster'>): { part: AttendanceCategory; people: number }[] {
  const expected = roster.filter((row) => row.expected)
  return (Object.keys(statesByCategory) as AttendanceCategory[])
    .map((part) => ({ part, people: expected.filter(({ state }) => (statesByCategory[part] as readonly string[]).includes(state)).length }))
    .filter(({ people }) => people > 0)
}
