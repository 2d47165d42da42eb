/** Total time that experts spend, compared with earlier years. Hours are never counted per expert. */
import type { z } from 'zod'
import type { ExpertHours } from '#contract/appraisal/panels'
import { dayOf, expertHours, momentOn } from '#rules'
import { heldSecondsOf } from '../sessions/lifecycle.ts'
import { placedOf, type Standing } from './plan.ts'
import { sitting } from './units.ts'

export function hoursOf(standing: Pick<Standing, 'units' | 'plan'>, now: Date): z.output<typeof ExpertHours> | null {
  const { plan, units } = standing
  const placed = placedOf(standing)
  if (plan === undefined || placed.length === 0) return null
  const { reading, talk, hours: parts } = plan.frame
  const sessions = placed.flatMap(({ unitId, start }) =>
    units.filter((unit) => unit.unitId === unitId).map((unit) => ({ unit, start, minutes: reading + talk, experts: sitting(unit).length })),
  )
  const sumOf = (some: typeof sessions) => ({
    hours: expertHours(some),
    days: new Set(some.map(({ start }) => dayOf(new Date(start)))).size,
    seats: some.reduce((sum, { experts }) => sum + experts, 0),
  })
  const { seats, ...scheduled } = sumOf(sessions)
  // Actual durations, excluding interruptions.
  const over = sessions
    .filter(({ unit }) => unit.state !== 'WAITING')
    .map((each) => ({ ...each, minutes: heldSecondsOf(each.unit, now) / 60 }))
  const { seats: sat, ...held } = sumOf(over)
  const aDay = parts.reduce((sum, { from, until }) => sum + (momentOn('2000-01-01', until) - momentOn('2000-01-01', from)) / 60_000, 0)
  const dayHours = expertHours([{ minutes: aDay, experts: 1 }])
  return {
    scheduled: {
      ...scheduled,
      sentence: {
        zh: `${sessions.length}场，${seats}人次 × ${reading + talk}分钟（含阅看${reading}分钟）`,
        en: `${sessions.length} sessions: ${seats} seats × ${reading + talk} minutes, ${reading} of reading included`,
      },
    },
    held: {
      ...held,
      sentence: { zh: `${over.length}场，${sat}人次，按实际时长`, en: `${over.length} sessions, ${sat} seats, as long as they took` },
    },
    former: plan.former.map((each) => ({
      ...each,
      hours: expertHours([{ minutes: each.days * aDay, experts: each.experts }]),
      sentence: {
        zh: `${each.days}天 × ${each.experts}人 × 每天${dayHours}小时`,
        en: `${each.days} days × ${each.experts} experts × ${dayHours} hours`,
      },
    })),
  }
}
