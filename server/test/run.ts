/** `npm test`: runs the static checks, and then the tests if those pass. The last line is `N passed, N failed`. */
import { join } from 'node:path'
import { z } from 'zod'
import { defaultStart, workingDay } from './harness/testClock.ts'
import { createTestSelector } from './runner/affected.ts'
import { matchFilter } from './runner/filters.ts'
import { listChangedFiles, readRecentChanges } from './runner/git.ts'
import { listTestFiles, type RunOptions, runTests } from './runner/runTests.ts'
import type { Priorities } from './runner/sequencer.ts'
import { allChecks, quickChecks, runStaticChecks, type StaticCheck } from './runner/staticChecks.ts'
import { Tally } from './runner/tally.ts'
import { reportTimings } from './runner/timings.ts'
import { Phases } from './runner/phases.ts'

const usage = `npm test [-- MODE] [--list] [FILTER…]

(no mode)           quick static checks, unit tests, the main path of each module, and one browser story
--changed[=COMMIT]  quick static checks, and the tests that changes since COMMIT can affect (default: uncommitted changes)
--all               all static checks and all tests, with simulations at full size
--static            all static checks
--pages             the component and browser tests
--integration       the server's tests, for a second PostgreSQL (TEST_DATABASE_URL)
--smoke             migrations, upgrades and a sample of the server's tests
--list              print the test files, and run nothing
FILTER              only the test files whose path contains it, without the static checks`

const browserProjects = ['browser', 'province', 'video']
/** These repeat the main paths at other times. */
const calendarProjects = ['january', 'midnight']
const allProjects = ['pure', 'server', 'component', 'slow', 'office', ...browserProjects]

/** The projects of vitest.config.ts that each mode runs. A mode with checks runs them, and the static tests, first. */
const modes: Record<string, { projects: string[]; checks?: StaticCheck[] }> = {
  '': { projects: ['pure', 'main', 'browser-smoke'], checks: quickChecks },
  '--changed': { projects: allProjects, checks: quickChecks },
  '--all': {
    projects: [...allProjects, ...calendarProjects, ...(process.env['SMOKE_DATABASE_URL'] ? ['smoke'] : [])],
    checks: allChecks,
  },
  '--static': { projects: [], checks: allChecks },
  '--pages': { projects: ['component', ...browserProjects] },
  // Deprecated: use `--pages`.
  '--long': { projects: browserProjects },
  '--integration': { projects: ['server', 'slow'] },
  '--smoke': { projects: ['smoke'] },
}

function exitWith(code: number, message: string): never {
  console.log(message)
  process.exit(code)
}

const projectRoot = join(import.meta.dirname, '../..')
process.chdir(projectRoot)
const args = process.argv.slice(2)
const filters = args.filter((arg) => !arg.startsWith('-'))
const [modeName = '', value] = args
  .filter((arg) => arg.startsWith('-') && arg !== '--list')
  .join(' ')
  .split('=')
if (args.includes('--help') || args.includes('-h')) exitWith(0, usage)
const mode = modes[modeName] ?? exitWith(2, `无法识别 / unknown mode: ${modeName}\n\n${usage}`)
if (value !== undefined && modeName !== '--changed') exitWith(2, `${modeName} 不带参数 / ${modeName} takes no value\n\n${usage}`)
// `Date` would read 86400 as a year, and 30 February as a day in March.
const isMoment = z.iso.date().safeParse(defaultStart.slice(0, 10)).success && !Number.isNaN(Date.parse(defaultStart))
if (!isMoment && !/^\+\d+$/.test(defaultStart))
  exitWith(2, `CLOCK 应为时刻或 +秒数 / CLOCK must be a moment such as ${workingDay}, or +seconds: ${defaultStart}`)
const since = value ?? 'HEAD'
// As vitest's own command does.
Object.assign(process.env, { VITEST: 'true', NODE_ENV: process.env['NODE_ENV'] ?? 'test' })
if (modeName === '' || modeName === '--changed') {
  process.env['SIMULATIONS'] ??= 'small'
  process.env['SEED'] ??= '20260301'
}

const tally = new Tally()
const progressLabel = '测试 tests'
const gateProjects = modeName === '' && filters.length === 0 ? ['gates'] : ['gates', 'slow-gates']
const withGates = (projects: string[]): string[] => (mode.checks === undefined ? projects : [...gateProjects, ...projects])
const onlyFiles = (projects: string[], files: string[]): RunOptions => ({
  projects: files.length === 0 ? [] : projects,
  filters: files.map((path) => join(projectRoot, path)),
})

/** @returns the files that the filters select, after warning of each filter that matches none */
async function applyFilters(projects: string[]): Promise<string[]> {
  const files = await listTestFiles({ projects })
  return filters.flatMap((filter) => {
    const matches = matchFilter(files, filter, modeName === '')
    if (matches.length > 0) return matches
    const message = `此模式下没有路径含 ${filter} 的测试 / no test of this mode has ${filter} in its path`
    if (modeName === '--changed' && value === undefined) exitWith(2, `${message}; for a commit, write --changed=${filter}`)
    if (modeName === '--changed' || args.includes('--list')) exitWith(2, message)
    console.error(message)
    tally.skipped.push(message)
    return []
  })
}

function findAffectedTests(): string[] {
  let changed: string[]
  try {
    changed = listChangedFiles(since)
  } catch {
    exitWith(2, `--changed：git 找不到提交 ${since} / git cannot find the commit ${since}; try --changed=HEAD~1 in a git checkout`)
  }
  console.log(`Files changed since ${since}: ${changed.length}`)
  try {
    return createTestSelector(projectRoot)(changed)
  } catch (error) {
    return exitWith(1, `${(error as Error).message}\n\n0 passed, 1 failed`)
  }
}

async function selectChangedTests(): Promise<RunOptions> {
  const candidates = await (filters.length === 0 ? listTestFiles({ projects: mode.projects }) : applyFilters(mode.projects))
  const affected = findAffectedTests().filter((path) => candidates.some((each) => each.replaceAll('\\', '/') === path))
  console.log(`Test files that they can affect: ${affected.length}`)
  return { ...onlyFiles(mode.projects, affected), progressLabel }
}

function readPriorities(): Priorities {
  const { commit, files } = readRecentChanges()
  return { seed: commit, affected: createTestSelector(projectRoot)(files).map((path) => join(projectRoot, path)) }
}

async function selectTests(): Promise<RunOptions> {
  if (modeName === '--changed') return selectChangedTests()
  if (filters.length === 0) return { projects: mode.projects, progressLabel }
  const projects = withGates(modeName === '' ? allProjects : mode.projects)
  return onlyFiles(projects, await applyFilters(projects))
}

/** Says what `--all` adds to plain `npm test`. */
async function describeFullRun(): Promise<string> {
  const all = await listTestFiles({ projects: ['gates', 'slow-gates', ...allProjects] })
  const added = all.length - (await listTestFiles({ projects: withGates(mode.projects) })).length
  return `npm test -- --all 另运行 ${added} 个测试文件、各模块的其余测试，以及类型和未用代码检查。
npm test -- --all adds ${added} test files, the other tests of each module, and the checks of types and unused code.`
}

const selection = await selectTests()
const checks = filters.length === 0 ? mode.checks : undefined
if (args.includes('--list')) {
  const gates = checks === undefined ? [] : await listTestFiles({ projects: gateProjects })
  const projects = selection.projects.filter((name) => !calendarProjects.includes(name))
  exitWith(0, [...gates, ...(await listTestFiles({ ...selection, projects }))].sort().join('\n'))
}

const phases = new Phases()
const isShortRun = checks !== undefined && modeName === ''
if (checks !== undefined) {
  phases.begin('static checks')
  await runStaticChecks(checks, tally)
  phases.begin('static tests')
  if (tally.failed.length === 0) await runTests({ projects: gateProjects, progressLabel: '静态测试 static tests' }, tally)
}
if (tally.failed.length > 0) console.log('\n静态检查未通过，未运行其余测试 / A static check failed, so the other tests did not run.')
else if (selection.projects.length > 0) {
  phases.begin('set-up')
  const deadline = Number(process.env['TEST_DEADLINE']) * 1000
  const options: RunOptions = { ...selection, onFileStart: (project) => phases.begin(project) }
  const finished = await runTests(deadline > 0 ? { ...options, deadline, priorities: readPriorities() } : options, tally)
  reportTimings(finished, isShortRun ? 0 : 20)
  if (filters.length === 0 && !isShortRun) console.log(`\n${phases.format(Number(process.env['TEST_INSTALL_SECONDS'] ?? 0))}`)
}
if (tally.passed + tally.failed.length === 0) tally.fail('no test ran', 'see npm test -- --help')
if (isShortRun) console.log(`\n${await describeFullRun()}`)
if (checks !== undefined && modeName === '--all')
  console.log('\n未运行 Not run: deploy/package.test.ts, which needs the npm registry; use npm run test:package')
// A failed set-up can leave a handle open.
process.stdout.write(`\n${tally.format()}\n`, () => process.exit(tally.failed.length === 0 ? 0 : 1))
