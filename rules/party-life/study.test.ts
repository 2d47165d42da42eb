import { expect, test } from 'vitest'
import {
  capDailyStudy,
  capOverlappingStudy,
  formatStudyHours,
  calculateStudyProgress,
  classMinutesInYear,
  creditedStudyMinutes,
} from './study.ts'

const at = '532530'

const lessons = (n: number, minutes: number, training = false) => Array.from({ length: n }, () => ({ minutes, training }))

test('reports the hours missing from 32 as remaining during the year and as a shortfall afterwards', () => {
  const now = calculateStudyProgress(lessons(12, 90), false, '2026', '2026-11-25', at)
  expect(now).toMatchObject({ tenths: 180, requiredTenths: 320, missingTenths: 140, ruleId: 'EDU-HOURS-MEMBER' })
  expect(now.sentence.zh).toContain('尚缺14学时')
  expect(calculateStudyProgress(lessons(12, 90), false, '2026', '2027-01-01', at).sentence.zh).toContain('，缺14学时')
})

test('exactly 32 hours meets the requirement, and one minute less does not', () => {
  expect(calculateStudyProgress(lessons(32, 60), false, '2026', '2026-12-31', at)).toMatchObject({ missingTenths: 0 })
  expect(calculateStudyProgress([...lessons(31, 60), ...lessons(1, 59)], false, '2026', '2026-12-31', at)).toMatchObject({
    tenths: 319,
    missingTenths: 1,
  })
})

test('a branch leader needs 56 hours and one training course', () => {
  const alone = calculateStudyProgress(lessons(56, 60), true, '2026', '2026-12-01', at)
  expect(alone).toMatchObject({ missingTenths: 0, trainingsMissing: 1 })
  expect(alone.sentence.zh).toContain('尚缺1次集中培训')
  expect(calculateStudyProgress(lessons(56, 60, true), true, '2026', '2026-12-01', at).sentence.zh).toContain('已达标')
})

test('a gathering never counts for longer than it lasted', () => {
  expect(creditedStudyMinutes([{ minutes: 60 }, { minutes: 45 }], 90)).toBe(90)
  expect(creditedStudyMinutes([{ minutes: 60 }], null)).toBe(60)
  expect(creditedStudyMinutes([], 90)).toBe(0)
  expect([0, 5, 187, 320].map(formatStudyHours)).toEqual(['0', '0.5', '18.7', '32'])
})

test('a class is split between calendar years and counts at most eight hours a day', () => {
  const week = { firstDay: '2026-12-30', lastDay: '2027-01-02', hours: 32 }
  expect(['2026', '2027', '2028'].map((year) => classMinutesInYear(week, year, at))).toEqual([16 * 60, 16 * 60, 0])
  const day = { firstDay: '2026-03-10', lastDay: '2026-03-10' }
  expect([4, 8, 80].map((hours) => classMinutesInYear({ ...day, hours }, '2026', at) / 60)).toEqual([4, 8, 8])
  expect(classMinutesInYear({ ...day, hours: 8 }, '2025', at)).toBe(0)
})

test("gatherings and classes share a day's eight hours, and a longer class uses its other days of the year", () => {
  const gathering = { heldOn: '2026-12-30', minutes: 120 }
  const cap = (lastDay: string, minutes: number) => capDailyStudy([gathering, { firstDay: '2026-12-30', lastDay, minutes }], '2026', at)
  expect(cap('2026-12-30', 480)).toEqual([120, 360])
  expect(cap('2026-12-31', 480)).toEqual([120, 480])
  expect(cap('2027-01-02', 960)).toEqual([120, 840])
})

test('gatherings that overlap count each minute once', () => {
  const morning = { minutes: 180, start: 540, end: 720 }
  expect(capOverlappingStudy([morning, morning])).toEqual([180, 0])
  expect(capOverlappingStudy([{ minutes: 120, start: 660, end: 780 }, morning])).toEqual([60, 180])
  expect(
    capOverlappingStudy([
      { ...morning, minutes: 60 },
      { minutes: 60, start: 540, end: 600 },
    ]),
  ).toEqual([60, 60])
})
