/** A member attends a theme day where he works, and his home branch sees it. */
import { dayOf } from '../../../dates.ts'
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, look } from '../steps.ts'
import { announceSteps, confirmSteps, recordSteps, stateLabel } from './meeting.ts'

const [hostSecretary, hostRecorder, homeSecretary] = ['19900000025', '19900000026', '19900000022']
const memberName = { zh: '张绍明', en: '张绍明' }

export const floating: Chapter[] = [
  {
    ...tourStarts.floating,
    steps: [
      click(
        'a[href="/pass"]',
        '您在昆明务工十年，组织关系仍在昭通老家。打开电子活动证。',
        'You have worked in Kunming for ten years, and still belong to your village’s branch. Open your activity pass.',
      ),
      click(button('mobile.pass.bind'), '把活动证领取到这部手机。', 'Add the pass to this phone.', { isOptional: true }),
      look(
        '[data-pass-code]',
        '参加活动时出示此码。没有网络也能核验，截图无效。',
        'Show this code at the door. It is checked without a network, and a screenshot does not pass.',
      ),
    ],
  },
  {
    phone: hostSecretary,
    path: '/meetings/plan?kind=THEME_DAY',
    steps: [
      look(
        '.kinds',
        '您是昆明流动党员党支部的书记，今天组织一次主题党日。',
        'You lead a branch for floating members in Kunming, and hold a theme day today.',
      ),
      ...announceSteps('主题党日：工地安全宣讲'),
    ],
  },
  { phone: hostRecorder, path: '{record}', steps: recordSteps('学习安全生产规定，走访看望同乡工友。') },
  {
    phone: hostSecretary,
    path: '{record}',
    steps: [
      ...confirmSteps,
      look(
        stateLabel('CONFIRMED'),
        '记录已确认，无需再向党员老家寄送证明。',
        'The record is confirmed. No letter to his village is needed.',
      ),
    ],
  },
  {
    phone: tourStarts.floating.phone,
    path: `/floating/year/${dayOf(new Date()).slice(0, 4)}`,
    steps: [look('[aria-labelledby=took-part]', '刚才的主题党日已记入您的活动记录。', 'The theme day is now in your record.')],
  },
  {
    phone: homeSecretary,
    path: '/console/floating',
    steps: [
      click(
        { css: 'tr[data-id] td', text: memberName },
        '您是老家的支部书记。打开张绍明的外出登记。',
        'You lead his home branch. Open his entry.',
      ),
      click(button('console.floating.toLedger'), '查看他今年的活动记录。', 'Open his record of this year.'),
      look(
        '[aria-labelledby=took]',
        '昆明只录入一次，党员本人和老家支部看到同一份记录。',
        'Kunming entered it once. The member and his home branch see the same record.',
      ),
    ],
  },
]
