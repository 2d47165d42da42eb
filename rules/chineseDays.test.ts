import { execFileSync } from 'node:child_process'
import { SolarTerm } from 'tyme4ts'
import { expect, test } from 'vitest'
import { calendarEdition, calendarOf } from './calendar.ts'
import { qingmingOf } from './chineseDays.ts'

// Each zone needs a process, because the library builds its table when it is loaded.
test.each(['Asia/Shanghai', 'UTC', 'America/Los_Angeles', 'Atlantic/Azores', 'Pacific/Auckland'])(
  'the calendar is the same in %s',
  (TZ) => {
    const range = ['2024-01-01', '2029-12-31', { county: '532301', market: { by: 'LUNAR_TEN', ends: [3, 8] } }] as const
    const script = `const { calendarEdition, calendarOf } = await import('#rules')
    console.log(JSON.stringify([calendarOf(...${JSON.stringify(range)}), calendarEdition()]))`
    const output = execFileSync(process.execPath, ['-e', script], { env: { TZ }, encoding: 'utf8', maxBuffer: 2 ** 24 })
    expect(JSON.parse(output)).toEqual([calendarOf(...range), calendarEdition()])
  },
)

test('清明 matches a reference library from 1950 to 2099', () => {
  const years = Array.from({ length: 150 }, (_, n) => 1950 + n)
  expect(years.map(qingmingOf)).toEqual(
    years.map((year) => `${year}-04-0${SolarTerm.fromName(year, '清明').getJulianDay().getSolarDay().getDay()}`),
  )
})
