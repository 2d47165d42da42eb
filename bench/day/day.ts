/**
 * `npm run bench -- --only day`: a province's 31 December and the night after it. Every menu page and board is opened while check-ins, an
 * import and a rebuild of the analytics facts run. Then every scheduled job runs once. Prints Markdown.
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { draftAssessment, simulateScheme } from '#contract/appraisal/schemes'
import { analytics } from '#modules/data/analytics'
import { addJob, type App, readKeys, setClock, sql, transact } from '#platform'
import { dayOf } from '#rules'
import manifest from '../../package.json' with { type: 'json' }
import { buildPages } from '../../server/build.ts'
import { withConnection } from '../../server/postgres.ts'
import { databaseFolder, findUnprivilegedAccount } from '../../server/postgres/installation.ts'
import { call, secondsSince } from '../api.ts'
import { addCallers } from '../callers.ts'
import { type BenchEnvironment, createBenchEnvironment } from '../environment.ts'
import { sizesAt } from '../importWorkbooks.ts'
import { openApp } from '../installation.ts'
import { residentMegabytes, type RunningServer, startServer } from '../server.ts'
import { describeMachine, formatNumber, formatTable } from '../table.ts'
import { prepareImport, sendCheckIns } from './background.ts'
import { type DaySize, listSteps, runStepOnce } from './data.ts'
import type { JobTiming, NightMessage } from './night.ts'
import { type PageTiming, type RecordedPage, recordPages, replayPage } from './pages.ts'
import { formatCheckIns, formatNight, formatPages } from './report.ts'
import { type DayUser, signInUsers } from './users.ts'

export interface DayOptions {
  size: DaySize
  /** Keeps the province there for the next run. */
  dataDir: string | undefined
  /** A kept province has only one turn of the year, but any number of days before it. */
  skipNight: boolean
  /** Node's flags for the server, such as those of a CPU profile. */
  execArgv: string[]
}

/** How often each page is opened. The first time follows a start of the server. */
const rounds = 3

const clockSetting = () => ({ CLOCK: new Date().toISOString() })

/** Moves the clock past the last event of a kept province. After its first night, its days are ordinary ones. */
async function resumeClock(app: App): Promise<void> {
  const { last } = await transact(app.jobsPool, (ctx) => ctx.get(sql<{ last: string | null }>`select max(at) as last from platform.event`))
  if (last !== null) setClock(new Date(Math.max(Date.now(), Date.parse(last))))
}

/** Records the pages without a worker, and keeps them until the pages are built again. */
async function loadPages({ dataDir, url }: BenchEnvironment, users: readonly DayUser[]): Promise<RecordedPage[]> {
  const dist = await buildPages()
  const build = (await readFile(join(dist, '.stamp'), 'utf8')).slice(0, 16)
  const fileOf = ({ name }: DayUser) => join(dataDir, `pages ${build} ${name}.json`)
  const missing = users.filter((user) => !existsSync(fileOf(user)))
  if (missing.length > 0) {
    const server = await startServer(dataDir, url, { dist, env: { ...clockSetting(), ROLE: 'web' } })
    try {
      for (const user of missing) await writeFile(fileOf(user), JSON.stringify(await recordPages(server, user)))
    } finally {
      await server.stop()
    }
  }
  return users.flatMap((user) => JSON.parse(readFileSync(fileOf(user), 'utf8')) as RecordedPage[])
}

async function openPages(server: RunningServer, users: readonly DayUser[], pages: readonly RecordedPage[]) {
  const timings = new Map<RecordedPage, PageTiming[]>(pages.map((page) => [page, []]))
  for (let round = 1; round <= rounds; round++) {
    for (const user of users) for (const [page, own] of timings) if (page.user === user.name) own.push(await replayPage(server, user, page))
    console.error(`opened ${pages.length} pages, round ${round} of ${rounds}`)
  }
  return timings
}

/** Scores all prefectures on last year's records, which are older than the stored duties. @returns seconds */
async function simulateAssessment(server: RunningServer, { person, nodeId }: DayUser): Promise<number> {
  const params = { organisationId: nodeId, assessmentId: person.postId }
  const body = { year: Number(dayOf(new Date()).slice(0, 4)), from: 'STANDARD' }
  const { edition } = await call(server, person.headers, draftAssessment, { params, body })
  const start = performance.now()
  await call(server, person.headers, simulateScheme, { params, body: { edition } })
  return secondsSince(start)
}

/** @returns the failures */
async function measureWorkingDay(environment: BenchEnvironment, app: App, { size, execArgv }: DayOptions): Promise<string[]> {
  const callers = await addCallers(environment, { members: Math.min(60_000, size.members / 8), rounds: 4 })
  await withConnection(environment.url, (client) => client.query('analyze platform.session, platform.account, meetings.attendance'))
  const users = await signInUsers(app)
  const pages = await loadPages(environment, users)
  const runImport = await prepareImport(app, sizesAt(size.members / 2_300_000))
  await transact(app.jobsPool, async (ctx) => {
    for (const projection of analytics.projections ?? []) await projection.reset(ctx)
    await addJob(ctx, 'analytics.refresh', {}, { key: 'analytics.refresh' })
  })
  const server = await startServer(environment.dataDir, environment.url, { execArgv, env: clockSetting() })
  const ended = new AbortController()
  const failures: string[] = []
  const secondsOf = (name: string, work: Promise<number>): Promise<string> =>
    work.then(
      (seconds) => `${name}: ${seconds.toFixed(1)} s`,
      (error: Error) => (failures.push(`${name}: ${error.message}`), `${name}: failed`),
    )
  try {
    const checkIns = sendCheckIns(server, callers, ended.signal)
    const imported = secondsOf('A county’s import', runImport(server))
    const timings = await openPages(server, users, pages)
    console.log(`${formatPages(timings)}\n\n${await imported}`)
    for (const user of users.slice(0, 2))
      console.log(await secondsOf(`The ${user.name}’s assessment on last year’s records`, simulateAssessment(server, user)))
    ended.abort()
    console.log(`${formatCheckIns(await checkIns)}\nPeak memory of the server: ${residentMegabytes(server, 'VmHWM')} MB\n`)
    return [
      ...failures,
      ...[...timings.values()].flat().flatMap((timing) => timing.failures),
      ...(await checkIns).flatMap(({ strange }) => strange.map((response) => `check-in: ${response}`)),
    ]
  } finally {
    ended.abort()
    await server.stop()
  }
}

/** @returns the failures */
async function measureNight({ dataDir, url }: BenchEnvironment): Promise<string[]> {
  const child = fork(new URL('night.ts', import.meta.url), [dataDir, url], {
    execArgv: manifest.config.server.split(' '),
    env: { ...process.env, ...clockSetting() },
  })
  const jobs: JobTiming[] = []
  let megabytes = 0
  child.on('message', (message: NightMessage) => {
    if ('megabytes' in message) return void (megabytes = message.megabytes)
    jobs.push(message)
    console.error(`ran ${message.name}: ${message.seconds.toFixed(1)} s, projections ${message.projectionSeconds.toFixed(1)} s`)
  })
  const [code] = (await once(child, 'exit')) as [number | null]
  console.log(`${formatNight(jobs)}\nPeak memory of the worker: ${megabytes} MB\n`)
  const failures = jobs.flatMap(({ name, failure }) => (failure === undefined ? [] : [`${name}: ${failure}`]))
  return code === 0 ? failures : [...failures, 'the night ended early']
}

/** Reads PostgreSQL's log, which also has the time-outs of projections and of jobs that try again. */
async function countStatementTimeouts(dataDir: string): Promise<number> {
  const log = await readFile(join(databaseFolder(dataDir, findUnprivilegedAccount()), 'postgres.log'), 'utf8')
  return log.split('canceling statement due to statement timeout').length - 1
}

/** @returns whether it ended without a server error, a failed job or a statement time-out */
export async function measureDay(options: DayOptions): Promise<boolean> {
  const { size } = options
  setClock(`${Number(dayOf(new Date()).slice(0, 4)) - 1}-12-31T10:00:00+08:00`)
  const environment = await createBenchEnvironment(options.dataDir)
  try {
    readKeys(undefined, environment.dataDir)
    const generated: string[][] = []
    for (const step of listSteps(environment, size)) {
      const seconds = await runStepOnce(environment.url, step)
      if (seconds >= 1) generated.push([step[0], seconds.toFixed(0)])
    }
    const counts = (['branches', 'members', 'gatherings', 'cases'] as const).map((key) => `${formatNumber(size[key])} ${key}`)
    console.log(`${counts.join(', ')}. ${describeMachine()}\n\n${formatTable(['generated', 'seconds'], generated)}\n`)
    const earlierTimeouts = await countStatementTimeouts(environment.dataDir)
    const app = await openApp(environment)
    const failures = await resumeClock(app)
      .then(() => measureWorkingDay(environment, app, options))
      .finally(() => app.close())
    if (!options.skipNight) failures.push(...(await measureNight(environment)))
    const timeouts = (await countStatementTimeouts(environment.dataDir)) - earlierTimeouts
    console.log([`Statement time-outs: ${timeouts}. Failures: ${failures.length}.`, ...new Set(failures)].join('\n- '))
    return timeouts === 0 && failures.length === 0
  } finally {
    await environment.close()
  }
}
