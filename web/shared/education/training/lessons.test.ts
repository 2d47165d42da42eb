import { expect, test } from 'vitest'
import { today } from '../../dates.ts'
import { formatClassDays } from './lessons.ts'

test('the days of a class name their year, unless it is the current one', () => {
  const day = `${today().slice(0, 4)}-03-05`
  expect(formatClassDays({ firstDay: day, lastDay: day }, 'zh')).toBe('3月5日')
  expect(formatClassDays({ firstDay: '2020-07-31', lastDay: '2020-08-02' }, 'zh')).toBe('2020年7月31日–8月2日')
})
