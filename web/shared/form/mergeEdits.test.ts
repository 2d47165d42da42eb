import { expect, test } from 'vitest'
import { listTheirChanges, mergeEdits, versionToSend } from './mergeEdits.ts'

const base = { name: '一组', phone: '1', hours: '上午', note: '', version: 1 }
const mine = { ...base, name: '我的', hours: '下午', note: '相同' }
const theirs = { ...base, phone: '2', hours: '全天', note: '相同', version: 2 }

test('lists only what the other user changed to a different value', () => {
  expect(listTheirChanges({ base, mine, theirs })).toEqual([
    { key: 'phone', isMineToo: false },
    { key: 'hours', isMineToo: true },
  ])
})

test.each([
  ['mine', '下午'],
  ['theirs', '全天'],
] as const)('a merge keeps both users’ changes, and %s wins where both changed a field', (winner, hours) => {
  expect(mergeEdits({ base, mine, theirs }, winner)).toEqual({ name: '我的', phone: '2', hours, note: '相同', version: 2 })
})

test('without a base, the winner’s values are taken whole', () => {
  expect(mergeEdits({ base: undefined, mine, theirs }, 'mine')).toEqual({ ...mine, version: 2 })
  expect(mergeEdits({ base: undefined, mine, theirs }, 'theirs')).toEqual(theirs)
})

test('the stored version is sent only if no stored value of the form has changed', () => {
  expect(versionToSend({ base, value: mine, saved: { ...base, version: 2 } })).toBe(2)
  expect(versionToSend({ base, value: mine, saved: theirs })).toBe(1)
  expect(versionToSend({ base: undefined, value: mine, saved: { ...base, version: 2 } })).toBe(1)
})
