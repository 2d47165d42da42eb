/**
 * Runs a simulation test with the number of random histories given on the command line (default 10,000). Only tests with "histories" in the
 * title run.
 */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

export function runSimulation(file: string): void {
  const { status } = spawnSync(
    process.execPath,
    ['node_modules/vitest/vitest.mjs', 'run', '--project', 'server', file, '-t', 'histories'],
    {
      cwd: fileURLToPath(new URL('..', import.meta.url)),
      stdio: 'inherit',
      env: { ...process.env, HISTORIES: process.argv[2] ?? '10000' },
    },
  )
  process.exitCode = status ?? 1
}
