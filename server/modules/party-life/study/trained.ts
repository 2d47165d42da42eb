/**
 * Training classes (集中培训) that members attended. They are read directly from the enrolment cases (procedures/learning/enrolment.ts) and
 * not stored again.
 */
import { saidOfMembers } from '#modules/core/cases'
import type { Context, Services } from '#platform'
import { isChosen } from '#procedures'
import { minutesInYear } from '#rules'

export interface Trained {
  memberId: string
  /** Id of the enrolment case. */
  caseId: string
  title: string
  firstDay: string
  lastDay: string
  /** Minutes that count in the requested year. */
  minutes: number
  training: true
}

const attended = { procedure: 'enrolment', states: ['ATTENDED', 'CERTIFIED'] }

/**
 * Lists the classes that these members attended in a year, latest first.
 * @param at the county whose rules define the hours
 */
export async function trainedOf(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  memberIds: readonly string[],
  year: string,
  at: string,
): Promise<Trained[]> {
  const found = await saidOfMembers(ctx, services, attended, memberIds)
  // A member who was enrolled twice in a class is counted once.
  const once = new Map<string, Trained>()
  for (const { id: caseId, memberId, said } of found) {
    const {
      class: chosen,
      firstDay,
      lastDay,
      hours,
      part = hours,
    } = said as Record<string, unknown> & Record<'firstDay' | 'lastDay', string>
    if (!isChosen(chosen)) continue
    const minutes = minutesInYear({ firstDay, lastDay, hours: Math.min(Number(part), Number(hours)) }, year, at)
    if (minutes > 0)
      once.set(`${memberId} ${chosen.entryId}`, { memberId, caseId, title: chosen.name, firstDay, lastDay, minutes, training: true })
  }
  return [...once.values()].toSorted((a, b) => (a.lastDay < b.lastDay ? 1 : -1))
}
