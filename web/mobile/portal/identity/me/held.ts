/** Merges the user's attendance at the home branch and at hosts into one list. */
import { isAsked, type listMyGatherings } from '#contract/party-life/meetings'
import type { ReturnsOf } from '#contract/operation'
import { isSettled } from '#rules'
import { isPresent, type MyGathering, pathOf } from '../../../party-life/meetings/meeting/gathering.ts'

export interface Held {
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
export function heldOf({ items, elsewhere }: Pick<ReturnsOf<typeof listMyGatherings>, 'items' | 'elsewhere'>): Held[] {
  const known = items.flatMap((row): Held[] => {
    const { id, title, heldOn, segments, my } = row
    if (!isSettled(row.state) || heldOn === null || my?.expected !== true) return []
    const hostName = my.capacity === 'FLOW_IN' ? row.organisationName : ''
    return [{ id, title, heldOn, kinds: segments.map(({ kind }) => kind), hostName, my, asked: isAsked(my), place: pathOf(row) }]
  })
  const others = elsewhere.map(({ on, attendance, ...row }): Held => ({
    ...row,
    heldOn: on,
    my: { state: states[attendance], leaveReason: null, coming: false, confirmedAt: null, confirmedBy: null },
    asked: true,
    place: null,
  }))
  return [...known, ...others].sort((a, b) => b.heldOn.localeCompare(a.heldOn))
}

export const presentAt = (rows: readonly Held[]): number => rows.filter(({ my }) => isPresent(my.state)).length
