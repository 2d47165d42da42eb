import { expect, test } from 'vitest'
import { formatTimeMark, parseTimeMark } from './timeMarks.ts'

test.each([
  [0, '0:00'],
  [59.9, '0:59'],
  [187, '3:07'],
  [3787, '1:03:07'],
])('%d seconds are formatted as %s and parsed back', (seconds, text) => {
  expect(formatTimeMark(seconds)).toBe(text)
  expect(parseTimeMark(text)).toBe(Math.floor(seconds))
})

test('a time mark may be plain seconds, have a fraction, or be typed with a Chinese input method', () => {
  expect(['187', '3:07.5', ' ３：０７ '].map(parseTimeMark)).toEqual([187, 187.5, 187])
})

test.each(['', '-1', '1:75', '1:', '1e3', '1:2:3:4'])('“%s” is not a time mark', (text) => {
  expect(parseTimeMark(text)).toBeUndefined()
})
