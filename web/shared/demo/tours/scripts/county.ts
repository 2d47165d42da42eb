/** The county's organiser reads the day's tasks and figures, and reminds a branch of an open duty. */
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, field, look } from '../steps.ts'

const { phone } = tourStarts.county
const reminderFilter = field('console.duties.reminder')

export const county: Chapter[] = [
  {
    ...tourStarts.county,
    steps: [
      look(
        '[aria-labelledby=turns]',
        '您在县委组织部工作。上班先看待办事项，最紧急的排在前面。',
        'You work in the county’s organisation department. Start with your to-dos; the most urgent come first.',
      ),
    ],
  },
  {
    phone,
    path: '/console/party-overview',
    steps: [
      look(
        '.key-figures',
        '全县党建情况由支部的日常记录汇总而来，点任一数字可查明细。',
        'The county’s figures come from the branches’ own records. Each opens its list.',
      ),
    ],
  },
  {
    phone,
    path: '/console/report-forms',
    steps: [
      look(
        '.briefing .period-field',
        '领导要上月简报时，在这里下载 Word 文档，无需向基层要材料。',
        'When a leader asks for last month’s briefing, download it here as a Word file. No branch has to send anything.',
      ),
    ],
  },
  {
    ...tourStarts.county,
    steps: [
      look('[aria-labelledby=below]', '平台已按制度找出需要关注的支部。', 'The rules have found the branches that need attention.'),
      click(button('console.duties.toRemind', '.today-head'), '打开督办提醒。', 'Open the reminders.'),
      look(
        reminderFilter,
        '可按单位和状态筛选。这里只看尚未提醒的事项。',
        'You can filter by unit and state. The tour shows the duties without a reminder.',
        {
          examples: [{ field: reminderFilter, value: 'false', replaces: true }],
        },
      ),
      click('tr[data-id] label', '最紧急的排在前面。勾选第一项。', 'The most urgent duty comes first. Select it.'),
      click(button('console.duties.remind', '.selection-bar'), '发送提醒。', 'Send the reminder.'),
      look(
        '.ant-modal-body',
        '提醒已进入支部的待办事项。同一事项不会被各级重复催办，发错可撤回。',
        'The reminder is now among the branch’s to-dos. No other level can repeat it, and you can withdraw it.',
      ),
    ],
  },
]
