/** What I was to come to and what is on record of it, at home and at a host alike. */
import { isAsked, type listMyGatherings } from '#contract/party-life/meetings'
import type { ReturnsOf } from '#contract/operation'
import { isSettled } from '#rules'
import { isPresent, type MyGathering, pathOf } from '../../../party-life/meetings/meeting/gathering.ts'

export interface Held {
  id: string
  title: string
  heldOn: string
  kinds: MyGathering['segments'][number]['kind'][]
  /** Whose it was; of one's own branch it is not said. */
  hostName: string
  my: Pick<NonNullable<MyGathering['my']>, 'state' | 'leaveReason' | 'coming' | 'confirmedAt' | 'confirmedBy'>
  /** Exempted for long, or taking part elsewhere: it stands in the list and counts for nothing. */
  asked: boolean
  /** The record; null when only the host has it. */
  place: string | null
}

const states = { PRESENT: 'PRESENT_ONSITE', LEAVE: 'LEAVE', ABSENT: 'ABSENT' } as const

/** Newest first. */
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
