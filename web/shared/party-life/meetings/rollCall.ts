/** Roll-call logic shared by the phone app and the console. */
import type { z } from 'zod'
import type { Gathering as Shape } from '#contract/party-life/meetings'

type Gathering = z.output<typeof Shape>
type Row = Gathering['roster'][number]
type State = Row['state']

/** The state after the next tap on a name. The cycle returns to “not called” so that a mistake can be undone. */
export const nextMark: Record<State, State> = {
  EXPECTED: 'PRESENT_ONSITE',
  PRESENT_ONSITE: 'PRESENT_ONLINE',
  PRESENT_ONLINE: 'LEAVE',
  LEAVE: 'ABSENT',
  ABSENT: 'EXPECTED',
  EXCUSED_LONG_TERM: 'PRESENT_ONSITE',
}

/**
 * Returns whether an unmarked member sent a remote contribution. That member is not in the room, whether or not the contribution counts.
 */
export const isRemoteContributor = (
  { contributions }: Pick<Gathering, 'contributions'>,
  { memberId, state }: Pick<Row, 'memberId' | 'state'>,
) => state === 'EXPECTED' && contributions.some((contribution) => contribution.memberId === memberId)

/** Returns the members that “all the others are here” marks as present. */
export const remainingToMark = <R extends Pick<Row, 'memberId' | 'state' | 'expected'>>(
  gathering: Pick<Gathering, 'contributions'>,
  rows: readonly R[],
): R[] => rows.filter((row) => row.state === 'EXPECTED' && row.expected && !isRemoteContributor(gathering, row))
