/** Each test loads the server's code for some seconds, until the benchmark refuses its arguments. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'

/** The timeout ends a benchmark that starts by mistake. */
const runBench = (...args: string[]) =>
  spawnSync(process.execPath, [join(import.meta.dirname, 'run.ts'), ...args], { encoding: 'utf8', timeout: 100_000 })

test('a benchmark does not get its own name as an argument', () => {
  expect(runBench('release').stderr).toContain('name the folder of the earlier release')
})

test('options without a name go to the main benchmark', () => {
  expect(runBench('--cases', '1').stderr).toContain('--cases: a whole number')
})
