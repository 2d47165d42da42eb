import { expect, test } from 'vitest'
import { schemeText } from '#contract/appraisal/schemeTexts'
import { standardScheme } from './defaultScheme.ts'

test('every text of the default scheme has an English translation', () => {
  const texts = standardScheme.indicators.flatMap(({ name, about, rubric = [] }) => [name, about, ...rubric.map(({ words }) => words)])
  expect([...texts, '2026年度基层党建考核'].filter((text) => /\p{Script=Han}/u.test(schemeText(text).en))).toEqual([])
})

test('a text that an office has changed stays as typed', () => {
  expect(schemeText('主题党日质量')).toEqual({ zh: '主题党日质量', en: '主题党日质量' })
})
