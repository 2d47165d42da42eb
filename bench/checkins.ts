/**
 * Benchmarks check-ins, the busiest path, against the same writes in the baseline server. Each has its own member and session, and writes
 * an event and an audit row.
 */
import { openPool, sql, transact } from '#platform'
import { gatheringIdFor, callerColumns } from './callers.ts'
import { DiskStallMonitor } from './disk.ts'
import { type LoadGenerator, type LoadResult, buildRequest } from './load.ts'
import { compareWithBaseline, type Comparison, type ComparisonOptions } from './comparison.ts'
import { residentMegabytes, type RunningServer } from './server.ts'

const body = { how: 'ONLINE', deviceAt: '2026-03-02T01:02:03.000Z' }
const gathering = gatheringIdFor(callerColumns.branch, '{r}')

export const signInTemplate = buildRequest(
  'PUT',
  `/api/organisations/${callerColumns.organisation}/gatherings/${gathering}/sign-ins/${callerColumns.member}`,
  { cookie: `yigongli=${callerColumns.token}`, 'x-device-id': callerColumns.member },
  body,
)
/** The baseline request: the same writes, without batching. */
const baselineTemplate = buildRequest(
  'PUT',
  `/sign-in/${callerColumns.county}/${gathering}/${callerColumns.member}/${callerColumns.organisation}/${callerColumns.path}`,
  {},
  body,
)
const comparisons: [name: string, bare: string][] = [
  ['check-in, against the same inserts', baselineTemplate],
  [
    'check-in, against the bare update alone',
    buildRequest('PUT', `/update-only/${callerColumns.county}/${gathering}/${callerColumns.member}`, {}, body),
  ],
]

/** Rounds reserved for each server. */
const roundsPerServer = 4
export const checkInRounds = 2 * roundsPerServer * comparisons.length

/**
 * Compares check-in throughput with each baseline.
 * @param first the first round without sign-ins; `checkInRounds` rounds are used
 */
export async function measureCheckIns(
  generator: LoadGenerator,
  servers: { ours: RunningServer; bare: RunningServer },
  first: number,
  options: ComparisonOptions,
): Promise<[name: string, Comparison][]> {
  const measured: [string, Comparison][] = []
  for (const [name, bare] of comparisons) {
    const round = first + 2 * roundsPerServer * measured.length
    const ours = { server: servers.ours, template: signInTemplate, round }
    measured.push([
      name,
      await compareWithBaseline(generator, ours, { server: servers.bare, template: bare, round: round + roundsPerServer }, options),
    ])
  }
  return measured
}

/** The minimum check-ins per second under any load (docs/benchmarks.md). */
export const minCheckInsPerSecond = 1200
const warmUpSeconds = 10
/** Upper limit for the baseline's run. Three minutes are enough to show the machine's own variation. */
const maxBaselineMinutes = 3
/** An upper bound that two cores cannot sustain. If a server ran out of rounds, it would receive only duplicate check-ins. */
const maxCheckInsPerSecond = 5000
const roundsFor = (minutes: number, callers: number) => Math.ceil(((minutes * 60 + warmUpSeconds) * maxCheckInsPerSecond) / callers)
/** Returns the number of rounds that a sustained run needs for both servers. */
export const roundsForSustainedLoad = (minutes: number, callers: number): number =>
  roundsFor(minutes, callers) + roundsFor(Math.min(minutes, maxBaselineMinutes), callers)

/**
 * Sends check-ins at full speed for several minutes, then does the same to the baseline. This shows whether the server or the machine
 * causes slow seconds.
 * @returns the measurements, memory in MB every ten seconds, and counts of the stored rows
 */
export async function measureSustainedCheckIns(
  generator: LoadGenerator,
  { ours: server, bare }: { ours: RunningServer; bare: RunningServer },
  first: number,
  { minutes, callers }: { minutes: number; callers: number },
  environment: { url: string; dataDir: string },
) {
  const { url } = environment
  const disk = new DiskStallMonitor(environment.dataDir)
  const memory: number[] = []
  const watch = setInterval(() => memory.push(residentMegabytes(server)), 10_000)
  const load = { port: server.port, template: signInTemplate, connections: 64, from: 0, round: first }
  const before = await countSignIns(url)
  // Warm up the JIT compiler. The measurement follows without a pause.
  const warm = await generator.run({ ...load, seconds: warmUpSeconds })
  const measured = await generator.run({ ...load, seconds: minutes * 60, from: warm.next })
  clearInterval(watch)
  const after = await countSignIns(url)
  const bareLoad = { ...load, port: bare.port, template: baselineTemplate, round: first + roundsFor(minutes, callers) }
  const bareWarm = await generator.run({ ...bareLoad, seconds: warmUpSeconds })
  const bareMeasured = await generator.run({ ...bareLoad, seconds: Math.min(minutes, maxBaselineMinutes) * 60, from: bareWarm.next })
  disk.stop()
  return {
    measured,
    bare: bareMeasured,
    slow: [measured, bareMeasured].map((side) => findSlowSeconds(side, disk)),
    acknowledged: warm.ok + measured.ok,
    first: warm.ok + measured.ok - warm.repeated - measured.repeated,
    memory,
    rows: after.rows - before.rows,
    events: after.events - before.events,
    audits: after.audits - before.audits,
    twice: after.twice,
  }
}

/** Lists the seconds below the minimum rate, each with its disk stall time in milliseconds. */
function findSlowSeconds({ began, eachSecond }: LoadResult, disk: DiskStallMonitor): { answered: number; stoodStill: number }[] {
  return eachSecond.flatMap((answered, n) =>
    answered < minCheckInsPerSecond ? [{ answered, stoodStill: Math.round(disk.stillIn(began + n * 1000, began + (n + 1) * 1000)) }] : [],
  )
}

/** Counts stored sign-ins, events and audit rows, and members with more than one event for a gathering (`twice`). */
export async function countSignIns(url: string) {
  const pool = openPool(url, 'owner', 1, 600_000)
  try {
    return await transact(
      pool,
      (ctx) =>
        ctx.get(sql<{ rows: number; events: number; audits: number; twice: number }>`
          select (select count(*)::int from meetings.attendance where confirmed_by = 'SELF') as rows,
            (select count(*)::int from platform.event where type = 'meetings.attendance.signedIn') as events,
            (select count(*)::int from platform.audit where operation = 'meetings.signInToGathering') as audits,
            (select count(*)::int from (select from platform.event where type = 'meetings.attendance.signedIn'
              group by subject_id, data ->> 'gatheringId' having count(*) > 1) t) as twice`),
      { reads: true },
    )
  } finally {
    await pool.end()
  }
}
