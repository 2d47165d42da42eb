/** The static checks that are separate programs. Each counts as one test. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import type { Tally } from './tally.ts'

export type StaticCheck = [name: string, program: string, ...flags: string[]]

const format: StaticCheck = ['格式 format', 'node_modules/oxfmt/bin/oxfmt', '--check', '.']
const lint: StaticCheck = ['规范 lint', 'node_modules/oxlint/bin/oxlint', '--deny-warnings']

/** Those that need no type information. */
export const quickChecks: StaticCheck[] = [format, lint]

export const allChecks: StaticCheck[] = [
  // Each further checker would infer the contract's types again.
  ['类型 types', 'node_modules/typescript/bin/tsc', '--noEmit', '--checkers', '1', '-p', '.'],
  format,
  [...lint, '--type-aware'],
  ['未用代码 unused code', 'node_modules/knip/bin/knip.js', '--no-progress'],
  ['旧浏览器 old browsers', 'server/test/static/browsers.ts'],
]

/** The type checker and the linter are Go programs. They get one core each, and collect garbage rarely. */
const env = { GOMAXPROCS: '1', GOGC: '400', GOMEMLIMIT: '4GiB', ...process.env }

/** Runs the checks two at a time, in the current folder. Prints the output of those that fail. */
export async function runStaticChecks(checks: readonly StaticCheck[], tally: Tally): Promise<void> {
  const queue = checks.values()
  async function work(): Promise<void> {
    for (const [name, ...args] of queue) {
      const startedAt = performance.now()
      const child = spawn(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'pipe'] })
      const [output, errors, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
      console.log(`${code === 0 ? '✓' : '✗'} ${name} (${((performance.now() - startedAt) / 1000).toFixed(1)} s)`)
      if (code === 0) tally.passed += 1
      else {
        console.log(output + errors)
        tally.fail(name, output + errors)
      }
    }
  }
  await Promise.all([work(), work()])
}
