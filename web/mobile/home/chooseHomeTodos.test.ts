import { expect, test } from 'vitest'
import { chooseHomeTodos } from './chooseHomeTodos.ts'

const todos = [
  { key: 'exam' },
  { key: 'article' },
  { key: 'announcement:old', since: '2026-12-20' },
  { key: 'announcement:earlier', since: '2027-01-02' },
  { key: 'announcement:newest', since: '2027-01-03' },
]

test.each([
  ['2027-01-03', ['exam', 'article', 'announcement:newest', 'announcement:earlier']],
  ['2027-01-05', ['exam', 'article', 'announcement:newest']],
  ['2027-01-06', ['exam', 'article']],
])('on %s the home page shows %j', (today, keys) => {
  expect(chooseHomeTodos(todos, 2, today).map(({ key }) => key)).toEqual(keys)
})

test('a notice among the most urgent to-dos does not take the place of another of the same day', () => {
  const dated = { key: 'announcement:dated', since: '2027-01-04' }
  const undated = { ...dated, key: 'announcement:undated' }
  expect(chooseHomeTodos([dated, { key: 'exam' }, undated], 1, '2027-01-04')).toEqual([dated, undated])
})
