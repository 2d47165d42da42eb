/** Which files each mode runs, and in which order. */
import { execFileSync } from 'node:child_process'
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createTestSelector } from './affected.ts'
import { sortTestFiles } from './sequencer.ts'

const root = join(import.meta.dirname, '../../..')
const select = createTestSelector(root)
const allTests = globSync('{bench,contract,deploy,pass,procedures,rules,server,web,witness}/**/*.test.{ts,tsx}', { cwd: root }).sort()

test('--all runs every test file once, except the one that needs the npm registry', () => {
  const listed = execFileSync(process.execPath, ['server/test/run.ts', '--all', '--list', '.test.'], {
    cwd: root,
    env: {},
    encoding: 'utf8',
  })
  expect(listed.trim().split('\n')).toEqual(allTests.filter((path) => path !== 'deploy/package.test.ts'))
})

test.each([
  ['web/console/directory/holidays/ScheduleForm.tsx', ['e2e/holidays', 'e2e/navigation'], ['holidays/holidays', 'e2e/media']],
  ['web/console/command/incidents/InstructionsPage.tsx', ['e2e/command'], ['e2e/holidays']],
  ['web/shared/education/training/i18n/classes.zh.json', ['e2e/training'], ['e2e/holidays']],
  ['web/mobile/party-life/floating/manifest.ts', ['e2e/floating-member', 'Mobile.test.tsx'], ['dues/dues']],
  ['web/shared/client.ts', ['e2e/media', 'e2e/holidays'], ['dues/dues']],
  [
    'server/modules/membership/dues/orders.ts',
    ['dues/dues', 'payments/', 'e2e/members-life', 'security/access'],
    ['news/', 'e2e/holidays'],
  ],
  ['server/modules/education/training/migrations/999_new.sql', ['training/exams', 'upgrade/', 'e2e/training'], ['dues/dues']],
  ['server/modules/administration/imports/readFile.worker.ts', ['imports/imports', 'e2e/imports'], ['rules/']],
  ['server/platform/db/transact.ts', ['dues/dues', 'e2e/media'], ['rules/']],
  ['server/test/drivers/training.ts', ['training/exams'], ['dues/dues']],
  ['package-lock.json', ['rules/', 'dues/dues', 'e2e/media'], []],
  ['README.md', [], ['.test.']],
])('a change to %s selects %j and not %j', (changed, wanted, unwanted) => {
  const selected = select([changed])
  expect([...wanted, ...unwanted].filter((part) => selected.some((path) => path.includes(part)))).toEqual(wanted)
})

test('API tests come first, then affected stories, and the seed orders the others', () => {
  const stories = Array.from({ length: 9 }, (_, n) => ({ moduleId: `/web/e2e/${n}.test.ts`, project: { name: 'browser' } }))
  const files = [...stories, { moduleId: import.meta.filename, project: { name: 'server' } }]
  const order = (seed: string) => sortTestFiles(files, { seed, affected: ['/web/e2e/7.test.ts'] }).map(({ moduleId }) => moduleId)
  expect(order('a').slice(0, 2)).toEqual([import.meta.filename, '/web/e2e/7.test.ts'])
  expect(order('a')).toEqual(order('a'))
  expect(order('a')).not.toEqual(order('b'))
})
