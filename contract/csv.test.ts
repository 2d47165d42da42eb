import { expect, test } from 'vitest'
import { toCsv } from './csv.ts'

test('a CSV file starts with a byte order mark, quotes its cells and keeps negative numbers', () => {
  expect(
    toCsv([
      ['姓名', 'a,"b"'],
      ['', '-1.5'],
    ]),
  ).toBe('\uFEFF"姓名","a,""b"""\r\n"","-1.5"\r\n')
})

test.for(['=1+1', '+1', '-1+1', '@SUM(A1)', '\t=1', '＝1', '007', '532530202612280001'])(
  'a formula or code is written as text: %s',
  (cell) => {
    expect(toCsv([[cell]])).toBe(`\uFEFF"'${cell}"\r\n`)
  },
)

test('a fraction stays text', () => {
  expect(toCsv([['3 / 5']])).toContain(`"'3 / 5"`)
})
