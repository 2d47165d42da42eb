/** A resident reports dumped rubbish, the city clears it, and she confirms that. */
import { formatTimestamp } from '../../../dates.ts'
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, field, look } from '../steps.ts'
import content from './content.json'
import afterPhoto from './after.webp?no-inline'
import beforePhoto from './before.webp?no-inline'

const [dispatcher, worker] = ['19900000072', '19900000074']
/** The field is in the first place only while the form has no photo. */
const firstPhoto = { css: '.shots li:first-child .from-album input' }
const areaField = field('reports.where.area')

/** Differs in each run, because a report with the photo and text of an open one would join that. */
const describeProblem = (): string => content.problem.replace('{time}', formatTimestamp(Date.now()).slice(-8))

export const report: Chapter[] = [
  {
    ...tourStarts.report,
    steps: [
      look('.shots', 'tours.report.photo', {
        examples: [
          { field: firstPhoto, value: beforePhoto },
          { field: field('reports.what'), value: describeProblem },
          { field: field('reports.where.address'), value: content.address },
          // The phone remembers the last report's place.
          { field: button('mobile.floating.area.other') },
        ],
      }),
      look(areaField, 'tours.report.search', {
        examples: [{ field: areaField, value: content.community, isFixed: true }],
      }),
      click('.floating-finds button', 'tours.report.area', { isUnsaved: true }),
      click(button('reports.send', '.foot'), 'tours.report.send'),
      click(button('reports.different'), 'tours.report.different', { isOptional: true }),
      look('.stands[data-id]', 'tours.report.sent', { remember: (status) => status.dataset['id'] ?? '' }),
    ],
  },
  {
    phone: dispatcher,
    path: '/console/reports?report={record}',
    steps: [
      click(button('tours.labels.assign', '[data-report-state=NEW] > .buttons'), 'tours.report.assign'),
      click(button('tours.labels.assign', 'form'), 'tours.report.unit', {
        examples: [{ field: field('tours.labels.assignTo'), value: 'URBAN', isFixed: true }],
      }),
      look('[data-report-state=ASSIGNED] > p', 'tours.report.assigned'),
    ],
  },
  {
    phone: worker,
    path: '/reports/{record}',
    steps: [
      click('section.card > .button.wide', 'tours.report.fix', {
        examples: [
          { field: firstPhoto, value: afterPhoto },
          { field: field('reports.fix.note'), value: content.solution },
        ],
      }),
      look('[data-report-state=FIXED]', 'tours.report.fixed'),
    ],
  },
  {
    phone: tourStarts.report.phone,
    path: '/',
    steps: [
      click('a[data-id="{record}"]', 'tours.report.open'),
      click(button('reports.word.confirm'), 'tours.report.confirm'),
      click('dialog fieldset label', 'tours.report.rate'),
      click(button('reports.send', 'dialog'), 'tours.report.sendRating'),
      look({ css: '.stands', text: 'tours.labels.resolved' }, 'tours.report.result'),
    ],
  },
]
