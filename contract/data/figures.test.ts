import { expect, test } from 'vitest'
import { headingOf } from './figures.ts'

test.each([
  ['zh', '党员数', '名', '党员数（名）'],
  ['zh', '受理件数', '件', '受理件数（件）'],
  ['zh', '学时', '学时', '学时'],
  ['zh', '应交人月数', '人月', '应交人月数'],
  ['en', 'Average age', 'years', 'Average age (years)'],
  ['en', 'Hours per learner', 'hours', 'Hours per learner'],
] as const)('in %s, the heading of %s with the unit %s is %s', (language, label, unit, heading) => {
  const words = (text: string) => ({ zh: text, en: text })
  const metric = { key: 'n', label: words(label), unit: words(unit), definition: words(''), format: 'count', isAdditive: true } as const
  expect(headingOf(metric, language)).toBe(heading)
})
