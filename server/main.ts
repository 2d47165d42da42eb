/** `npm start`: starts the database and the app, seeds the demo and serves the pages. Ctrl-C stops everything. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Config, type App, type Module, readConfig, setClock, sql, transact, type WitnessEndpoint } from '#platform'
import { ProgressLine } from '../bin/progressLine.mjs'
import { buildPages } from './build.ts'
import { assertFilesPresent } from './checkFiles.ts'
import { describeFailure } from './describeFailure.ts'
import { serveIntranetDemo } from './secondDemo.ts'
import { servePages } from './staticPages.ts'
import { assertPortFree } from './ports.ts'
import { startPostgres } from './postgres.ts'
import { formatLogLine } from './readableLog.ts'
import { startWitness } from './witness.ts'

/** Cleanup functions, run in reverse order at shutdown. */
const cleanups: (() => Promise<void>)[] = []
/** Undefined with the JSON log, which has no progress line. */
let progress: ProgressLine | undefined

async function start(): Promise<void> {
  const config = readConfig(process.env)
  if (config.clock !== undefined) setClock(config.clock)
  // Before anything else starts, so that a second instance exits at once.
  if (config.role !== 'worker') await assertPortFree(config.host, config.port)
  if (config.hasReadableLog) progress = new ProgressLine()
  progress?.show(describeStart)
  // The pages build while the database starts. A build failure is reported once, where `pages` is awaited.
  const pages = config.role === 'worker' ? Promise.resolve('') : (config.webDist ?? buildPages(config.zone))
  if (pages instanceof Promise) pages.catch(() => {})
  const url = config.databaseUrl ?? (await startLocalDatabase(config.dataDir))
  // Imported only now, because loading the modules takes seconds that the build can use.
  const { openYigongli } = await import('./open.ts')
  const { loadZone } = await import('./zoneModules.ts')
  const readableLog = { logLevel: 'warn', logTo: { write: (json: string) => log(formatLogLine(json)) } }
  const app = await openYigongli(config, url, startLocalWitness(config), config.hasReadableLog ? { log: readableLog } : {})
  cleanups.push(() => closeApp(app))
  // Only a warning: if the files are lost for good, the other data must stay usable.
  await assertFilesPresent(url, config.dataDir, config.s3).catch((error: unknown) => warn(`! ${describeFailure(error)}`))
  const { modules } = await loadZone(config.zone)
  if (app.services.demo) await prepareDemo(url, app, modules)
  if (config.role !== 'web') await app.startWorker()
  if (config.role === 'worker' && config.workerMetricsPort !== undefined) await app.serveMetrics(config.host, config.workerMetricsPort)
  if (config.role === 'worker') {
    progress?.hide()
    return log('后台进程已启动 / the worker is running')
  }
  if (!app.services.demo && config.publicUrl === undefined)
    log('未设置 PUBLIC_URL，只能在本机登录 / PUBLIC_URL is not set, so people can sign in on this machine only')
  const { listFooterTexts } = await import('#modules/administration/site')
  const loadFooter = (): Promise<string[]> => transact(app.pool, listFooterTexts, { reads: true })
  await servePages(app.http, await pages, config.zone, config.zone === 'extranet' ? loadFooter : undefined)
  // A proxy forwards only one port, so a visitor could not reach a second demo.
  if (app.services.demo && config.zone === 'extranet' && config.publicUrl === undefined)
    cleanups.push(serveIntranetDemo(app.http, config, log, Number(process.env['INTRANET_DEMO_PORT']) || undefined))
  const address = await app.http.listen({ port: config.port, host: config.host })
  progress?.hide()
  // Browsers scope cookies by host, not by port. Different host names let a user sign in to both zones at once.
  await printStartupBanner(app, config.zone === 'intranet' ? address : address.replace('127.0.0.1', 'localhost'), config.publicUrl)
  if (app.services.demo) completeDemo(url, app, modules)
}

const describeStart = (): string => `正在启动 / starting (${Math.round(process.uptime())} s)`

/** Stays below 100%, because the line is hidden when the work is done. */
const formatShare = (done: number, total: number): string => `${Math.min(99, Math.floor((100 * done) / total))}%`

/** Seeds an empty database with the places of the tours. */
async function prepareDemo(url: string, app: App, modules: readonly Module[]): Promise<void> {
  const { seedDemo } = await import('./seed.ts')
  const total = modules.filter((module) => module.seed !== undefined).length
  let done = 0
  const onProgress = (module: string, seconds: number): void => {
    done += 1
    if (progress === undefined) {
      if (done === 1) log('首次启动，正在准备演示数据… / first start: preparing the demo…')
      log(`  ${module} ${seconds.toFixed(1)} s`)
    } else if (done === 1) progress.show(() => `正在准备演示数据 / preparing the demo ${formatShare(done, total)}`)
  }
  if (await seedDemo(url, app, modules, onProgress, 'tours')) progress?.show(describeStart)
}

/** Writes the rest of the province and its history in the background. The demo works without them, so a failure is only logged. */
function completeDemo(url: string, app: App, modules: readonly Module[]): void {
  const controller = new AbortController()
  let seconds = 0
  const announce = logOnce('其余演示数据正在后台生成 / the rest of the demo is loading in the background')
  const run = async () => {
    const { countDemoSteps, seedDemoHistory, seedDemoProvince } = await import('./seed.ts')
    const steps = await countDemoSteps(app)
    if (steps.done < steps.total)
      progress?.show(() => `其余演示数据生成中 / loading the rest of the demo ${formatShare(steps.done, steps.total)}`)
    const onProgress = (_step: string, taken: number): void => {
      if (progress === undefined) announce()
      steps.done += 1
      seconds += taken
    }
    for (const seed of [seedDemoProvince, seedDemoHistory]) await seed(url, app, modules, onProgress, controller.signal)
    if (controller.signal.aborted) log('演示数据将在下次启动时接着生成 / the next start continues to load the demo')
    else if (seconds > 0) log(`演示历史数据已生成（${seconds.toFixed(1)} 秒）/ the demo history is complete`)
  }
  const running = run()
    .finally(() => progress?.hide())
    .catch((error: unknown) =>
      console.error(
        `! 演示历史数据不完整，下次启动时重试 / the demo history is incomplete; the next start retries: ${(error as Error).message}`,
      ),
    )
  cleanups.push(() => {
    controller.abort()
    return running
  })
}

const log = (line: string): void => (progress?.isInteractive ? progress.print(line) : console.log(line))
const warn = (line: string): void => (progress?.isInteractive ? progress.print(line) : console.error(line))

/** @returns a function that prints the line on its first call */
function logOnce(line: string): () => void {
  let isPrinted = false
  return () => {
    if (!isPrinted) log(line)
    isPrinted = true
  }
}

async function startLocalDatabase(dataDir: string): Promise<string> {
  const server = await startPostgres({ dataDir })
  cleanups.push(() => server.stop())
  return server.url
}

/** Starts a local audit witness in the process that uploads the audit log, unless an external witness is configured. */
function startLocalWitness(config: Config): (() => WitnessEndpoint | undefined) | undefined {
  if (config.witness !== undefined || config.role === 'web') return undefined
  const witness = startWitness(config.dataDir)
  cleanups.push(() => witness.stop())
  return () => witness.place()
}

/** The first user of each main story. The sign-in page lists all demo users. */
const featuredPhones = ['19900000001', '19900000021', '19900000034', '19900000071']

/** Prints the front-end URLs and four demo users. */
async function printStartupBanner(app: App, address: string, publicUrl: string | undefined): Promise<void> {
  const seconds = (performance.now() / 1000).toFixed(1)
  log(`\n一公里 Yigongli 已就绪（${seconds} 秒）/ is ready\n`)
  if (app.services.zone === 'intranet') log(`  内网办公 intranet console  ${address}/console`)
  else {
    log(`  首页 portal   ${address}/portal`)
    log(`  手机 phone    ${address}/`)
    log(`  办公 console  ${address}/console`)
    log(`  大屏 screen   ${address}/screen`)
  }
  if (publicUrl !== undefined) log(`\n  用户请访问 / users open  ${publicUrl}`)
  if (app.services.demo) {
    const people = await transact(
      app.jobsPool,
      (ctx) =>
        ctx.query(sql<{ phone: string; name: string; post: string }>`
          select phone, name, post from identity.demo_person
          where ${app.services.zone === 'intranet'} or phone = any(${featuredPhones}::text[]) order by place limit 4`),
      { reads: true },
    )
    log('\n演示账号（更多账号见登录页）/ demo users (the sign-in page has more):')
    for (const { phone, name, post } of people) log(`  ${phone}  ${name}  ${post}`)
    const { findOldDemoDay } = await import('#modules/portal/identity')
    const createdOn = await transact(app.jobsPool, findOldDemoDay, { reads: true })
    if (createdOn !== undefined)
      log(
        `\n! 演示数据生成于 ${createdOn}，运行 npm run reset 后重新启动可更新 / the demo is from ${createdOn}; npm run reset and a new start renew it`,
      )
  }
  const hasTop = await transact(app.jobsPool, (ctx) => ctx.find(sql`select from organisations.organisation limit 1`), { reads: true })
  if (hasTop === undefined) log('\n尚未初始化：请打开 npm run setup 给出的链接 / not set up yet: open the link that npm run setup prints')
  log('\nCtrl-C 停止 / stops everything\n')
}

/** Longer than the 20 s that requests get to finish, and shorter than the service's `TimeoutStopSec`. */
const closeTimeoutSeconds = 30

/** Closes the app, but does not wait for a job or statement that takes minutes. PostgreSQL rolls it back, and a worker repeats it. */
async function closeApp(app: App): Promise<void> {
  if ((await Promise.race([app.close(), sleep(closeTimeoutSeconds * 1000, 'late')])) === 'late')
    console.error(
      `! 后台任务 ${closeTimeoutSeconds} 秒内未结束，将在下次启动后继续 / background work did not end in ${closeTimeoutSeconds} s, and resumes after the next start`,
    )
}

let stopping = false
async function stop(code: number): Promise<void> {
  if (stopping) process.exit(code === 0 ? 130 : code)
  stopping = true
  progress?.hide()
  for (const close of cleanups.toReversed()) await close().catch((error: unknown) => console.error((error as Error).message))
  // Lets V8's background compilation finish. Node can deadlock if it exits meanwhile (nodejs/node#54918).
  await sleep(200)
  process.exit(code)
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => void stop(0))
process.on('disconnect', () => void (stopping || stop(0)))
start().catch((error: unknown) => {
  progress?.hide()
  console.error(`\n${describeFailure(error)}`)
  return stop(1)
})
