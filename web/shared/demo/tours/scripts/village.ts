/** A village branch holds its general meeting, and its quarterly duty is met. */
import { segmentKinds } from '#contract/party-life/meetings'
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, look } from '../steps.ts'
import content from './content.json'
import { announceSteps, confirmSteps, recordSteps } from './meeting.ts'

const [member, recorder] = ['19900000004', '19900000002']

export const village: Chapter[] = [
  {
    ...tourStarts.village,
    steps: [
      click('a[href="/meetings/plan"]', 'tours.village.plan'),
      click({ css: '.kinds label', text: segmentKinds.words.GENERAL_MEETING }, 'tours.village.kind'),
      ...announceSteps('GENERAL_MEETING', content.meetingTitle),
    ],
  },
  {
    phone: member,
    path: '{record}',
    steps: [click(button('mobile.answer.coming'), 'tours.village.answer'), look('.my-line .ok', 'tours.village.answered')],
  },
  { phone: recorder, path: '{record}', steps: recordSteps(content.meetingMinutes) },
  { phone: tourStarts.village.phone, path: '{record}', steps: [...confirmSteps, look('.fulfilled', 'tours.village.result')] },
]
