/** 集中培训: classes that members have attended, read from where their enrolments stand (procedures/learning/enrolment.ts). Nothing is kept beside them. */
import { saidOfMembers } from '#modules/core/cases'
import type { Context, Services } from '#platform'
import { isChosen } from '#procedures'
import { minutesInYear } from '#rules'

export interface Trained {
  memberId: string
  /** The enrolment. */
  caseId: string
  title: string
  firstDay: string
  lastDay: string
  /** Those that count in the year asked for. */
  minutes: number
  training: true
}

const attended = { procedure: 'enrolment', states: ['ATTENDED', 'CERTIFIED'] }

/** The latest first. @param at county by whose rules hours are counted */
export async function trainedOf(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  memberIds: readonly string[],
  year: string,
  at: string,
): Promise<Trained[]> {
  const found = await saidOfMembers(ctx, services, attended, memberIds)
  // Whoever was enrolled twice has attended once.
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
