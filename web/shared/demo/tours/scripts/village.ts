/** A village branch holds its general meeting, and its quarterly duty is met. */
import { segmentKinds } from '#contract/party-life/meetings'
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, look } from '../steps.ts'
import { announceSteps, confirmSteps, recordSteps } from './meeting.ts'

const [member, recorder] = ['19900000004', '19900000002']

export const village: Chapter[] = [
  {
    ...tourStarts.village,
    steps: [
      click(
        'a[href="/meetings/plan"]',
        '您是边境村的支部书记，要召开本季度的党员大会。发起会议。',
        'You are the secretary of a border village’s branch. Schedule this quarter’s general meeting.',
      ),
      click({ css: '.kinds label', text: segmentKinds.words.GENERAL_MEETING }, '选择支部党员大会。', 'Choose the general meeting.'),
      ...announceSteps('支部党员大会：商定巡边排班'),
    ],
  },
  {
    phone: member,
    path: '{record}',
    steps: [
      click(
        button('mobile.answer.coming'),
        '您正在巡边，收到了会议通知。确认参加。',
        'You get the notice on patrol. Say that you will come.',
      ),
      look(
        '.my-line .ok',
        '已回复。没有信号时，回复先保存在手机，联网后自动同步。',
        'Your reply is sent. Without a signal, the phone keeps it and sends it later.',
      ),
    ],
  },
  { phone: recorder, path: '{record}', steps: recordSteps('会议商定巡边分三组，每组三至四人，雨天由护边员带队。') },
  {
    phone: tourStarts.village.phone,
    path: '{record}',
    steps: [
      ...confirmSteps,
      look(
        '.fulfilled',
        '本季度党员大会已完成。乡镇台账和全省大屏同步更新，支部无需报表。',
        'This quarter’s general meeting is done. The township’s ledger and the province’s screen count it, with no report to write.',
      ),
    ],
  },
]
