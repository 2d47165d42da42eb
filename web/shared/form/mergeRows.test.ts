import { expect, test } from 'vitest'
import { byRow } from './mergeRows.ts'

const row = (name: string, from: string) => ({ name, from })
const holidays = byRow<ReturnType<typeof row>>('放假', [({ from }) => from, ({ name }) => name], ({ name, from }) => `${name} ${from}`)
const [first, second, third] = [row('元旦', '01-01'), row('春节', '02-06'), row('清明', '04-05')]
const base = [first, second, third]

test.each(['mine', 'theirs'] as const)('changes to different rows are all kept if %s wins', (winner) => {
  const mine = [row('新年', '01-01'), second, third, row('州庆', '11-18')]
  const theirs = [first, row('清明节', '04-05'), row('县庆', '10-20')]
  expect(holidays.merge({ base, mine, theirs }, winner)).toEqual([mine[0], theirs[1], theirs[2], mine[3]])
})

test('a row that one user renamed and the other moved to another day is one conflict', () => {
  const edits = { base, mine: [row('新年', '01-01'), second, third], theirs: [row('元旦', '01-02'), second, third] }
  expect(holidays.listChanges(edits)).toMatchObject([{ mine: '新年 01-01', theirs: '元旦 01-02' }])
  expect(holidays.merge(edits, 'mine')).toEqual(edits.mine)
  expect(holidays.merge(edits, 'theirs')).toEqual(edits.theirs)
})

test('a row that one user changed and the other removed follows the winner', () => {
  const edits = { base, mine: [first, row('过年', '02-06'), third], theirs: [first, third] }
  expect(holidays.merge(edits, 'mine')).toEqual(edits.mine)
  expect(holidays.merge(edits, 'theirs')).toEqual(edits.theirs)
})

test('a row that both users added appears once', () => {
  const added = [...base, row('州庆', '11-18')]
  expect(holidays.merge({ base, mine: added, theirs: added }, 'mine')).toEqual(added)
})

test('one user’s order is kept with the other’s change', () => {
  const renamed = row('过年', '02-06')
  const [moved, edited] = [
    [third, first, second],
    [first, renamed, third],
  ]
  expect(holidays.merge({ base, mine: moved, theirs: edited }, 'theirs')).toEqual([third, first, renamed])
  expect(holidays.merge({ base, mine: edited, theirs: moved }, 'mine')).toEqual([third, first, renamed])
})
