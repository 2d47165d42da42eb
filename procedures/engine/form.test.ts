import { expect, test } from 'vitest'
import { findViolation, pickVisibleAnswers } from './form.ts'

const words = { zh: '材料', en: 'Document' }
const file = { fileId: 'id', name: '照片', mediaType: 'image/jpeg' }

test('a telephone number is accepted with spaces and stored without them', () => {
  const form = { phone: { words, type: 'text', telephone: true } } as const
  expect(findViolation(form, { phone: '138 0000 0013' })).toBeUndefined()
  expect(pickVisibleAnswers(form, { phone: '138 0000 0013' })).toEqual({ phone: '13800000013' })
})

test.each([
  ['files', ['id'], '[{ fileId, name, mediaType }]'],
  ['files', file, '[{ fileId, name, mediaType }]'],
  ['files', [{ ...file, name: 'a'.repeat(201) }], '文件名最多200个字'],
  ['files', Array.from({ length: 10 }, () => file), '最多9个文件'],
  ['person', { name: '李老根', identityNumber: '530000190001010010' }, '{ name, identityNumber, phone }'],
  ['member', '00000000-0000-4000-8000-000000000001', '{ memberId, name }'],
  ['member', '李老根', '请从名单中选择'],
  ['entry', 'id', '{ entryId, name, organisationId }'],
  ['some of', 'A', 'string[]'],
  ['one of', ['A'], 'string'],
  ['one of', 'B', '请从列表中选择'],
  ['year', 2026, 'string'],
  ['money', 12.5, '以分为单位的整数'],
  ['number', -1, '不能为负数'],
  ['yes/no', 1, 'true | false'],
  ['yes/no', '也许', '请选择“是”或“否”'],
  ['spot', { lng: 101, lat: 25 }, '[longitude, latitude]'],
  ['outline', { type: 'Polygon' }, '[[longitude, latitude], …]'],
] as const)('an invalid %s answer is refused with its cause (%#)', (type, answer, cause) => {
  expect(findViolation({ answer: { words, type, options: { A: words } } }, { answer })?.sentence.zh).toContain(cause)
})
