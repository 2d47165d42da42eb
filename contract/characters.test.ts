/** These tests fail if the code uses `slice`, which leaves half a character at the end, or `max`, which counts 𠮷 twice. */
import { expect, test } from 'vitest'
import { bytesOf, cut } from './characters.ts'
import { line, text } from './schemas.ts'

test('truncating by length or by bytes never splits a character', () => {
  expect(cut('一二𠮷三', 3)).toBe('一二𠮷')
  expect(cut('一二👨‍👩‍👧三', 4)).toBe('一二')
  expect(cut('一二𠮷三', 9, bytesOf)).toBe('一二')
  expect(cut('一二𠮷三', 99)).toBe('一二𠮷三')
})

test('length limits count a surrogate pair as one character', () => {
  for (const shape of [line(3), text(3)]) {
    expect(shape.safeParse('𠮷野村').success).toBe(true)
    expect(shape.safeParse('𠮷野村人').error?.issues).toMatchObject([{ message: '最多 3 个字 / at most 3 characters' }])
  }
})
