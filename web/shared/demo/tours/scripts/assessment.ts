/** Three experts assess a highway office by video, and the office gets its result. */
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, field, look, type Step } from '../steps.ts'

const { phone } = tourStarts.assessment
const unitSecretary = { phone, offset: 1 }
const chair = { phone, offset: 2, role: 'EXPERT', path: '/console/sessions?session={record}' } as const
const expert = { phone, role: 'EXPERT', path: '/sessions/{record}' } as const
const unitName = { zh: '昭通', en: 'Zhaotong' }

/** @param points for the indicators 3.1 to 3.3 of the standard scheme */
const scoreSteps = (zh: string, en: string, points: number[]): Step[] => [
  click(button('sessions.pad.give'), `${zh}分数已填入示例，提交评分。`, `${en} The tour has entered scores. Submit them.`, {
    examples: points.map((value, n) => ({ field: field({ zh: `3.${n + 1}`, en: `3.${n + 1}` }), value: String(value) })),
  }),
  click(button('sessions.pad.giveSure'), '确定提交。', 'Confirm.'),
]

const waitStep = look(
  { css: '[role=status]', text: 'sessions.pad.given' },
  '三位专家全部提交前，评分互不可见。',
  'No expert sees another’s scores until all three have submitted.',
)

export const assessment: Chapter[] = [
  {
    ...tourStarts.assessment,
    steps: [
      look(
        { css: '[data-assessment-state=BEGUN] tr[data-id]', text: unitName },
        '您在省公路局组织年终考核。16 个单位全部视频连线，昭通是最后一场。',
        'You run the highway bureau’s annual assessment. All 16 offices are assessed by video, and Zhaotong is the last.',
        { remember: (row) => row.dataset['id'] ?? '' },
      ),
    ],
  },
  {
    ...chair,
    steps: [
      click(
        button('sessions.steer.begin'),
        '您是专家组长。开始考核会，没有摄像头也可继续。',
        'You chair the panel. Start the session. The tour needs no camera.',
      ),
      look(
        '.session:not([data-session-state=WAITING]) .session-evidence',
        '指标由全年的会议记录自动算出，点数字可查原始记录。单位无需准备材料。',
        'Indicators come from the year’s records, and each figure opens them. The office prepares no material.',
      ),
      click(button('sessions.steer.end'), '听完汇报，结束考核会。', 'After hearing the office, end the session.'),
      click(button('sessions.steer.endSure'), '确定结束。', 'Confirm.'),
      look('.session-main > form', '有三项指标由专家评分。', 'The experts score three of the indicators.'),
      ...scoreSteps('', '', [12.5, 12, 10.5]),
      waitStep,
    ],
  },
  {
    ...expert,
    offset: 3,
    steps: [...scoreSteps('您是第二位专家，用手机评分。', 'You are the second expert, on a phone.', [12, 12.5, 10]), waitStep],
  },
  {
    ...expert,
    offset: 4,
    steps: [
      ...scoreSteps('您是第三位专家。', 'You are the third expert.', [12, 12, 11]),
      look('.session-marks', '评分已在组内公开，偏差较大的须说明理由。', 'The panel now sees all scores. An outlier needs a reason.'),
    ],
  },
  {
    ...chair,
    steps: [
      click(button('sessions.open.settle'), '合议后，由组长确认评分。', 'As the chair, confirm the panel’s scores.'),
      look('.session[data-session-state=SETTLED] h2', '评分已确认。', 'The scores are final.'),
    ],
  },
  {
    phone,
    path: '/console/results?unit={record}',
    steps: [
      click(
        button('results.tell', '.member-form .sticky'),
        '总分、等次和反馈意见已自动生成。向单位反馈。',
        'The total, the grade and the feedback are drafted for you. Send them.',
      ),
      click(button('results.tell', '.ask'), '确认反馈。', 'Confirm.'),
      look(button('results.letter'), '反馈意见书已生成，可下载打印。', 'The feedback letter is ready to print.'),
    ],
  },
  {
    ...unitSecretary,
    path: '/assessed/{record}',
    steps: [
      look(
        '.result-band',
        '您是昭通公路局的书记，当天就收到了结果。每项得分都有依据，有异议可申诉。',
        'As Zhaotong’s secretary, you have the result on the same day. Each score shows its basis, and you can appeal.',
      ),
    ],
  },
]
