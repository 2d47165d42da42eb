/** Calling the roll, as phone and console do it alike. */
import type { z } from 'zod'
import type { Gathering as Shape } from '#contract/party-life/meetings'

type Gathering = z.output<typeof Shape>
type Row = Gathering['roster'][number]
type State = Row['state']

/** What the next tap on a name says. It comes round to “not called”, so that a slip can be taken back. */
export const nextMark: Record<State, State> = {
  EXPECTED: 'PRESENT_ONSITE',
  PRESENT_ONSITE: 'PRESENT_ONLINE',
  PRESENT_ONLINE: 'LEAVE',
  LEAVE: 'ABSENT',
  ABSENT: 'EXPECTED',
  EXCUSED_LONG_TERM: 'PRESENT_ONSITE',
}

/** Not called yet, but heard from the way: not in the room, whatever is decided about the words. */
export const isOnTheWay = ({ contributions }: Pick<Gathering, 'contributions'>, { memberId, state }: Pick<Row, 'memberId' | 'state'>) =>
  state === 'EXPECTED' && contributions.some((said) => said.memberId === memberId)

/** Whom “all the others are here” is about. */
export const restOf = <R extends Pick<Row, 'memberId' | 'state' | 'expected'>>(
  gathering: Pick<Gathering, 'contributions'>,
  rows: readonly R[],
): R[] => rows.filter((row) => row.state === 'EXPECTED' && row.expected && !isOnTheWay(gathering, row))
