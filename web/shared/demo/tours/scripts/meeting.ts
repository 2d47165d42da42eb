/** The steps of a meeting, from its plan to its confirmation, for the tours of the village and the floating member. */
import { type gatheringStates, segmentKinds } from '#contract/party-life/meetings'
import { dayOf, timeOf, today } from '../../../dates.ts'
import { button, click, field, look, type Step, type Target } from '../steps.ts'

const timeNow = (): string => timeOf(new Date().toISOString())

/** The record says that the meeting began half an hour ago, but on this day. */
function startTime(): string {
  const start = new Date(Date.now() - 30 * 60_000)
  return dayOf(start) === today() ? timeOf(start.toISOString()) : '00:00'
}
const endTime = (): string => (timeNow() === '00:00' ? '00:01' : timeNow())

/** The state on a meeting's own page. Lists show the same label. */
export const stateLabel = (state: (typeof gatheringStates)[number]): Target => ({ css: `[data-meeting] .state-${state.toLowerCase()}` })

/** From the plan's form to the announced meeting, whose path is remembered. */
export const announceSteps = (kind: (typeof segmentKinds)[number], title: string): Step[] => [
  look('#plan > section.card', 'tours.meeting.form', {
    examples: [
      { field: field(segmentKinds.words[kind]) },
      { field: field('shared.plan.name'), value: title, replaces: true },
      { field: field('shared.plan.day'), value: today, isFixed: true },
      { field: field('shared.plan.from'), value: timeNow, isFixed: true },
    ],
  }),
  click(button('mobile.plan.saveAndTell'), 'tours.meeting.notify'),
  look(stateLabel('NOTIFIED'), 'tours.meeting.notified', { remember: () => location.pathname }),
]

/** From the announced meeting to its saved record. */
export const recordSteps = (minutes: string): Step[] => [
  click(button('mobile.act.record', '.foot'), 'tours.meeting.start'),
  click(button('mobile.roll.rest'), 'tours.meeting.attendance'),
  click(button('mobile.record.save'), 'tours.meeting.save', {
    examples: [
      { field: field('shared.plan.day'), value: today, replaces: true },
      { field: field('shared.record.from'), value: startTime, replaces: true },
      { field: field('shared.record.until'), value: endTime, replaces: true },
      { field: field('mobile.meeting.minutes'), value: minutes },
    ],
  }),
  look(stateLabel('DRAFT_MINUTES'), 'tours.meeting.saved'),
]

export const confirmSteps: Step[] = [
  click(button('mobile.act.confirm', '.foot'), 'tours.meeting.confirm'),
  click(button('mobile.act.confirm', 'dialog'), 'tours.meeting.confirmAgain'),
]
