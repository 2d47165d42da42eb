import { expect, test } from 'vitest'
import { listShowings } from './schedule.ts'

const film = { id: 'a', title: 'Flood safety', durationSeconds: 3600, bytes: 1, sha256: '', endsOn: '2027-01-10' }
const slots = [
  { weekday: 3, time: '19:30', filmId: 'a' },
  { weekday: 7, time: '23:30', filmId: 'a' },
]
const at = (time: string) => Date.parse(`${time}+08:00`)
const startsAt = (now: string) =>
  listShowings({ version: '', name: '', organisationName: '', slots, films: [film] }, at(now)).map(({ start }) => start)

test('a showing stays first while it runs, also past midnight on Sunday, and then moves to the next week', () => {
  expect(startsAt('2027-01-04T00:29:59')).toEqual([at('2027-01-03T23:30'), at('2027-01-06T19:30')])
  expect(startsAt('2027-01-04T00:30:00')).toEqual([at('2027-01-06T19:30'), at('2027-01-10T23:30')])
})

test('a film has no showing after the last day of its licence', () => {
  expect(startsAt('2027-01-10T12:00')).toEqual([at('2027-01-10T23:30')])
  expect(startsAt('2027-01-11T00:00')).toEqual([])
})
