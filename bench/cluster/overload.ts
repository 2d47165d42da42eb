/**
 * `npm run bench -- overload`: finds a local cluster's peak throughput, then offers it three times that. Each round measures both, so that
 * their ratio does not depend on the machine. The generator shares the cores with the whole cluster.
 */
import { addCallers } from '../callers.ts'
import { signInTemplate } from '../checkins.ts'
import { median } from '../comparison.ts'
import { cpuTimeOf, cpuTimeOfProgram } from '../cpuTime.ts'
import { LoadGenerator, type LoadResult } from '../load.ts'
import { deleteUnusedVillages, buildProvince } from '../province.ts'
import { planTemplate } from '../simple.ts'
import { describeMachine, formatMs, formatNumber, formatRatio, formatTable } from '../table.ts'
import { withTestCluster } from './testCluster.ts'

const [rounds, seconds, factor] = [3, 10, 3]
/** Enough for the offered rate while requests wait in the proxy's queue. */
const overloadConnections = 8000

/** A run, with the number of cores that the generator and the proxies used meanwhile. */
type Run = LoadResult & { frontCores: number }

await withTestCluster(async ({ cluster, environment }) => {
  await buildProvince(environment.url, { branches: 600, members: 12_000, gatherings: 1000 })
  await deleteUnusedVillages(environment.url)
  const { rows: callers } = await addCallers(environment, { members: 12_000, rounds: 12 })
  await cluster.startPlatform()
  const generator = new LoadGenerator()
  await generator.give(callers)
  const frontCpuTime = () => cpuTimeOf(generator.pid) + cpuTimeOfProgram('haproxy')
  const rows: string[][] = []
  const statuses = new Set<string>()
  for (const [name, template] of Object.entries({ 'plan a meeting': planTemplate, 'check in': signInTemplate })) {
    let from = 0
    const run = async (connections: number, perSecond?: number): Promise<Run> => {
      const target = { host: cluster.settings.APP_HOSTS[0] ?? '', port: 8080, template, seconds, round: 0, from }
      const before = frontCpuTime()
      const result = await generator.run({ ...target, connections, ...(perSecond === undefined ? {} : { perSecond }) })
      from = result.next
      for (const status of Object.keys(result.statuses)) statuses.add(status)
      return { ...result, frontCores: (frontCpuTime() - before) / 1000 / result.seconds }
    }
    await run(64)
    const measured: { peak: Run; overloaded: Run }[] = []
    for (let round = 0; round < rounds; round += 1) {
      const peak = await run(128)
      measured.push({ peak, overloaded: await run(overloadConnections, factor * peak.perSecond) })
    }
    const of = (select: (round: (typeof measured)[number]) => number) => median(measured.map(select))
    rows.push([
      name,
      formatNumber(of(({ peak }) => peak.perSecond)),
      formatRatio(of(({ peak, overloaded }) => (overloaded.next - peak.next) / seconds / peak.perSecond)),
      formatNumber(of(({ overloaded }) => overloaded.perSecond)),
      formatRatio(of(({ peak, overloaded }) => overloaded.perSecond / peak.perSecond)),
      formatMs(of(({ overloaded }) => overloaded.p99)),
      `${of(({ peak }) => peak.frontCores).toFixed(2)} and ${of(({ overloaded }) => overloaded.frontCores).toFixed(2)}`,
    ])
  }
  generator.stop()
  const headers = [
    '',
    'peak a second',
    'offered',
    'served a second',
    'of the peak',
    'p99',
    'cores of generator and proxy, at peak and overloaded',
  ]
  console.log(`${describeMachine()}\n\n${formatTable(headers, rows)}`)
  console.log(`\nStatuses: ${[...statuses].join(', ')}`)
  return [...statuses].every((status) => ['200', '503', 'closed'].includes(status))
})
