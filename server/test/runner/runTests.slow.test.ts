/** Runs small projects through the real runner, and reads its last lines. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

const importOf = (name: string, path: string) => `import { ${name} } from '${new URL(path, import.meta.url).href}';`

function run(files: Record<string, string>, deadline?: number, progressLabel?: string) {
  const cwd = mkdtempSync(join(tmpdir(), 'yigongli-runner-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  mkdirSync(join(cwd, 'web/e2e'), { recursive: true })
  writeFileSync(
    join(cwd, 'vitest.config.mjs'),
    `export default { test: { name: 'p', globals: true, retry: 1, maxWorkers: 2, isolate: false, testTimeout: 0 } }`,
  )
  for (const [name, source] of Object.entries(files)) writeFileSync(join(cwd, `${name}.test.mjs`), source)
  writeFileSync(
    join(cwd, 'run.mjs'),
    `${importOf('runTests', './runTests.ts')} ${importOf('Tally', './tally.ts')}
    const tally = new Tally()
    await runTests({ projects: ['p'], deadline: ${deadline}, progressLabel: ${JSON.stringify(progressLabel)} }, tally)
    console.log('SUMMARY', tally.format())`,
  )
  const { stdout, stderr } = spawnSync(process.execPath, ['run.mjs'], { cwd, env: {}, encoding: 'utf8', timeout: 100_000 })
  return { summary: stdout.split('SUMMARY')[1] ?? stderr, stdout, stderr }
}

test('the last lines name retried, skipped and failed tests, and files that do not load', () => {
  const { summary } = run({
    a: `let tries = 0; test('flaky', () => expect(++tries).toBe(2)); test.skip('left out'); test('wrong', () => expect(1).toBe(2))`,
    b: `throw new Error('does not load' + '\\nmore'.repeat(8))`,
  })
  expect(summary).toMatch(/only on retry:\n.*flaky.*\n\n.*Skipped:\n.*left out\n/)
  expect(summary).toMatch(/does not load(\n +more){5}\n.* 3 more lines above\n/)
  expect(summary).toMatch(/\n1 passed, 2 failed, 1 skipped\n$/)
})

test('a quiet run prints its progress, and the output of only the tests that fail', () => {
  const printing = (word: string, value: number) => `test('t', () => { console.log('${word}'); expect(1).toBe(${value}) })`
  const { stdout, summary } = run({ good: printing('hidden', 1), bad: printing('shown', 2) }, undefined, 'my tests')
  expect(stdout).toMatch(/setting up.*shown.*✗ \[p\] bad.test.mjs.*my tests 2\/2 个文件 files, 1 未通过/s)
  expect(stdout).not.toMatch(/hidden|good\.test/)
  expect(summary).toMatch(/\n1 passed, 1 failed\n$/)
})

test('a test that waits or loops for ever fails, and the next file runs', () => {
  const hanging = (body: string) =>
    `${importOf('startWatchdog', '../harness/watchdog.ts')} startWatchdog(() => 'this test', 500); test('hangs', () => ${body})`
  const { summary, stderr } = run({ a: hanging('new Promise(() => {})'), b: hanging('{ for (;;); }'), c: `test('passes', () => {})` })
  expect(stderr).toContain('Hung for 0.5 s: this test')
  expect(summary.match(/[ab].test.mjs\n +its worker hung/g)).toHaveLength(2)
  expect(summary).toMatch(/\n1 passed, [2-4] failed\n$/)
})

test.each([0, 8000])('at a deadline in %i ms, unfinished stories are skipped and other tests fail', (milliseconds) => {
  const endless = `test('waits', () => new Promise(() => {}))`
  const { summary } = run(
    { 'web/e2e/a': endless, 'web/e2e/b': endless, api: endless },
    performance.timeOrigin + performance.now() + milliseconds,
  )
  expect(summary).toContain('web/e2e/b.test.mjs: not reached before the deadline')
  expect(summary).toMatch(/\n0 passed, 1 failed, 2 skipped\n$/)
})
