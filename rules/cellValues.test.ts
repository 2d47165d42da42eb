import { expect, test } from 'vitest'
import { isPoorerValue } from './cellValues.ts'

test.each([
  ['（略）', '用于上户口', true],
  ['同户籍地', '甲镇5号', true],
  ['金平县甲镇', '甲镇5号', true],
  ['5221235', '08735221235', true],
  ['教师', '小学教师', true],
  ['0873-5221235', '5221235', false],
  ['金平县甲镇5号', '甲镇5号', false],
  ['河口县甲镇', '金平县甲镇5号', false],
  ['3号', '13号', false],
  ['镇长', '副镇长', false],
  ['无', '教师', false],
  ['其他', '', false],
])('%s says less than %s: %s', (given, stored, expected) => {
  expect(isPoorerValue(given, stored)).toBe(expected)
})
