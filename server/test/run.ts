/**
 * `npm test [-- MODE] [FILTER…]`. The last line is `N passed, N failed`; a static check counts as one test.
 *
 * (no mode)      static checks, unit and API tests with small seeded simulations, and one browser smoke test
 * --all          everything, with simulations at full size; LONG_TESTS=skip leaves out the long browser tests, as CI does
 * --long         only the long browser tests
 * --static       static checks only
 * --pages        the browser tests other than the main user stories
 * --integration  the server's tests except a few long ones, for a second PostgreSQL (TEST_DATABASE_URL)
 * --smoke        migrations, upgrades and a sample of the server's tests; CI runs these on PostgreSQL 15
 * FILTER         only the test files whose path contains it, without the static checks
 */
import { spawn } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { z } from 'zod'

const projectRoot = fileURLToPath(new URL('../..', import.meta.url))

interface Tally {
  passed: number
  /** A summary of each failure. */
  failed: string[]
  skipped: number
}

/** The static checks that are separate programs. */
const staticChecks: [name: string, program: string, ...flags: string[]][] = [
  ['类型 types', 'node_modules/typescript/bin/tsc', '--noEmit', '-p', '.'],
  ['规范 lint', 'node_modules/oxlint/bin/oxlint', '--type-aware', '--deny-warnings'],
  ['格式 format', 'node_modules/oxfmt/bin/oxfmt', '--check', '.'],
  ['未用代码 unused code', 'node_modules/knip/bin/knip.js', '--no-progress'],
  ['旧浏览器 old browsers', 'server/test/static/browsers.ts'],
]

/** The part of vitest's JSON report that is counted. */
const Report = z.object({
  testResults: z.array(
    z.object({
      name: z.string(),
      status: z.string(),
      startTime: z.number(),
      endTime: z.number(),
      message: z.string().optional(),
      assertionResults: z.array(
        z.object({
          fullName: z.string(),
          status: z.enum(['passed', 'failed', 'skipped', 'pending', 'todo', 'disabled']),
          failureMessages: z.array(z.string()),
        }),
      ),
    }),
  ),
})

type FileResults = z.output<typeof Report>['testResults']

/** The projects of vitest.config.ts that each mode runs, and whether the static checks run too. */
const modes: Record<string, { projects: string[]; hasStaticChecks: boolean }> = {
  '': { projects: ['gates', 'pure', 'server', 'browser-smoke'], hasStaticChecks: true },
  '--all': { projects: ['gates', 'pure', 'server', 'browser', 'video'], hasStaticChecks: true },
  '--long': { projects: ['long'], hasStaticChecks: false },
  '--static': { projects: ['gates'], hasStaticChecks: true },
  '--pages': { projects: ['pages'], hasStaticChecks: false },
  '--integration': { projects: ['second'], hasStaticChecks: false },
  '--smoke': { projects: ['smoke'], hasStaticChecks: false },
}

const args = process.argv.slice(2)
const filters = args.filter((arg) => !arg.startsWith('-'))
const modeName = args.filter((arg) => arg.startsWith('-')).join(' ')
const mode = modes[modeName]
if (mode === undefined) throw new Error(`${modeName}: 只能是 / must be one of${Object.keys(modes).join(' ')}`)
if (modeName === '') {
  process.env['SIMULATIONS'] ??= 'small'
  process.env['SEED'] ??= '20260301'
}
const tally: Tally = { passed: 0, failed: [], skipped: 0 }
// In parallel: the static checks use the core that is idle while the tests set up their databases.
const results = await Promise.all([
  ...(mode.hasStaticChecks && filters.length === 0 ? staticChecks.map((check) => runStaticCheck(...check)) : []),
  runTests([...filters, ...mode.projects.flatMap((name) => ['--project', name])]),
])
for (const each of results) add(tally, each)
const skipped = tally.skipped === 0 ? '' : `, ${tally.skipped} skipped`
if (process.env['LONG_TESTS'] === 'skip' && modeName === '--all')
  console.log('\n未运行 Not run: the long browser tests; run npm test -- --long')
// Repeat the failures, for readers who see only the end of the log.
if (tally.failed.length > 0) console.log(['\n未通过 Failed:', ...tally.failed].join('\n✗ '))
console.log(`\n${tally.passed} passed, ${tally.failed.length} failed${skipped}`)
process.exitCode = tally.failed.length === 0 && tally.passed > 0 ? 0 : 1

async function runStaticCheck(name: string, program: string, ...flags: string[]): Promise<Tally> {
  const began = performance.now()
  const { code, output } = await runProgram(program, flags, 'kept')
  const seconds = ((performance.now() - began) / 1000).toFixed(1)
  console.log(`${code === 0 ? '✓' : '✗'} ${name} (${seconds} s)`)
  if (code === 0) return { passed: 1, failed: [], skipped: 0 }
  console.log(output)
  return { passed: 0, failed: [summarise(name, output)], skipped: 0 }
}

async function runTests(flags: string[]): Promise<Tally> {
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-report-'))
  const file = join(folder, 'report.json')
  try {
    const { code } = await runProgram(
      'node_modules/vitest/vitest.mjs',
      ['run', ...flags, '--reporter=default', '--reporter=json', `--outputFile.json=${file}`],
      'shown',
    )
    const { testResults } = Report.parse(JSON.parse(await readFile(file, 'utf8').catch(() => '{"testResults":[]}')))
    if (testResults.length === 0) return { passed: 0, failed: ['no test ran; for browser tests, put --all before the filter'], skipped: 0 }
    printSlowest(testResults)
    const counted = countTests(testResults)
    // An error outside any test (a setup that fails, a promise nobody awaited) fails the run though every test passed.
    return code !== 0 && counted.failed.length === 0 ? { ...counted, failed: ['an error outside any test, printed above'] } : counted
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

function printSlowest(files: FileResults): void {
  const timed = files.map(({ name, startTime, endTime }) => ({ name, seconds: (endTime - startTime) / 1000 }))
  console.log('\n最慢的文件 Slowest files:')
  for (const { name, seconds } of timed.toSorted((a, b) => b.seconds - a.seconds).slice(0, 10))
    console.log(`${seconds.toFixed(1).padStart(7)} s  ${relative(projectRoot, name)}`)
}

/** A file that could not be loaded has no tests and counts as one failure. */
function countTests(files: FileResults): Tally {
  const counted: Tally = { passed: 0, failed: [], skipped: 0 }
  for (const { name, status: fileStatus, message = '', assertionResults } of files) {
    const path = relative(projectRoot, name)
    const failed = assertionResults.filter(({ status }) => status === 'failed')
    counted.failed.push(...failed.map(({ fullName, failureMessages }) => summarise(`${path} ${fullName}`, failureMessages.join('\n'))))
    if (fileStatus === 'failed' && failed.length === 0) counted.failed.push(summarise(path, message))
    const passed = assertionResults.filter(({ status }) => status === 'passed').length
    counted.passed += passed
    counted.skipped += assertionResults.length - passed - failed.length
  }
  return counted
}

/** A failure's name and the first six lines of its message. */
function summarise(what: string, why: string): string {
  return [what, ...why.trim().split('\n').slice(0, 6)].join('\n    ')
}

/** Runs a program with this Node; its output is shown at once, or kept for when it fails. */
function runProgram(program: string, flags: string[], output: 'shown' | 'kept'): Promise<{ code: number; output: string }> {
  const shown = output === 'shown' ? 'inherit' : 'pipe'
  return new Promise((done, fail) => {
    const child = spawn(process.execPath, [join(projectRoot, program), ...flags], { cwd: projectRoot, stdio: ['inherit', shown, shown] })
    const kept: Buffer[] = []
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk: Buffer) => kept.push(chunk))
    child.on('error', fail)
    child.on('close', (code) => done({ code: code ?? 1, output: Buffer.concat(kept).toString('utf8') }))
  })
}

function add(sum: Tally, part: Tally): void {
  sum.passed += part.passed
  sum.failed.push(...part.failed)
  sum.skipped += part.skipped
}
