/**
 * `npm run bench -- reports`: measures hand-overs per report, and latency with five million stored reports. Prints Markdown.
 *   --data <folder>  keeps the reports there for the next run
 *   --months <n>     months of reports to generate, 3 to 36 (the default), with about 137,000 reports each
 *   --only <parts>   any of hand-overs,lists,burst,joining
 *   --rounds <n>     number of burst rounds, 50 seconds each
 */
import { parseArgs } from 'node:util'
import { markEventsRead, createHookRegistry, openPool, sql, transact, withHooks } from '#platform'
import { modules } from '../server/modules.ts'
import { addCallers } from './callers.ts'
import { measureFlood, measureJoining } from './flood.ts'
import { simulateHandovers } from './handovers.ts'
import { LoadGenerator } from './load.ts'
import { createBenchEnvironment, type BenchEnvironment } from './environment.ts'
import { buildProvince, vacuum } from './province.ts'
import { buildReports, measureReportLists, readSamples } from './reportData.ts'
import { startServer } from './server.ts'
import { ProjectionMonitor } from './projectionMonitor.ts'
import { describeMachine } from './table.ts'

const { values: options } = parseArgs({
  options: {
    data: { type: 'string' },
    months: { type: 'string', default: '36' },
    rounds: { type: 'string', default: '25' },
    only: { type: 'string', default: 'hand-overs,lists,burst,joining' },
  },
})
const parts = new Set(options.only.split(','))
const months = Number(options.months)
if (!Number.isInteger(months) || months < 3 || months > 36) throw new Error('--months: a whole number from 3 to 36')
const projections = modules.flatMap((module) => module.projections ?? [])
const printResult = (table: string) => console.log(`${table}\n\n${describeMachine()}\n`)

if (parts.delete('hand-overs')) printResult(simulateHandovers(1_000_000))
if (parts.size > 0) {
  const environment = await createBenchEnvironment(options.data)
  await measure(environment).finally(() => environment.close())
}

async function measure(environment: BenchEnvironment): Promise<void> {
  await buildProvince(environment.url, { branches: 15_000, members: 230_000, gatherings: 50_000 })
  const callers = await addCallers(environment, { members: 30_000, rounds: Math.ceil(Number(options.rounds) / 10) + 1 })
  const pool = withHooks(openPool(environment.url, 'owner', 1, 3_600_000), createHookRegistry(modules))
  if (await transact(pool, (ctx) => buildReports(ctx, environment.dataDir, months))) await vacuum(environment.url)
  const samples = await transact(pool, async (ctx) => {
    // Remove leftovers of earlier runs: rate-limit counts, and messages queued for a gateway that does not exist.
    await ctx.query(sql`truncate platform.attempt, platform.outgoing, graphile_worker._private_jobs`)
    await markEventsRead(ctx, projections)
    return readSamples(ctx)
  })
  await pool.end()
  process.env['TRUSTED_PROXIES'] = '127.0.0.1'
  const server = await startServer(environment.dataDir, environment.url)
  const generator = new LoadGenerator()
  const settler = new ProjectionMonitor(
    environment.url,
    projections.map(({ name }) => name),
  )
  try {
    if (parts.has('lists')) printResult(await measureReportLists(generator, server, samples))
    if (parts.has('burst')) printResult(await measureFlood(environment, server, samples, callers, settler, Number(options.rounds)))
    if (parts.has('joining')) printResult(await measureJoining(server, samples))
  } finally {
    generator.stop()
    await Promise.all([settler.close(), server.stop()])
  }
}
