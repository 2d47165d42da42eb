import { expect, test } from 'vitest'
import { verifyAge } from './threeAges.ts'

const league = { title: '入团志愿书', formedOn: '1990-05-04', says: '1975-03-12' }
const later = { title: '干部履历表', formedOn: '1999-01-10', says: '1977-03-12' }
const today = '2026-03-11'

test.each([
  ['a date without documents is unproved', '1975-03-12', [], false, { years: 50, state: 'UNPROVED' }],
  ['the age increases on the birthday', '1975-03-11', [], false, { years: 51 }],
  ['a month matches a date within it', '1975-03-12', [league, { ...later, says: '1975-03' }], false, { state: 'PROVED' }],
  [
    'a conflict proposes the earliest document, in any input order',
    '1977-03-12',
    [later, league],
    false,
    { state: 'CONFLICT', proposed: '1975-03-12' },
  ],
  ['one document that differs from the record is a conflict', '1977-03-12', [league], false, { state: 'CONFLICT', proposed: '1975-03-12' }],
  [
    'the recorded date is proposed if the earliest document gives its month',
    '1975-03-12',
    [{ ...league, says: '1975-03' }, later],
    false,
    { proposed: '1975-03-12' },
  ],
  [
    'conflicting documents of the same day give no proposal',
    '1975-03-12',
    [league, { ...later, formedOn: league.formedOn }],
    false,
    { state: 'CONFLICT', proposed: null },
  ],
  ['a document without a recorded date is a conflict', null, [league], false, { years: null, state: 'CONFLICT', proposed: '1975-03-12' }],
  ['a ruling resolves the conflict', '1975-03-12', [league, later], true, { state: 'DECIDED', proposed: null }],
])('%s', (_, recorded, statements, isDecided, expected) => {
  expect(verifyAge(recorded, statements, isDecided, today)).toMatchObject(expected)
})
