import { expect, test } from 'vitest'
import { procedures } from '#procedures/definitions'
import { describeCase, formatAnswer } from './taskNotes.ts'

test.each([
  ['路灯不亮。', '路灯不亮'],
  ['路灯不亮。请修理。\n', '路灯不亮。请修理'],
  ['The lamp is out.', 'The lamp is out'],
  ['何时修好？', '何时修好？'],
])('the typed text %j stands in a sentence as %j', (typed, shown) => {
  const report = procedures.find(({ code }) => code === 'report')
  expect(report && formatAnswer(report, 'what', typed)).toEqual({ zh: shown, en: shown })
})

test('a field that asks a question is labelled with its short name', () => {
  const figure = procedures.find(({ code }) => code === 'figure') ?? expect.unreachable()
  const note = describeCase(figure, { stands: '', name: '隔界村党支部' }, { figure: '主题党日0场', should: '1场' }, null, '2027-01-03')
  expect(note.zh).toBe('隔界村党支部（指标及当前数值：主题党日0场，正确数值及依据：1场）')
})
