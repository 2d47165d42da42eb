/** A member attends a theme day where he works, and his home branch sees it. */
import { dayOf } from '../../../dates.ts'
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, look } from '../steps.ts'
import content from './content.json'
import { announceSteps, confirmSteps, recordSteps, stateLabel } from './meeting.ts'

const [hostSecretary, hostRecorder, homeSecretary] = ['19900000025', '19900000026', '19900000022']

export const floating: Chapter[] = [
  {
    ...tourStarts.floating,
    steps: [
      click('a[href="/pass"]', 'tours.floating.open'),
      click(button('mobile.pass.bind'), 'tours.floating.bind', { isOptional: true }),
      look('[data-pass-code]', 'tours.floating.code'),
    ],
  },
  {
    phone: hostSecretary,
    path: '/meetings/plan?kind=THEME_DAY',
    steps: [look('.kinds', 'tours.floating.plan'), ...announceSteps('THEME_DAY', content.themeDayTitle)],
  },
  { phone: hostRecorder, path: '{record}', steps: recordSteps(content.themeDayMinutes) },
  { phone: hostSecretary, path: '{record}', steps: [...confirmSteps, look(stateLabel('CONFIRMED'), 'tours.floating.confirmed')] },
  {
    phone: tourStarts.floating.phone,
    path: `/floating/year/${dayOf(new Date()).slice(0, 4)}`,
    steps: [look('[aria-labelledby=took-part]', 'tours.floating.ownRecord')],
  },
  {
    phone: homeSecretary,
    path: '/console/floating',
    steps: [
      click({ css: 'tr[data-id] td', text: 'tours.labels.memberName' }, 'tours.floating.member'),
      click(button('console.floating.toLedger'), 'tours.floating.ledger'),
      look('[aria-labelledby=took]', 'tours.floating.result'),
    ],
  },
]
