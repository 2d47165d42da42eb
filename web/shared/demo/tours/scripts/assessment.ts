/** Three experts assess a highway office by video, and the office gets its result. */
import type { TranslationKey } from '../../../i18n.ts'
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, field, look, type Step } from '../steps.ts'

const { phone } = tourStarts.assessment
const unitSecretary = { phone, offset: 1 }
const chair = { phone, offset: 2, role: 'EXPERT', path: '/console/sessions?session={record}' } as const
const expert = { phone, role: 'EXPERT', path: '/sessions/{record}' } as const

/** @param points for the indicators 3.1 to 3.3 of the standard scheme */
const scoreSteps = (text: TranslationKey, points: number[]): Step[] => [
  click(button('sessions.pad.give'), text, {
    examples: points.map((value, n) => ({ field: field({ zh: `3.${n + 1}`, en: `3.${n + 1}` }), value: String(value) })),
  }),
  click(button('sessions.pad.giveSure'), 'tours.assessment.submitAgain'),
]

const waitStep = look({ css: '[role=status]', text: 'sessions.pad.given' }, 'tours.assessment.submitted')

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
      click(button('sessions.steer.begin'), 'tours.assessment.begin'),
      look('.session:not([data-session-state=WAITING]) .session-evidence', 'tours.assessment.evidence'),
      click(button('sessions.steer.end'), 'tours.assessment.end'),
      click(button('sessions.steer.endSure'), 'tours.assessment.endAgain'),
      look('.session-main > form', 'tours.assessment.pad'),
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
      click(button('sessions.open.settle'), 'tours.assessment.settle'),
      look('.session[data-session-state=SETTLED] h2', 'tours.assessment.settled'),
    ],
  },
  {
    phone,
    path: '/console/results?unit={record}',
    steps: [
      click(button('results.tell', '.member-form .sticky'), 'tours.assessment.release'),
      click(button('results.tell', '.ask'), 'tours.assessment.releaseAgain'),
      look(button('results.letter'), 'tours.assessment.letter'),
    ],
  },
  { ...unitSecretary, path: '/assessed/{record}', steps: [look('.result-band', 'tours.assessment.result')] },
]
