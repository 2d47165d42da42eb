/** Keeps the short run complete, and tests off the real clock (CONTRIBUTING.md). */
import { globSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { listMainPathFiles } from '../runner/mainPaths.ts'
import { workingDay } from '../harness/testClock.ts'

const root = join(import.meta.dirname, '../../..')

test('every module has a test of its main path', () => {
  const modules = globSync('server/modules/*/*/index.ts', { cwd: root }).map((path) => basename(dirname(path)))
  const covered = listMainPathFiles().flatMap((file) => file.modules)
  expect([...new Set(covered)].sort(), 'end the name of one API test in each module with @main.').toEqual(modules.sort())
})

test('on the day of the tests, every rule has its newest version', () => {
  const lastDays = readFileSync(join(root, 'rules/rules.json'), 'utf8').match(/(?<="until": ")\d{4}-\d\d-\d\d/g)
  expect(
    lastDays?.filter((day) => day >= workingDay.slice(0, 10)),
    'move the dates in server/test/harness/testClock.ts',
  ).toEqual([])
})

const lines = globSync(['{server,web}/**/*.test.{ts,tsx}', '{server/test/{drivers,fixtures},web/e2e}/**/*.ts'], { cwd: root })
  .filter((path) => basename(path) !== basename(import.meta.filename))
  .flatMap((path) =>
    readFileSync(join(root, path), 'utf8')
      .split('\n')
      .map((text, n) => ({ place: `${path}:${n + 1}`, text })),
  )

test.each([
  ['resetClock()', /setClock\((undefined|process\.env)/],
  ['platform.today()', /\bcurrent_date\b/],
  ['platform.now(), or pg_catalog.now() for the real time', /(sql`|\b(select|update|values|where|and)\b).*[ (]now\(\)/],
])('tests use %s', (_remedy, realClock) => {
  expect(lines.filter(({ text }) => realClock.test(text)).map(({ place }) => place)).toEqual([])
})
