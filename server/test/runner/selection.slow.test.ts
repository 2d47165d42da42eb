/** Which files each mode runs, and in which order. */
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { createTestSelector } from './affected.ts'
import { matchFilter } from './filters.ts'
import { sortTestFiles } from './sequencer.ts'

const root = join(import.meta.dirname, '../../..')
const select = createTestSelector(root)
/** Also those with a name or place that no project takes. */
const allTests = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root, encoding: 'utf8' })
  .split('\0')
  .filter((path) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(path) && existsSync(join(root, path)))
  .sort()

test('--all runs every test file once, except the one that needs the npm registry', () => {
  const listed = execFileSync(process.execPath, ['server/test/run.ts', '--all', '--list'], {
    cwd: root,
    env: {},
    encoding: 'utf8',
  })
  expect(listed.trim().split('\n')).toEqual(allTests.filter((path) => path !== 'deploy/package.test.ts'))
})

test('plain npm test runs the main paths and one story, and a filter reaches the other files', () => {
  const list = (...filters: string[]) =>
    execFileSync(process.execPath, ['server/test/run.ts', '--list', ...filters], { cwd: root, env: {}, encoding: 'utf8' }).split('\n')
  const [main, other] = ['dues', 'summary'].map((name) => `server/modules/membership/dues/${name}.test.ts`)
  expect(list().filter((path) => /modules\/membership\/dues|e2e/.test(path))).toEqual([main, 'web/e2e/story.smoke.test.ts'])
  expect(list('membership/dues')).toEqual(expect.arrayContaining([main, other]))
})

test.each([
  ['web/console/directory/holidays/ScheduleForm.tsx', ['e2e/holidays', 'e2e/navigation'], ['holidays/holidays', 'e2e/media']],
  ['web/console/command/incidents/InstructionsPage.tsx', ['e2e/command'], ['e2e/holidays']],
  ['web/shared/education/training/i18n/classes.zh.json', ['e2e/training'], ['e2e/holidays']],
  ['web/mobile/party-life/floating/manifest.ts', ['e2e/floating-member', 'Mobile.test.tsx'], ['dues/dues']],
  ['web/shared/client.ts', ['e2e/media', 'e2e/holidays'], ['dues/dues']],
  ['server/modules/membership/dues/orders.ts', ['dues/dues', 'payments/', 'e2e/members-life', 'security/access'], ['news/', 'e2e/sms']],
  ['server/modules/education/training/migrations/999_new.sql', ['training/exams', 'upgrade/', 'e2e/training'], ['dues/dues']],
  ['server/modules/administration/imports/readFile.worker.ts', ['imports/imports', 'e2e/imports'], ['rules/']],
  ['server/platform/db/transact.ts', ['dues/dues', 'e2e/media'], ['rules/']],
  ['server/test/drivers/training.ts', ['training/exams'], ['dues/dues']],
  ['package-lock.json', ['rules/', 'dues/dues', 'e2e/media'], []],
  ['docs/new-system.md', ['cases/newSystem'], ['dues/dues']],
  ['docs/pass/dcql.json', ['pass/interop'], ['dues/dues']],
  ['docs/data-dictionary.md', ['schema/dictionary'], ['dues/dues']],
  ['deploy/monitoring/alerts.yml', ['cluster/render'], ['dues/dues']],
  ['contract/portal/intranetAuditActions.ts', ['security/intranetAccess'], ['rules/']],
  ['server/test/runner/tally.ts', ['runner/runTests'], ['dues/dues']],
  ['README.md', [], ['.test.']],
])('a change to %s selects %j and not %j', (changed, wanted, unwanted) => {
  const selected = select([changed])
  expect([...wanted, ...unwanted].filter((part) => selected.some((path) => path.includes(part)))).toEqual(wanted)
})

test('a second change keeps the tests of the first', () => {
  const [first, second] = ['web/intranet/roster/RosterPage.tsx', 'web/console/directory/holidays/ScheduleForm.tsx']
  expect(select([first, second])).toEqual(expect.arrayContaining([...select([first]), 'web/e2e/two-zones.test.ts']))
})

test('filters can select a static test and a unit test together, and the last lines name one that matches nothing', () => {
  const filters = ['static/lockFile', 'contract/characters', 'holidyas']
  const { stdout } = spawnSync(process.execPath, ['server/test/run.ts', ...filters], {
    cwd: root,
    env: { NO_COLOR: '1' },
    encoding: 'utf8',
  })
  expect(stdout).toMatch(/Test Files +2 passed.*holidyas.* passed, 0 failed, 1 skipped/s)
})

test('a deleted file selects the tests that still import it', () => {
  const folder = mkdtempSync(join(tmpdir(), 'yigongli-selection-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const name of 'rules procedures pass docx witness contract server web bench deploy bin'.split(' ')) mkdirSync(join(folder, name))
  writeFileSync(join(folder, 'pass/user.test.ts'), `import '../rules/gone.ts'`)
  writeFileSync(join(folder, 'pass/other.test.ts'), '')
  expect(createTestSelector(folder)(['rules/moved.ts'])).toEqual(['pass/user.test.ts'])
})

test('a filter selects a story if it names it or matches nothing else', () => {
  const [api, story, other] = ['server/holidays.test.ts', 'web/e2e/holidays.test.ts', 'web/e2e/post-batches.test.ts']
  const match = (filter: string) => matchFilter([api, story, other], filter, true)
  expect(['Holidays', 'e2e/holidays', 'post-batches', `./${api}`, 'holidyas'].map(match)).toEqual([[api], [story], [other], [api], []])
})

test('a commit after --changed without an equals sign is refused', () => {
  const { status, stdout } = spawnSync(process.execPath, ['server/test/run.ts', '--changed', 'HEAD~1', '--list'], { cwd: root, env: {} })
  expect([status, String(stdout)]).toEqual([2, expect.stringContaining('--changed=HEAD~1')])
})

test.each(['86400', '2027-02-30T10:00:00+08:00', '2027-01-03T10:00:00+8'])('CLOCK=%s is refused with an example', (CLOCK) => {
  const { status, stdout } = spawnSync(process.execPath, ['server/test/run.ts', '--list'], { cwd: root, env: { CLOCK } })
  expect([status, String(stdout)]).toEqual([2, expect.stringContaining('must be a moment such as')])
})

test('API tests come first, then affected stories, and the seed orders the others', () => {
  const stories = Array.from({ length: 9 }, (_, n) => ({ moduleId: `/web/e2e/${n}.test.ts`, project: { name: 'browser' } }))
  const affected = join(root, 'web/e2e/holidays.test.ts')
  const files = [
    ...stories,
    { moduleId: affected, project: { name: 'browser' } },
    { moduleId: import.meta.filename, project: { name: 'server' } },
  ]
  const order = (seed: string) => sortTestFiles(files, { seed, affected: [affected] }).map(({ moduleId }) => moduleId)
  expect(order('a').slice(0, 2)).toEqual([import.meta.filename, affected])
  expect(order('a')).toEqual(order('a'))
  expect(order('a')).not.toEqual(order('b'))
})
