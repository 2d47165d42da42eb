/** Merges the user's attendance at the home branch and at hosts into one list. */
import { isAsked, type listMyGatherings } from '#contract/party-life/meetings'
import type { ReturnsOf } from '#contract/operation'
import { isGatheringConfirmed } from '#rules'
import { isPresent, type MyGathering, gatheringHref } from '../../../party-life/meetings/meeting/gathering.ts'

export interface AttendanceRecord {
  id: string
  title: string
  heldOn: string
  kinds: MyGathering['segments'][number]['kind'][]
  /** The host organisation; empty for the user's own branch. */
  hostName: string
  my: Pick<NonNullable<MyGathering['my']>, 'state' | 'leaveReason' | 'coming' | 'confirmedAt' | 'confirmedBy'>
  /** True if it counts in the totals. False if the member was exempt or was taking part elsewhere. */
  asked: boolean
  /** Path of the gathering's page; null if only the host can open the record. */
  place: string | null
}

const states = { PRESENT: 'PRESENT_ONSITE', LEAVE: 'LEAVE', ABSENT: 'ABSENT' } as const

/** Returns the user's attendance records, newest first. */
export function toAttendanceRecords({
  items,
  elsewhere,
}: Pick<ReturnsOf<typeof listMyGatherings>, 'items' | 'elsewhere'>): AttendanceRecord[] {
  const known = items.flatMap((row): AttendanceRecord[] => {
    const { id, title, heldOn, segments, my } = row
    if (!isGatheringConfirmed(row.state) || heldOn === null || my?.expected !== true) return []
    const hostName = my.capacity === 'FLOW_IN' ? row.organisationName : ''
    return [{ id, title, heldOn, kinds: segments.map(({ kind }) => kind), hostName, my, asked: isAsked(my), place: gatheringHref(row) }]
  })
  const others = elsewhere.map(({ on, attendance, ...row }): AttendanceRecord => ({
    ...row,
    heldOn: on,
    my: { state: states[attendance], leaveReason: null, coming: false, confirmedAt: null, confirmedBy: null },
    asked: true,
    place: null,
  }))
  return [...known, ...others].sort((a, b) => b.heldOn.localeCompare(a.heldOn))
}

export const countPresent = (rows: readonly AttendanceRecord[]): number => rows.filter(({ my }) => isPresent(my.state)).length
