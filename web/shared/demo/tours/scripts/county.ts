/** The county's organiser reads the day's tasks and figures, and reminds a branch of an open duty. */
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, field, look } from '../steps.ts'

const { phone } = tourStarts.county
const reminderFilter = field('console.duties.reminder')

export const county: Chapter[] = [
  { ...tourStarts.county, steps: [look('[aria-labelledby=turns]', 'tours.county.tasks')] },
  { phone, path: '/console/party-overview', steps: [look('.key-figures', 'tours.county.figures')] },
  { phone, path: '/console/report-forms', steps: [look('.briefing .period-field', 'tours.county.briefing')] },
  {
    ...tourStarts.county,
    steps: [
      look('[aria-labelledby=below]', 'tours.county.warnings'),
      click(button('console.duties.toRemind', '.today-head'), 'tours.county.reminders'),
      look(reminderFilter, 'tours.county.filter', {
        examples: [{ field: reminderFilter, value: 'false', replaces: true }],
      }),
      click('tr[data-id] label', 'tours.county.select'),
      click(button('console.duties.remind', '.selection-bar'), 'tours.county.remind'),
      look('.ant-modal-body', 'tours.county.result'),
    ],
  },
]
