/** Total time that experts spend, compared with earlier years. Hours are never counted per expert. */
import type { z } from 'zod'
import type { ExpertHours } from '#contract/appraisal/panels'
import { dayOf, expertHours, momentOn } from '#rules'
import { elapsedSessionSeconds } from '../sessions/lifecycle.ts'
import { sessionSlots, type ScheduleState } from './plan.ts'
import { activeSeats } from './units.ts'

export function calculateExpertHours(schedule: Pick<ScheduleState, 'units' | 'plan'>, now: Date): z.output<typeof ExpertHours> | null {
  const { plan, units } = schedule
  const placed = sessionSlots(schedule)
  if (plan === undefined || placed.length === 0) return null
  const { reading, talk, hours: parts } = plan.frame
  const sessions = placed.flatMap(({ unitId, start }) =>
    units
      .filter((unit) => unit.unitId === unitId)
      .map((unit) => ({ unit, start, minutes: reading + talk, experts: activeSeats(unit).length })),
  )
  const sumOf = (some: typeof sessions) => ({
    hours: expertHours(some),
    days: new Set(some.map(({ start }) => dayOf(new Date(start)))).size,
    seats: some.reduce((sum, { experts }) => sum + experts, 0),
  })
  const { seats, ...scheduled } = sumOf(sessions)
  // Actual durations, excluding interruptions.
  const started = sessions
    .filter(({ unit }) => unit.state !== 'WAITING')
    .map((each) => ({ ...each, minutes: elapsedSessionSeconds(each.unit, now) / 60 }))
  const { seats: actualSeats, ...actual } = sumOf(started)
  const minutesPerDay = parts.reduce(
    (sum, { from, until }) => sum + (momentOn('2000-01-01', until) - momentOn('2000-01-01', from)) / 60_000,
    0,
  )
  const dayHours = expertHours([{ minutes: minutesPerDay, experts: 1 }])
  return {
    scheduled: {
      ...scheduled,
      sentence: {
        zh: `${sessions.length}场，${seats}人次 × ${reading + talk}分钟（含阅看${reading}分钟）`,
        en: `${sessions.length} sessions: ${seats} seats × ${reading + talk} minutes, ${reading} of reading included`,
      },
    },
    held: {
      ...actual,
      sentence: {
        zh: `${started.length}场，${actualSeats}人次，按实际时长`,
        en: `${started.length} sessions, ${actualSeats} seats, by actual duration`,
      },
    },
    former: plan.former.map((each) => ({
      ...each,
      hours: expertHours([{ minutes: each.days * minutesPerDay, experts: each.experts }]),
      sentence: {
        zh: `${each.days}天 × ${each.experts}人 × 每天${dayHours}小时`,
        en: `${each.days} days × ${each.experts} experts × ${dayHours} hours`,
      },
    })),
  }
}
