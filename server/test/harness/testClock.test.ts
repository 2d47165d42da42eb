import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { promisify } from 'node:util'
import { afterEach, expect, inject, onTestFinished, test } from 'vitest'
import { clockAhead, setClock } from '#platform'
import { createTestDatabase, resetClock } from '#test-app'
import { withConnection } from '../../postgres.ts'

afterEach(resetClock)

const printTime = ['-e', 'process.stdout.write(String(Date.now()))']
const minutesSince = (start: number, time: unknown) => Math.trunc((Number(time) - start) / 60_000)

test('Node, a direct SQL connection and a child process are at the start time of the project @main', async () => {
  const database = await createTestDatabase()
  onTestFinished(() => database.close())
  const { rows } = await withConnection(database.url, (client) => client.query('select platform.now()'))
  const times = [Date.now(), rows[0].now, execFileSync(process.execPath, printTime)]
  setClock(inject('clockStart'))
  for (const time of times) expect(Math.abs(minutesSince(Date.now(), time))).toBeLessThan(5)
})

test('a child with its own environment and its own children follow a clock that the test has moved', async () => {
  const leapDay = new Date('2024-02-29T12:00:00+08:00')
  setClock(leapDay)
  const options = { env: { NODE_ENV: 'production', NODE_OPTIONS: '--title=kept' }, encoding: 'utf8' } as const
  const startAnother = `child_process.spawnSync(process.execPath, ${JSON.stringify(printTime)}, { stdio: 'inherit' })`
  const times = [
    (await promisify(execFile)(process.execPath, printTime, options)).stdout,
    spawnSync(process.execPath, ['-e', startAnother], options).stdout,
  ]
  expect(times.map((time) => minutesSince(leapDay.getTime(), time))).toEqual([0, 0])
  expect(execFileSync(process.execPath, ['-p', 'process.title'], options)).toBe('kept\n')
})

test('a reset undoes a move, and does not go back to the start of the file', () => {
  const before = clockAhead()
  setClock('2030-01-01T00:00:00Z')
  resetClock()
  expect(clockAhead()).toBe(before)
})
