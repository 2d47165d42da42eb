import { expect, test } from 'vitest'
import { type PageState, StepProgress } from './stepProgress.ts'

const shown: PageState = { path: '/a', target: 'usable', isLoading: false, isEntering: false }
const gone: PageState = { ...shown, target: 'absent' }
const elsewhere = { ...gone, path: '/b' }

// Each event is one second after the one before. The page stays as the last one for `seconds` more.
test.each<[string, 'click' | 'look', (PageState | 'click')[], number, string]>([
  ['a shown target is ready', 'click', [shown], 60, 'ready'],
  ['an example is entered first', 'click', [{ ...shown, isEntering: true }], 60, 'waiting'],
  ['a target may come late', 'click', [gone], 1, 'waiting'],
  ['a target that never comes is missing', 'click', [gone], 4, 'missing'],
  ['a loading page is waited for', 'click', [{ ...gone, isLoading: true }], 60, 'waiting'],
  ['a control that stays disabled is missing', 'click', [{ ...shown, target: 'disabled' }], 4, 'missing'],
  ['covering a control with a dialog leaves a click undone', 'click', [shown, gone], 4, 'left'],
  ['going to another page leaves a click undone', 'click', [shown, elsewhere], 4, 'left'],
  ['coming back offers the step again', 'click', [shown, elsewhere, elsewhere, elsewhere, elsewhere, shown], 0, 'ready'],
  ['a click is not offered again at once', 'click', [shown, 'click', shown], 0, 'waiting'],
  ['a click without effect is offered again', 'click', [shown, 'click', shown], 1, 'ready'],
  ['a button that is sending is waited for', 'click', [shown, 'click', { ...shown, target: 'disabled' }], 60, 'waiting'],
  ['the result of a click is waited for on the next page', 'click', [shown, 'click', elsewhere], 15, 'waiting'],
  ['a result that never comes is missing, and not left', 'click', [shown, 'click', elsewhere], 30, 'missing'],
  ['closing what a step shows leaves it', 'look', [shown, gone], 4, 'left'],
  ['going on from what a step shows leaves it', 'look', [shown, 'click', elsewhere], 4, 'left'],
  ['what a step has never shown is missing', 'look', [elsewhere], 4, 'missing'],
])('%s', (_name, kind, events, seconds, expected) => {
  const progress = new StepProgress(kind, 0)
  const statuses = [...events, ...Array(seconds).fill(events.at(-1))].map((event, n) =>
    event === 'click' ? progress.noteClick(n * 1000) : progress.update(event, n * 1000),
  )
  expect(statuses.at(-1)).toBe(expected)
})

test('a control that a reload does not bring back is missing', () => {
  expect(new StepProgress('click', 0, shown.path).update(gone, 4000)).toBe('missing')
})

test('a step is also left by loading another page', () => {
  expect(new StepProgress('click', 0, shown.path).update(elsewhere, 4000)).toBe('left')
})
