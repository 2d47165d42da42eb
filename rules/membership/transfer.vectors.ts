/**
 * Test vectors for letters of introduction, derived from TRF-VALIDITY, 民法典 201 and 203, and the State Council's 2026 holidays. All
 * letters are from 金平县 (532530). 532501 is in the same prefecture, 530602 in another, and null means another province.
 */
import { letterValidity, transferReceiptDeadline, yearsOld } from './transfer.ts'

export interface LetterVector {
  issuedOn: string
  to: string | null
  wanted?: number
  bornOn: string
  gives: { days: number; until: string; age: number }
}

export const letterCounty = '532530'

/** Sorted by issue date. */
export const letterVectors: readonly LetterVector[] = [
  // 6 Jan + 10 = Friday 16 Jan. The birthday is tomorrow.
  { issuedOn: '2026-01-06', to: '532530', bornOn: '1980-01-07', gives: { days: 10, until: '2026-01-16', age: 45 } },
  // 7 Jan + 10 = Saturday 17 Jan, so Monday. The birthday is today.
  { issuedOn: '2026-01-07', to: '532501', bornOn: '1980-01-07', gives: { days: 10, until: '2026-01-19', age: 46 } },
  // 15 Jan + 30 = 14 Feb, a working Saturday.
  { issuedOn: '2026-01-15', to: '530602', bornOn: '1975-12-31', gives: { days: 30, until: '2026-02-14', age: 50 } },
  // 16 Jan + 30 = 15 Feb, the first of nine days of the Spring Festival, so 24 Feb.
  { issuedOn: '2026-01-16', to: '530602', bornOn: '1975-01-01', gives: { days: 30, until: '2026-02-24', age: 51 } },
  // 31 Jan + 28 = 28 Feb, + 2 = Monday 2 March: days, not a month.
  { issuedOn: '2026-01-31', to: '530602', bornOn: '1961-01-31', gives: { days: 30, until: '2026-03-02', age: 65 } },
  // 28 Feb + 10 = Tuesday 10 March. Born on a leap day: not yet 42.
  { issuedOn: '2026-02-28', to: '532501', bornOn: '1984-02-29', gives: { days: 10, until: '2026-03-10', age: 41 } },
  // 1 March + 30 = 31 March, + 30 = 30 April, + 30 = Saturday 30 May, so Monday 1 June. Now 42.
  { issuedOn: '2026-03-01', to: null, bornOn: '1984-02-29', gives: { days: 90, until: '2026-06-01', age: 42 } },
  // 5 March + 30 = 4 April, 清明 until the 6th.
  { issuedOn: '2026-03-05', to: '530602', bornOn: '1970-06-15', gives: { days: 30, until: '2026-04-07', age: 55 } },
  // 10 March + 21 + 30 + 31 = 31 May, + 8 = Monday 8 June.
  { issuedOn: '2026-03-10', to: null, bornOn: '1970-03-09', gives: { days: 90, until: '2026-06-08', age: 56 } },
  // 21 April + 10 = 1 May, holidays until the 5th.
  { issuedOn: '2026-04-21', to: '532530', bornOn: '1986-04-22', gives: { days: 10, until: '2026-05-06', age: 39 } },
  // 11 May + 20 = 31 May, + 25 = Thursday 25 June.
  { issuedOn: '2026-05-11', to: '532530', wanted: 45, bornOn: '1950-05-11', gives: { days: 45, until: '2026-06-25', age: 76 } },
  // 120 days are capped at 90: 2 June + 28 + 31 + 31 = Monday 31 August.
  { issuedOn: '2026-06-02', to: '530602', wanted: 120, bornOn: '1980-07-01', gives: { days: 90, until: '2026-08-31', age: 45 } },
  // 1 Sept + 30 = 1 Oct, holidays until the 7th.
  { issuedOn: '2026-09-01', to: '530602', bornOn: '1980-07-01', gives: { days: 30, until: '2026-10-08', age: 46 } },
  // 10 Sept + 10 = 20 Sept, a working Sunday.
  { issuedOn: '2026-09-10', to: '532501', bornOn: '1980-09-30', gives: { days: 10, until: '2026-09-20', age: 45 } },
]

export function runLetterVector({ issuedOn, to, wanted, bornOn }: LetterVector): LetterVector['gives'] {
  const { days, day } = letterValidity({ issuedOn, from: letterCounty, to, wanted })
  return { days, until: day, age: yearsOld(bornOn, issuedOn) }
}

export const receiptVectors: readonly { arrivedOn: string; gives: string }[] = [
  // There is no 31 February; the 28th is a working Saturday.
  { arrivedOn: '2026-01-31', gives: '2026-02-28' },
  { arrivedOn: '2026-03-10', gives: '2026-04-10' },
  // 1 May, holidays until the 5th.
  { arrivedOn: '2026-04-01', gives: '2026-05-06' },
]

export const runReceiptVector = ({ arrivedOn }: { arrivedOn: string }): string => transferReceiptDeadline(arrivedOn, letterCounty).day
