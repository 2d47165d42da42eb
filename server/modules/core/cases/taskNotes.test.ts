import { expect, test } from 'vitest'
import { procedures } from '#procedures/definitions'
import { formatAnswer } from './taskNotes.ts'

test.each([
  ['路灯不亮。', '路灯不亮'],
  ['路灯不亮。请修理。\n', '路灯不亮。请修理'],
  ['The lamp is out.', 'The lamp is out'],
  ['何时修好？', '何时修好？'],
])('the typed text %j stands in a sentence as %j', (typed, shown) => {
  const report = procedures.find(({ code }) => code === 'report')
  expect(report && formatAnswer(report, 'what', typed)).toEqual({ zh: shown, en: shown })
})
