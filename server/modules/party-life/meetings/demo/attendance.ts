/** Generates attendance and leave reasons for demo gatherings. */
import type { SeededRandom } from '#rules'
import type { State } from '../states.ts'
import type { DemoAttendance, DemoBranch, DemoPerson } from './gathering.ts'

/** This member is on leave this month to work at a building site. The floating member demo starts from that. */
const departingMemberName = '龙正华'

export const withLeave = (roll: readonly DemoAttendance[], isThisMonth: boolean): DemoAttendance[] =>
  roll.map((row) =>
    isThisMonth && row.person.name === departingMemberName && (row.state === 'ABSENT' || row.state.startsWith('PRESENT'))
      ? { person: row.person, state: 'LEAVE', reason: 'WORK_DUTY' }
      : row,
  )

/** Generates a gathering's attendance. With `lowAttendance`, only about 30% attend, so the quorum is usually missed. */
export function generateAttendance(
  expected: readonly DemoPerson[],
  branch: DemoBranch,
  state: State,
  mode: string,
  lowAttendance: boolean,
  random: SeededRandom,
): DemoAttendance[] {
  if (state === 'PLANNED' || state === 'CANCELLED') return []
  const attendancePermille = state === 'NOTIFIED' ? 0 : state === 'IN_PROGRESS' ? 550 : lowAttendance ? 300 : 880
  const reasons = [
    'WORK_DUTY',
    'TRAVEL',
    'ILLNESS',
    'FAMILY',
    'FLOATING',
    branch.county === '532530' ? 'BORDER_PATROL' : 'WORK_DUTY',
    'AGE_OR_DISABILITY',
  ] as const
  return expected.map((person): DemoAttendance => {
    if (person.away) return { person, state: 'EXCUSED_LONG_TERM', reason: 'FLOATING' }
    const isOfficer = (person === branch.secretary || person === branch.recorder) && state !== 'NOTIFIED'
    if (isOfficer || random.permille(attendancePermille)) {
      const online = mode === 'HYBRID' && !isOfficer && random.permille(250)
      return { person, state: online ? 'PRESENT_ONLINE' : 'PRESENT_ONSITE', reason: null }
    }
    if (state === 'NOTIFIED' || state === 'IN_PROGRESS') {
      return random.permille(60) ? { person, state: 'LEAVE', reason: random.of(reasons) } : { person, state: 'EXPECTED', reason: null }
    }
    return random.permille(750) ? { person, state: 'LEAVE', reason: random.of(reasons) } : { person, state: 'ABSENT', reason: null }
  })
}
