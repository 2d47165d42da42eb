/** Measures the real server and the baseline in alternating runs (A B A B …), so that background load affects both equally. */
import type { Generator, Measured } from './load.ts'
import { processorOf, processorOfPostgres } from './meter.ts'
import type { Running } from './server.ts'

export interface Side {
  server: Running
  template: string
  /** The round in which this server starts at the first row. Each run continues where the previous one stopped. */
  round: number
}

export interface Turns {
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
export type Turn = Measured & { serverMicroseconds: number; postgresMicroseconds: number }

export interface Pair {
  ours: Turn[]
  bare: Turn[]
}

const connections = 64
/** Time for the JIT compiler to warm up. */
const warmUpSeconds = 8

export async function measurePair(
  generator: Generator,
  ours: Side,
  bare: Side,
  { turns, seconds, settle, postmaster }: Turns,
): Promise<Pair> {
  const pair: Pair = { ours: [], bare: [] }
  const at = new Map([ours, bare].map((side) => [side, 0]))
  const run = async (side: Side, length: number): Promise<Turn> => {
    const { template, round, server } = side
    const used = () => [processorOf(server.process.pid ?? 0), processorOfPostgres(postmaster)] as const
    const before = used()
    const measured = await generator.run({ port: server.port, template, round, from: at.get(side) ?? 0, connections, seconds: length })
    if (side === ours) await settle()
    const after = used()
    at.set(side, measured.next)
    const each = (i: 0 | 1) => ((after[i] - before[i]) * 1000) / Math.max(1, measured.ok)
    return { ...measured, serverMicroseconds: each(0), postgresMicroseconds: each(1) }
  }
  for (const side of [ours, bare]) await run(side, warmUpSeconds)
  for (let turn = 0; turn < turns; turn += 1) {
    pair.bare.push(await run(bare, seconds))
    pair.ours.push(await run(ours, seconds))
  }
  const wrong = [...pair.ours, ...pair.bare].find((measured) => measured.strange.length > 0)
  if (wrong !== undefined) throw new Error(`a request was refused: ${wrong.strange.join('\n')}`)
  return pair
}

export const median = (values: readonly number[]): number => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0

/** Returns the median throughput ratio of adjacent runs. */
export const ratioOf = ({ ours, bare }: Pair): number => median(ours.map((measured, i) => measured.perSecond / (bare[i]?.perSecond ?? 1)))

export const rateOf = (side: readonly Measured[]): number => median(side.map((measured) => measured.perSecond))
