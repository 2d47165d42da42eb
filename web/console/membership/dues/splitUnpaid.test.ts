import { expect, test } from 'vitest'
import { splitUnpaid } from './splitUnpaid.ts'

const months = Object.entries({ '2026-11': 6850, '2026-12': 7050, '2027-01': 154_100 }).map(([month, unpaid]) => ({
  month,
  owing: 1,
  amounts: { due: unpaid, received: 0, unpaid, credit: 0 },
}))

test('unpaid dues are overdue only after their month has ended', () => {
  expect(splitUnpaid(months, '2027-01')).toEqual({ overdue: 13_900, pending: 154_100 })
  expect(splitUnpaid(months, '2027-02')).toEqual({ overdue: 168_000, pending: 0 })
})

test('withheld or missing amounts are unknown, not zero', () => {
  expect(splitUnpaid([{ month: '2026-12', owing: 1, amounts: null }], '2027-01')).toBeNull()
  expect(splitUnpaid([], '2027-01')).toBeNull()
})
