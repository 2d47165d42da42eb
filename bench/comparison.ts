/** Measures the real server and the baseline in alternating runs (A B A B …), so that background load affects both equally. */
import type { LoadGenerator, LoadResult } from './load.ts'
import { cpuTimeOf, postgresCpuTime } from './cpuTime.ts'
import type { RunningServer } from './server.ts'
import { formatNumber } from './table.ts'

export interface ComparedServer {
  server: RunningServer
  template: string
  /** The round in which this server starts at the first row. Each run continues where the previous one stopped. */
  round: number
}

export interface ComparisonOptions {
  turns: number
  /** Duration of one run. */
  seconds: number
  /**
   * Waits for background work (projections) to finish, so that it does not slow down the baseline. Its CPU time counts towards the real
   * server.
   */
  settle: () => Promise<void>
  postmaster: number
}

/** One run, with the CPU time of the server and of PostgreSQL in microseconds per request. */
export type TimedRun = LoadResult & { serverMicroseconds: number; postgresMicroseconds: number }

export interface Comparison {
  ours: TimedRun[]
  bare: TimedRun[]
}

const connections = 64
/** Time for the JIT compiler to warm up. */
const warmUpSeconds = 8

export async function compareWithBaseline(
  generator: LoadGenerator,
  ours: ComparedServer,
  bare: ComparedServer,
  { turns, seconds, settle, postmaster }: ComparisonOptions,
): Promise<Comparison> {
  const pair: Comparison = { ours: [], bare: [] }
  const positions = new Map([ours, bare].map((side) => [side, 0]))
  const run = async (side: ComparedServer, length: number): Promise<TimedRun> => {
    const { template, round, server } = side
    const cpuTimes = () => [cpuTimeOf(server.process.pid ?? 0), postgresCpuTime(postmaster)] as const
    const before = cpuTimes()
    const measured = await generator.run({
      port: server.port,
      template,
      round,
      from: positions.get(side) ?? 0,
      connections,
      seconds: length,
    })
    if (side === ours) await settle()
    const after = cpuTimes()
    positions.set(side, measured.next)
    const each = (i: 0 | 1) => ((after[i] - before[i]) * 1000) / Math.max(1, measured.ok)
    return { ...measured, serverMicroseconds: each(0), postgresMicroseconds: each(1) }
  }
  for (const side of [ours, bare]) await run(side, warmUpSeconds)
  for (let turn = 0; turn < turns; turn += 1) {
    pair.bare.push(await run(bare, seconds))
    pair.ours.push(await run(ours, seconds))
  }
  const failed = [...pair.ours, ...pair.bare].find((measured) => measured.strange.length > 0)
  if (failed !== undefined) throw new Error(`a request was refused: ${failed.strange.join('\n')}`)
  return pair
}

export const median = (values: readonly number[]): number => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0

/** Returns the median throughput ratio of adjacent runs. */
export const medianRatio = ({ ours, bare }: Comparison): number =>
  median(ours.map((measured, i) => measured.perSecond / (bare[i]?.perSecond ?? 1)))

export const medianRate = (side: readonly LoadResult[]): number => median(side.map((measured) => measured.perSecond))

/** The median CPU microseconds of a request, as `server + PostgreSQL`. */
export const formatCpuTime = (runs: readonly TimedRun[]): string =>
  (['serverMicroseconds', 'postgresMicroseconds'] as const).map((key) => formatNumber(median(runs.map((run) => run[key])))).join(' + ')
