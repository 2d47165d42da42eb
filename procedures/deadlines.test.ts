/**
 * Checks deadlines against tables counted day by day from the State Council's holiday notices for 2025 and 2026, including make-up
 * Saturdays and Sundays. The region is 昭通, which has no local holidays.
 */
import { describe, expect, test } from 'vitest'
import { calculateDueDate, type HistoryEntry } from './index.ts'
import { findProcedure } from './definitions.ts'
import { calculateCaseClocks } from './engine/machine.ts'

const at = '530602'

/** Start date, number of working days, pauses (from, until) and expected due date. */
const workingDayExamples: [since: string, days: number, stops: [string, string][], due: string][] = [
  ['2025-01-22', 5, [], '2025-02-05'],
  ['2025-01-24', 5, [], '2025-02-07'],
  ['2025-01-27', 1, [], '2025-02-05'],
  ['2025-02-04', 5, [], '2025-02-10'],
  ['2025-04-02', 3, [], '2025-04-08'],
  ['2025-04-25', 5, [], '2025-05-06'],
  ['2025-04-30', 1, [], '2025-05-06'],
  ['2025-05-28', 5, [], '2025-06-05'],
  ['2025-05-30', 3, [], '2025-06-05'],
  ['2025-09-26', 5, [], '2025-10-10'],
  ['2025-09-30', 10, [], '2025-10-21'],
  ['2025-09-30', 15, [], '2025-10-28'],
  ['2025-12-30', 5, [], '2026-01-07'],
  ['2025-12-31', 3, [], '2026-01-06'],
  ['2026-01-02', 1, [], '2026-01-04'],
  ['2026-02-10', 5, [], '2026-02-24'],
  ['2026-02-13', 5, [], '2026-02-27'],
  ['2026-02-13', 15, [], '2026-03-12'],
  ['2026-02-14', 3, [], '2026-02-26'],
  ['2026-04-03', 2, [], '2026-04-08'],
  ['2026-04-29', 5, [], '2026-05-09'],
  ['2026-05-08', 1, [], '2026-05-09'],
  ['2026-06-17', 3, [], '2026-06-23'],
  ['2026-09-18', 5, [], '2026-09-24'],
  ['2026-09-24', 10, [], '2026-10-15'],
  ['2026-09-30', 5, [], '2026-10-13'],
  ['2026-09-30', 20, [], '2026-11-03'],
  ['2026-12-11', 10, [], '2026-12-25'],
  ['2025-01-20', 15, [['2025-01-24', '2025-02-10']], '2025-02-25'],
  ['2025-04-01', 5, [['2025-04-02', '2025-04-08']], '2025-04-14'],
  ['2025-04-24', 10, [['2025-04-27', '2025-04-30']], '2025-05-15'],
  ['2025-04-24', 10, [['2025-04-30', '2025-05-06']], '2025-05-13'],
  ['2025-09-25', 15, [['2025-09-28', '2025-10-11']], '2025-10-29'],
  [
    '2025-09-25',
    15,
    [
      ['2025-09-26', '2025-09-29'],
      ['2025-10-09', '2025-10-14'],
    ],
    '2025-10-30',
  ],
  ['2026-02-09', 15, [['2026-02-12', '2026-02-25']], '2026-03-12'],
  ['2026-02-09', 15, [['2026-02-16', '2026-02-20']], '2026-03-06'],
  ['2026-02-09', 30, [['2026-02-14', '2026-02-28']], '2026-04-03'],
  ['2026-04-28', 5, [['2026-04-29', '2026-04-29']], '2026-05-08'],
  ['2026-04-28', 5, [['2026-05-02', '2026-05-04']], '2026-05-08'],
  ['2026-04-28', 10, [['2026-05-08', '2026-05-11']], '2026-05-18'],
  ['2026-06-15', 5, [['2026-06-16', '2026-06-22']], '2026-06-26'],
  [
    '2026-09-16',
    15,
    [
      ['2026-09-18', '2026-09-21'],
      ['2026-09-28', '2026-10-09'],
    ],
    '2026-10-21',
  ],
  ['2026-09-16', 15, [['2026-09-30', '2026-10-08']], '2026-10-14'],
  ['2026-12-01', 5, [['2026-12-02', '2026-12-14']], '2026-12-18'],
]

/**
 * 残疾人两项补贴, with a limit of 15 working days: date received, date accepted (null: automatically), start and end of the home visit,
 * whether the limit was extended by 10 days, and expected due date.
 */
const subsidyExamples: [received: string, accepted: string | null, from: string, until: string, extended: boolean, due: string][] = [
  ['2025-01-20', '2025-01-24', '2025-02-05', '2025-02-10', false, '2025-02-26'],
  ['2025-01-20', null, '2025-02-05', '2025-02-14', false, '2025-02-26'],
  ['2025-04-24', '2025-04-25', '2025-04-28', '2025-05-07', false, '2025-05-26'],
  ['2025-09-24', '2025-09-26', '2025-09-29', '2025-10-10', true, '2025-11-11'],
  ['2025-12-22', '2025-12-24', '2025-12-26', '2026-01-05', false, '2026-01-22'],
  ['2026-02-09', null, '2026-02-26', '2026-03-02', false, '2026-03-11'],
  ['2026-02-09', '2026-02-10', '2026-02-12', '2026-02-26', true, '2026-03-30'],
  ['2026-04-24', '2026-04-28', '2026-04-30', '2026-05-09', false, '2026-05-27'],
  ['2026-06-12', null, '2026-06-24', '2026-06-24', false, '2026-07-06'],
  ['2026-06-12', '2026-06-15', '2026-06-16', '2026-06-30', true, '2026-08-03'],
  ['2026-09-14', '2026-09-17', '2026-09-21', '2026-09-28', false, '2026-10-20'],
  ['2026-09-21', null, '2026-10-08', '2026-10-12', true, '2026-11-05'],
  ['2026-11-02', '2026-11-03', '2026-11-04', '2026-11-05', false, '2026-11-25'],
  ['2026-11-02', '2026-11-02', '2026-11-02', '2026-11-30', false, '2026-12-18'],
  ['2025-07-01', '2025-07-02', '2025-07-03', '2025-07-15', true, '2025-08-18'],
  ['2025-08-01', null, '2025-08-11', '2025-08-20', false, '2025-09-02'],
]

describe('deadlines', () => {
  test('match the table across two years of holidays, with and without pauses', () => {
    const found = workingDayExamples.map(([since, n, stops]) => {
      const due = calculateDueDate(
        since,
        { n, unit: 'workingDays' },
        stops.map(([from, until]) => ({ from, until })),
        at,
      )
      return { since, n, day: due?.day, provisional: due?.provisional }
    })
    expect(found).toEqual(workingDayExamples.map(([since, n, , day]) => ({ since, n, day, provisional: false })))
  })

  // Counted from the notice's dates by a separate script that shares no code with the platform.
  test.each([
    ['2026-12-28', 5, '2027-01-05'],
    ['2027-01-04', 20, '2027-01-31'],
    ['2027-01-29', 1, '2027-01-31'],
    ['2027-01-29', 20, '2027-03-04'],
    ['2027-02-04', 1, '2027-02-14'],
    ['2027-02-04', 5, '2027-02-18'],
    ['2027-04-02', 1, '2027-04-06'],
    ['2027-04-30', 3, '2027-05-08'],
    ['2027-04-20', 20, '2027-05-20'],
    ['2027-06-08', 1, '2027-06-10'],
    ['2027-09-14', 1, '2027-09-16'],
    ['2027-09-24', 1, '2027-09-26'],
    ['2027-09-10', 20, '2027-10-14'],
    ['2027-09-30', 2, '2027-10-09'],
    ['2027-12-03', 20, '2027-12-31'],
  ])('in 2027: %s plus %i working days is %s, and is final', (since, n, day) => {
    expect(calculateDueDate(since, { n, unit: 'workingDays' }, [], at)).toEqual({ day, provisional: false })
  })

  test('match the table for cases with automatic acceptance, pauses and extensions', () => {
    const subsidy = findProcedure('disability-subsidy')
    if (subsidy === undefined) throw new Error('the definition is gone')
    const found = subsidyExamples.map(([received, accepted, from, until, extended]) => {
      const entry = (step: string, on: string, state: string): HistoryEntry => ({ step, on, state, side: '', who: '' })
      const entries = [
        entry('open', received, 'RECEIVED'),
        accepted === null ? entry('silence', from, 'ACCEPTED') : entry('accept', accepted, 'ACCEPTED'),
        entry('plan', from, 'VISIT'),
        entry('visit', until, 'JOINT'),
        ...(extended ? [entry('extend', until, 'JOINT')] : []),
      ]
      return calculateCaseClocks(subsidy, { entries, answers: {}, at })[0]?.due?.day
    })
    expect(found).toEqual(subsidyExamples.map(([, , , , , due]) => due))
    expect(workingDayExamples.length + subsidyExamples.length).toBe(60)
  })

  test('are null during a pause, and provisional when holidays are not yet published', () => {
    const days = (n: number) => ({ n, unit: 'workingDays' as const })
    expect(calculateDueDate('2026-03-02', days(5), [{ from: '2026-03-04', until: null }], at)).toBeNull()
    expect(calculateDueDate('2034-12-28', days(5), [], at)).toMatchObject({ provisional: true })
    // 楚雄 has local holidays on 15 and 16 April, which are announced each year.
    expect(calculateDueDate('2026-04-14', days(1), [], '532301')).toMatchObject({ day: '2026-04-17', provisional: true })
    expect(calculateDueDate('2026-01-31', { n: 1, unit: 'months' }, [], at)).toMatchObject({ day: '2026-02-28', provisional: false })
    expect(calculateDueDate('2026-02-14', { n: 30, unit: 'days' }, [], at)).toMatchObject({ day: '2026-03-16', provisional: false })
    // Limits in minutes also run on holidays.
    expect(calculateDueDate('2026-02-17', { n: 30, unit: 'minutes' }, [], at)?.day).toBe('2026-02-17')
    expect(calculateDueDate('2026-02-17', { n: 4320, unit: 'minutes' }, [], at)?.day).toBe('2026-02-20')
  })
})

test('a 30-minute limit that crosses midnight is due on the next day', () => {
  const half = { n: 30, unit: 'minutes' } as const
  const day = (moment: string) => calculateDueDate(new Date(moment).toISOString(), half, [], '532530')?.day
  expect([day('2026-12-20T23:45:00+08:00'), day('2026-12-20T23:29:00+08:00')]).toEqual(['2026-12-21', '2026-12-20'])
})
