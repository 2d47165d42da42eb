/**
 * `npm run test:days`: seeds the demo and runs the end-to-end tests with the clock set to dates that often break calendar logic.
 *   --only <words>   only dates whose name contains these words
 *   --project <name> a project of vitest.config.ts, such as `server` or `pure`; may be repeated. Default: the browser tests
 *   Other arguments go to vitest, for example the name of a test file.
 */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { springFestival } from '#rules'

const { values, positionals } = parseArgs({
  options: { only: { type: 'string', default: '' }, project: { type: 'string', multiple: true, default: ['pages'] } },
  allowPositionals: true,
})
const browser = ['browser', 'province', 'video']
/** Project names of earlier releases. */
const projectAliases: Record<string, string[]> = { stories: browser, pages: browser, long: browser, second: ['server', 'slow'] }
const projectRoot = fileURLToPath(new URL('..', import.meta.url))
const year = new Date().getFullYear()

/**
 * Returns the next occurrence of a date and time in Asia/Shanghai.
 * @param of gives the date in a year, or undefined if that year has none
 */
function nextOccurrence(of: (year: number) => string | undefined, time: string): Date {
  for (let n = year; ; n += 1) {
    const moment = new Date(`${of(n)}T${time}:00+08:00`)
    if (moment.getTime() > Date.now()) return moment
  }
}
const everyYear = (day: string) => (n: number) => `${n}-${day}`
const firstSundayOfMarch = (n: number): string => `${n}-03-0${7 - new Date(Date.UTC(n, 2, 7)).getUTCDay()}`
const isLeap = (n: number) => new Date(Date.UTC(n, 1, 29)).getUTCDate() === 29

const days: [name: string, moment: Date][] = [
  ['today', new Date()],
  ["New Year's Eve, last minutes of year, quarter and month", nextOccurrence(everyYear('12-31'), '23:48')],
  ['1 January, first minutes of the year', nextOccurrence(everyYear('01-01'), '00:02')],
  ['early in a quarter, when nothing is due and the year has no records', nextOccurrence(everyYear('01-05'), '10:00')],
  ['a Sunday night', nextOccurrence(firstSundayOfMarch, '22:30')],
  ['Spring Festival', nextOccurrence(springFestival, '10:00')],
  ['29 February', nextOccurrence((n) => (isLeap(n) ? `${n}-02-29` : undefined), '10:00')],
  ['last minutes of a month', nextOccurrence(everyYear('05-31'), '23:48')],
  ['first minutes of a month', nextOccurrence(everyYear('06-01'), '00:02')],
  ['last minutes of a quarter', nextOccurrence(everyYear('06-30'), '23:48')],
  ['first minutes of a quarter', nextOccurrence(everyYear('07-01'), '00:02')],
]

const failedDays: string[] = []
for (const [name, moment] of days.filter(([title]) => title.includes(values.only))) {
  const day = moment.toLocaleString('sv', { timeZone: 'Asia/Shanghai' })
  console.log(`\n== ${name}: ${day} ==`)
  const { status } = spawnSync(
    process.execPath,
    [
      'node_modules/vitest/vitest.mjs',
      'run',
      ...values.project.flatMap((project) => projectAliases[project] ?? project).flatMap((project) => ['--project', project]),
      '--reporter=dot',
      ...positionals,
    ],
    { cwd: projectRoot, stdio: 'inherit', env: { ...process.env, CLOCK: moment.toISOString() } },
  )
  if (status !== 0) failedDays.push(`${name}: ${day}`)
}
console.log(failedDays.length === 0 ? '\nTests passed on all dates' : `\nFailed:\n${failedDays.join('\n')}`)
process.exitCode = failedDays.length === 0 ? 0 : 1
