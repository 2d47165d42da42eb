/** Three experts assess a highway office by video, and the office gets its result. */
import type { TranslationKey } from '../../../i18n.ts'
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, field, look, type Step } from '../steps.ts'

const { phone } = tourStarts.assessment
const unitSecretary = { phone, offset: 1 }
const chair = { phone, offset: 2, role: 'EXPERT', path: '/console/sessions?session={record}' } as const
const expert = { phone, role: 'EXPERT', path: '/sessions/{record}' } as const

/** A session is held only once, so a later visitor passes over what is done. */
const clickIfOpen: typeof click = (target, text, options) => click(target, text, { ...options, isOptional: true })

/** @param points for the indicators 3.1 to 3.3 of the standard scheme. They are fixed, because an outlier would need further steps. */
const scoreSteps = (text: TranslationKey, points: number[]): Step[] => [
  clickIfOpen(button('sessions.pad.give', '.session-main'), text, {
    examples: points.map((value, n) => ({ field: field({ zh: `3.${n + 1}`, en: `3.${n + 1}` }), value: String(value), isFixed: true })),
  }),
  clickIfOpen(button('sessions.pad.giveSure'), 'tours.assessment.submitAgain'),
]

const waitStep = look('.session-main :is(.ok[role=status], .session-marks)', 'tours.assessment.submitted')

export const assessment: Chapter[] = [
  {
    ...tourStarts.assessment,
    steps: [
      look({ css: '[data-assessment-state=BEGUN] tr[data-id]', text: 'tours.labels.unit' }, 'tours.assessment.progress', {
        remember: (row) => row.dataset['id'] ?? '',
      }),
    ],
  },
  {
    ...chair,
    steps: [
      clickIfOpen(button('sessions.steer.begin'), 'tours.assessment.begin'),
      look('.session:not([data-session-state=WAITING]) .session-evidence', 'tours.assessment.evidence'),
      clickIfOpen(button('sessions.steer.end'), 'tours.assessment.end'),
      clickIfOpen(button('sessions.steer.endSure'), 'tours.assessment.endAgain'),
      ...scoreSteps('tours.assessment.chair', [12.5, 12, 10.5]),
      waitStep,
    ],
  },
  { ...expert, offset: 3, steps: [...scoreSteps('tours.assessment.second', [12, 12.5, 10]), waitStep] },
  {
    ...expert,
    offset: 4,
    steps: [...scoreSteps('tours.assessment.third', [12, 12, 11]), look('.session-marks', 'tours.assessment.marks')],
  },
  {
    ...chair,
    steps: [
      clickIfOpen(button('sessions.open.settle'), 'tours.assessment.settle'),
      look('.session[data-session-state=SETTLED] h2', 'tours.assessment.settled'),
    ],
  },
  {
    phone,
    path: '/console/results?unit={record}',
    steps: [
      clickIfOpen(button('results.tell', '.member-form .sticky'), 'tours.assessment.release'),
      clickIfOpen(button('results.tell', '.ask'), 'tours.assessment.releaseAgain'),
      look(button('results.letter'), 'tours.assessment.letter'),
    ],
  },
  { ...unitSecretary, path: '/assessed/{record}', steps: [look('.result-band', 'tours.assessment.result')] },
]
