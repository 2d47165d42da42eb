/** Generates attendance and leave reasons for demo gatherings. */
import type { SeededRandom } from '#rules'
import type { State } from '../states.ts'
import type { Answer, DemoBranch, DemoPerson } from './gathering.ts'

/** This member is on leave this month to work at a building site. The floating member demo starts from that. */
const leaving = '龙正华'

export const withLeave = (roll: readonly Answer[], isThisMonth: boolean): Answer[] =>
  roll.map((answer) =>
    isThisMonth && answer.person.name === leaving && (answer.state === 'ABSENT' || answer.state.startsWith('PRESENT'))
      ? { person: answer.person, state: 'LEAVE', reason: 'WORK_DUTY' }
      : answer,
  )

/** Generates a gathering's attendance. With `few`, only about 30% attend, so the quorum is usually missed. */
export function rollOf(
  expected: readonly DemoPerson[],
  branch: DemoBranch,
  state: State,
  mode: string,
  few: boolean,
  dice: SeededRandom,
): Answer[] {
  if (state === 'PLANNED' || state === 'CANCELLED') return []
  const coming = state === 'NOTIFIED' ? 0 : state === 'IN_PROGRESS' ? 550 : few ? 300 : 880
  const reasons = [
    'WORK_DUTY',
    'TRAVEL',
    'ILLNESS',
    'FAMILY',
    'FLOATING',
    branch.county === '532530' ? 'BORDER_PATROL' : 'WORK_DUTY',
    'AGE_OR_DISABILITY',
  ] as const
  return expected.map((person): Answer => {
    if (person.away) return { person, state: 'EXCUSED_LONG_TERM', reason: 'FLOATING' }
    const leads = (person === branch.secretary || person === branch.recorder) && state !== 'NOTIFIED'
    if (leads || dice.permille(coming)) {
      const online = mode === 'HYBRID' && !leads && dice.permille(250)
      return { person, state: online ? 'PRESENT_ONLINE' : 'PRESENT_ONSITE', reason: null }
    }
    if (state === 'NOTIFIED' || state === 'IN_PROGRESS') {
      return dice.permille(60) ? { person, state: 'LEAVE', reason: dice.of(reasons) } : { person, state: 'EXPECTED', reason: null }
    }
    return dice.permille(750) ? { person, state: 'LEAVE', reason: dice.of(reasons) } : { person, state: 'ABSENT', reason: null }
  })
}
