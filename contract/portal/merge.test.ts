import { expect, test } from 'vitest'
import { merge } from './merge.ts'

const item = (id: string, title = id) => ({ id, title, note: '' })
const vote = (itemId: string, agree: number) => ({ itemId, title: '表决', agree })
const speech = (memberId: string, itemId: string) => ({ memberId, itemId, gist: '同意' })
const base = { agenda: [item('a'), item('b')], resolutions: [], speeches: [], fileIds: ['f1', 'f2'] }

test('votes, speeches and photos that two users add separately are all kept, and a removed photo stays removed', () => {
  const mine = { ...base, resolutions: [vote('a', 9)], speeches: [speech('甲', 'a')], fileIds: ['f1', 'f2', 'f3'] }
  const theirs = { ...base, resolutions: [vote('b', 7)], speeches: [speech('乙', 'a')], fileIds: ['f2', 'f4'] }
  expect(merge(base, mine, theirs)).toMatchObject({
    conflicts: [],
    fields: { resolutions: [vote('b', 7), vote('a', 9)], speeches: [speech('乙', 'a'), speech('甲', 'a')], fileIds: ['f2', 'f4', 'f3'] },
  })
})

test('two records of the vote on one item conflict, and are not both counted', () => {
  const { conflicts } = merge(base, { ...base, resolutions: [vote('a', 9), vote('b', 7)] }, { ...base, resolutions: [vote('a', 4)] })
  expect(conflicts).toEqual([{ field: 'resolutions', mine: [vote('a', 9), vote('b', 7)], theirs: [vote('a', 4), vote('b', 7)] }])
})

test('an item that one user removes stays if the other has added a vote to it', () => {
  const [removed, voted] = [
    { ...base, agenda: [item('a')] },
    { ...base, resolutions: [vote('b', 7)] },
  ]
  for (const [mine, theirs] of [
    [removed, voted],
    [voted, removed],
  ] as const) {
    const { fields, taken } = merge(base, mine, theirs)
    expect(fields).toEqual(voted)
    expect(taken).toContain('agenda')
  }
})

test('one user’s order of the agenda is kept with the other’s new title', () => {
  const { fields } = merge(base, { ...base, agenda: [item('b'), item('a')] }, { ...base, agenda: [item('a', '新'), item('b')] })
  expect(fields['agenda']).toEqual([item('b'), item('a', '新')])
})

test('a malformed base gives a conflict', () => {
  const { conflicts } = merge({ agenda: [null] }, { agenda: [item('a')] }, { agenda: [item('b')] })
  expect(conflicts).toEqual([{ field: 'agenda', mine: [item('a')], theirs: [item('b')] }])
})
