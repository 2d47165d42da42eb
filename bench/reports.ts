/**
 * `npm run bench:reports`: measures hand-overs per report, and latency with five million stored reports. Prints Markdown.
 *   --data <folder>  keeps the reports there for the next run
 *   --only <parts>   any of hand-overs,lists,burst,joining
 *   --rounds <n>     number of burst rounds, 50 seconds each
 */
import { parseArgs } from 'node:util'
import { countAsRead, createHookRegistry, openPool, sql, transact, withHooks } from '#platform'
import { modules } from '../server/modules.ts'
import { addCallers } from './callers.ts'
import { measureFlood, measureJoining } from './flood.ts'
import { simulateHandovers } from './handovers.ts'
import { Generator } from './load.ts'
import { openPlace, type Place } from './place.ts'
import { buildProvince, vacuum } from './province.ts'
import { buildReports, measureReportLists, readSamples } from './reported.ts'
import { startServer } from './server.ts'
import { Settler } from './settle.ts'
import { machine } from './table.ts'

const { values: asked } = parseArgs({
  options: {
    data: { type: 'string' },
    rounds: { type: 'string', default: '25' },
    only: { type: 'string', default: 'hand-overs,lists,burst,joining' },
  },
})
const parts = new Set(asked.only.split(','))
const projections = modules.flatMap((module) => module.projections ?? [])
const say = (table: string) => console.log(`${table}\n\n${machine()}\n`)

if (parts.delete('hand-overs')) say(simulateHandovers(1_000_000))
if (parts.size > 0) {
  const place = await openPlace(asked.data)
  await measure(place).finally(() => place.close())
}

async function measure(place: Place): Promise<void> {
  await buildProvince(place.url, { branches: 15_000, members: 230_000, gatherings: 50_000 })
  const callers = await addCallers(place, { members: 30_000, rounds: Math.ceil(Number(asked.rounds) / 10) + 1 })
  const pool = withHooks(openPool(place.url, 'owner', 1, 3_600_000), createHookRegistry(modules))
  if (await transact(pool, (ctx) => buildReports(ctx, place.dataDir, 5_000_000))) await vacuum(place.url)
  const samples = await transact(pool, async (ctx) => {
    // Remove leftovers of earlier runs: rate-limit counts, and messages queued for a gateway that does not exist.
    await ctx.query(sql`truncate platform.attempt, platform.outgoing, graphile_worker._private_jobs`)
    await countAsRead(ctx, projections)
    return readSamples(ctx)
  })
  await pool.end()
  process.env['TRUSTED_PROXIES'] = '127.0.0.1'
  const server = await startServer(place.dataDir, place.url)
  const generator = new Generator()
  const settler = new Settler(
    place.url,
    projections.map(({ name }) => name),
  )
  try {
    if (parts.has('lists')) say(await measureReportLists(generator, server, samples))
    if (parts.has('burst')) say(await measureFlood(place, server, samples, callers, settler, Number(asked.rounds)))
    if (parts.has('joining')) say(await measureJoining(server, samples))
  } finally {
    generator.stop()
    await Promise.all([settler.close(), server.stop()])
  }
}
