/** The steps of a meeting, from its plan to its confirmation, for the tours of the village and the floating member. */
import type { gatheringStates } from '#contract/party-life/meetings'
import { timeOf } from '../../../dates.ts'
import { button, click, field, look, type Step, type Target } from '../steps.ts'

const timeIn = (minutes: number) => (): string => timeOf(new Date(Date.now() + minutes * 60_000).toISOString())

export const stateLabel = (state: (typeof gatheringStates)[number]): Target => ({ css: `.meeting-state .state-${state.toLowerCase()}` })

/** From the plan's form to the announced meeting, whose path is remembered. */
export const announceSteps = (title: string): Step[] => [
  look(
    '#plan > section.card',
    '地点、主持人和议题沿用上次会议。标题已填入示例，开始时间已改为现在。',
    'The place, chair and agenda follow the last meeting. The tour has entered a title, and set the start to now.',
    {
      examples: [
        { field: field('shared.plan.name'), value: title, replaces: true },
        { field: field('shared.plan.from'), value: timeIn(0), replaces: true },
      ],
    },
  ),
  click(button('mobile.plan.saveAndTell'), '发布通知。', 'Send the notice.'),
  look(stateLabel('NOTIFIED'), '通知已发到每位党员的手机。', 'Every member now has the notice on their phone.', {
    remember: () => location.pathname,
  }),
]

/** From the announced meeting to its saved record. */
export const recordSteps = (minutes: string): Step[] => [
  click(
    button('mobile.act.record', '.foot'),
    '您负责会议记录。开始会议并填写记录，没有信号也能办理。',
    'You keep the minutes. Start the meeting and open its record. This also works without a signal.',
  ),
  click(button('mobile.roll.rest'), '党员都已到场，一次记为到会。', 'Everyone has come, so mark them all as present.'),
  click(
    button('mobile.record.save'),
    '结束时间和会议内容已填入示例。签名并保存。',
    'The tour has entered the end time and the minutes. Sign and save them.',
    {
      examples: [
        { field: field('shared.record.until'), value: timeIn(30) },
        { field: field('mobile.meeting.minutes'), value: minutes },
      ],
    },
  ),
  look(stateLabel('DRAFT_MINUTES'), '记录已提交，须由另一位同志确认。', 'The record is saved. A second person must confirm it.'),
]

export const confirmSteps: Step[] = [
  click(button('mobile.act.confirm', '.foot'), '您是书记。核对考勤和记录后确认。', 'As the secretary, check the record and confirm it.'),
  click(
    button('mobile.act.confirm', 'dialog'),
    '平台列出了记录中的疑点，仅供参考。再次确认。',
    'The points to check are only advice. Confirm again.',
  ),
]
