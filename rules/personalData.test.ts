import { expect, test } from 'vitest'
import { checkForPersonalData } from './personalData.ts'

test.each([
  ['身份证号53253019800305001X', '身份证号'],
  ['532530 19800305 0011', '身份证号'],
  ['５３２５３０１９８００３０５００１１', '身份证号'],
  ['电话13812345678。', '手机号'],
  ['+86 138-1234-5678', '手机号'],
  ['138\u200b12345678', '手机号'],
  ['1980年3月5日生', '出生日期'],
  ['生于1980.03.05', '出生日期'],
  ['19800305出生', '出生日期'],
])('rejects %s as personal data', (text, why) => {
  expect(checkForPersonalData(text, '2026-06-01')?.zh).toContain(why)
})

test('accepts a typical notice with a birth month, recent dates and office landlines', () => {
  const text =
    '李明，男，1980年3月生，2002.07参加工作。公示时间：2026年6月1日至2026-06-08。电话：0873-12380、0873-52212345、010-20031105，邮编661500。'
  expect(checkForPersonalData(text, '2026-06-01')).toBeUndefined()
})
