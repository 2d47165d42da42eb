import { expect, test } from 'vitest'
import { reckonAge } from './threeAges.ts'

const league = { title: '入团志愿书', formedOn: '1990-05-04', says: '1975-03-12' }
const later = { title: '干部履历表', formedOn: '1999-01-10', says: '1977-03-12' }
const today = '2026-03-11'

test.each([
  ['no paper', '1975-03-12', [], false, { years: 50, state: 'UNPROVED' }],
  ['the birthday itself', '1975-03-11', [], false, { years: 51 }],
  ['a month agrees with its day', '1975-03-12', [league, { ...later, says: '1975-03' }], false, { state: 'PROVED' }],
  [
    'the earliest paper is proposed, in whatever order they came',
    '1977-03-12',
    [later, league],
    false,
    { state: 'CONFLICT', proposed: '1975-03-12' },
  ],
  ['one paper against the record', '1977-03-12', [league], false, { state: 'CONFLICT', proposed: '1975-03-12' }],
  ['an earliest month keeps the day on record', '1975-03-12', [{ ...league, says: '1975-03' }, later], false, { proposed: '1975-03-12' }],
  [
    'two of one day propose nothing',
    '1975-03-12',
    [league, { ...later, formedOn: league.formedOn }],
    false,
    { state: 'CONFLICT', proposed: null },
  ],
  ['a paper and no record', null, [league], false, { years: null, state: 'CONFLICT', proposed: '1975-03-12' }],
  ['decided', '1975-03-12', [league, later], true, { state: 'DECIDED', proposed: null }],
])('%s', (_, recorded, statements, isDecided, expected) => {
  expect(reckonAge(recorded, statements, isDecided, today)).toMatchObject(expected)
})
