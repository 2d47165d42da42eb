/**
 * `npm run bench`: generates a province, runs the benchmarks and prints Markdown. Ratios compare alternating runs on one PostgreSQL.
 *   --small          a tenth of a province
 *   --data <folder>  keeps the province there for the next run
 *   --only <parts>   any of check-ins,simple,overview,lists,statistics,burst,hold,morning,cases,intake
 *                    With only cases or intake, the other data is a hundredth of the full size.
 *                    Or day alone: a province's working day and its night (day/day.ts).
 *   --skip-night     ends the day before the night's jobs, so that a kept province can have another
 *   --cases <n>      default 3,200,000; the whole province has 32000000
 *   --duties         also computes all branches' duties, before the rollups; takes minutes at full size
 *   --minutes <n>    duration of hold and morning, which also report memory and lost or duplicated check-ins
 *   --prof <folder>  writes a CPU profile of the server there
 */
import { parseArgs } from 'node:util'
import { sql, transact } from '#platform'
import { modules } from '../server/modules.ts'
import { measureBurst } from './burst.ts'
import { addCallers } from './callers.ts'
import { buildCases } from './caseload.ts'
import { measureCaseStorage, deleteEarlierCases, measureCaseLists, measureCases } from './cases.ts'
import { measureSustainedCheckIns, minCheckInsPerSecond, measureCheckIns, roundsForSustainedLoad, checkInRounds } from './checkins.ts'
import { listQueries, measureLists, overviewQueries } from './lists.ts'
import { LoadGenerator, type LoadResult } from './load.ts'
import { getPostmasterPid } from './cpuTime.ts'
import { median, type Comparison, medianRate, medianRatio, formatCpuTime } from './comparison.ts'
import { measureDay } from './day/day.ts'
import { createBenchEnvironment, openOwnerPool } from './environment.ts'
import { buildProvince, vacuum } from './province.ts'
import { residentMegabytes, startBaseline, startServer } from './server.ts'
import { ProjectionMonitor } from './projectionMonitor.ts'
import { type MorningPeakResult, measureMorning, roundsForMorningPeak } from './morning.ts'
import { measureSimple } from './simple.ts'
import { measureStatistics } from './statistics.ts'
import { loadAverage, describeMachine, formatMs, formatNumber, formatTable, formatRatio } from './table.ts'

const { values: options } = parseArgs({
  options: {
    small: { type: 'boolean', default: false },
    data: { type: 'string' },
    only: { type: 'string', default: 'check-ins,simple,overview,lists,statistics,burst,cases,intake' },
    cases: { type: 'string' },
    duties: { type: 'boolean', default: false },
    minutes: { type: 'string', default: '1' },
    prof: { type: 'string' },
    'skip-night': { type: 'boolean', default: false },
  },
})
const parts = new Set(options.only.split(','))
const minutes = Number(options.minutes)
const caseParts = ['cases', 'intake'].filter((part) => parts.has(part))
const cases = Number(options.cases ?? (options.small ? 320_000 : 3_200_000))
if (!Number.isInteger(cases) || cases < 1000) throw new Error('--cases: a whole number, 1000 or more')
const size =
  caseParts.length === parts.size
    ? { branches: 1500, members: 23_000, gatherings: 50_000 }
    : options.small
      ? { branches: 15_000, members: 230_000, gatherings: 500_000 }
      : { branches: 148_880, members: 2_300_000, gatherings: 5_000_000 }
/** Each caller signs in once per round. */
const callers = options.small ? 30_000 : 60_000
const baselineConnections = 16

const execArgv = options.prof === undefined ? [] : ['--cpu-prof', '--cpu-prof-dir', options.prof]

if (parts.has('day')) {
  if (parts.size > 1) throw new Error('--only: day runs alone')
  const daySize = { ...size, cases, casesPerYear: options.small ? 320_000 : 3_200_000, reportMonths: options.small ? 1 : 3 }
  process.exit((await measureDay({ size: daySize, dataDir: options.data, skipNight: options['skip-night'], execArgv })) ? 0 : 1)
}

const projections = modules.flatMap((module) => module.projections ?? [])
const environment = await createBenchEnvironment(options.data)
const log = (line = '') => console.log(line)

try {
  const built = await buildProvince(environment.url, size)
  const took = caseParts.length === 0 ? 0 : await buildCases(environment, cases)
  if (took > 0) {
    built.push({ step: `${formatNumber(cases)} cases: ${(took / 60).toFixed(1)} minutes`, seconds: took })
    await vacuum(environment.url)
  }
  for (const { name, rebuilt } of await fillProjections(built.length > 0)) built.push({ step: name, seconds: rebuilt })
  const morning = parts.has('morning')
  const sustainedRounds = parts.has('hold') ? roundsForSustainedLoad(minutes, callers) : 0
  const measured = parts.has('check-ins') ? checkInRounds : 0
  const morningRounds = morning ? 2 * roundsForMorningPeak(minutes, callers) : 0
  const { rows, first } = await addCallers(environment, {
    members: callers,
    rounds: Math.max(1, measured + sustainedRounds + morningRounds),
  })
  if (caseParts.length > 0) await deleteEarlierCases(environment.url)
  await vacuum(environment.url)
  const server = await startServer(environment.dataDir, environment.url, { execArgv })
  const bare = await startBaseline(environment.url, baselineConnections)
  const generator = new LoadGenerator()
  const settler = new ProjectionMonitor(
    environment.url,
    projections.map(({ name }) => name),
  )
  const comparisonOptions = { turns: 5, seconds: 4, settle: () => settler.settle(), postmaster: await getPostmasterPid(environment.url) }
  try {
    log(
      `${formatNumber(size.branches)} branches, ${formatNumber(size.members)} members, ${formatNumber(size.gatherings)} gatherings. ${describeMachine()}\n`,
    )
    if (built.length > 0)
      log(
        `${formatTable(
          ['built', 'seconds'],
          built.map(({ step, seconds }) => [step, seconds.toFixed(1)]),
        )}\n`,
      )
    await settler.settle()
    if (parts.has('check-ins')) {
      await generator.give(rows)
      printComparisons(settler, await measureCheckIns(generator, { ours: server, bare }, first, comparisonOptions))
    }
    if (parts.has('simple')) {
      await generator.give(rows)
      printComparisons(settler, await measureSimple(generator, { ours: server, bare }, comparisonOptions))
    }
    if (parts.has('overview')) printLists('overview', await measureLists(generator, server, environment.url, overviewQueries, 1, 4))
    if (parts.has('lists')) {
      printLists('one caller', await measureLists(generator, server, environment.url, listQueries, 1, 3))
      printLists('four concurrent callers', await measureLists(generator, server, environment.url, listQueries, 4, 3))
    }
    if (parts.has('statistics')) log(`${await measureStatistics(server, environment.url)}\n\nload average ${loadAverage()}\n`)
    if (parts.has('cases')) {
      log(`${await measureCaseStorage(environment.url)}\n`)
      printLists('cases, one caller', await measureCaseLists(generator, server, environment.url, 3))
    }
    if (parts.has('intake'))
      printComparisons(settler, await measureCases(generator, { ours: server, bare }, environment.url, comparisonOptions))
    if (parts.has('burst')) printBurst(await measureBurst(generator, environment, server, rows))
    if (parts.has('hold')) {
      await generator.give(rows)
      printSustainedLoad(
        await measureSustainedCheckIns(generator, { ours: server, bare }, first + measured, { minutes, callers }, environment),
      )
    }
    if (morning) printMorningPeak(await measureMorning(server, rows, first + measured + sustainedRounds, minutes, environment.url))
    log(`Memory of the server at the end: ${residentMegabytes(server)} MB; load average ${loadAverage()}`)
  } finally {
    generator.stop()
    await settler.close()
    await Promise.all([server.stop(), bare.stop()])
  }
} finally {
  await environment.close()
}

/** Fills the projections from the records as a first start does, and marks all existing events as processed. */
async function fillProjections(needed: boolean): Promise<{ name: string; rebuilt: number }[]> {
  if (!needed) return []
  const pool = openOwnerPool(environment.url)
  const done: { name: string; rebuilt: number }[] = []
  for (const projection of projections) {
    const { name, refills } = projection
    const began = performance.now()
    // No benchmark reads the quality findings, and nearly every generated member would get some.
    if (refills === true && (options.duties || !name.startsWith('duties.')) && !name.startsWith('quality.'))
      await transact(pool, (ctx) => projection.reset(ctx))
    done.push({ name, rebuilt: (performance.now() - began) / 1000 })
  }
  for (const { name } of projections) {
    await transact(pool, (ctx) =>
      ctx.query(sql`
        insert into platform.projection (name, transaction, position)
        select ${name}, coalesce(max(transaction), '0'), coalesce(max(position), 0) from platform.event
        on conflict (name) do update set transaction = excluded.transaction, position = excluded.position`),
    )
  }
  await pool.end()
  return done.filter(({ rebuilt }) => rebuilt > 0.05)
}

function printComparisons({ behind }: ProjectionMonitor, pairs: [string, Comparison][]): void {
  log(
    formatTable(
      [
        '',
        'ours per second',
        'baseline per second',
        'ratio',
        'slowest second, ours / baseline',
        'p50',
        'p99',
        'CPU µs ours (server + PostgreSQL)',
        'CPU µs baseline',
      ],
      pairs.map(([name, pair]) => [
        name,
        formatNumber(medianRate(pair.ours)),
        formatNumber(medianRate(pair.bare)),
        formatRatio(medianRatio(pair)),
        [pair.ours, pair.bare].map((side) => formatNumber(Math.min(...side.map((turn) => turn.slowestSecond)))).join(' / '),
        formatMs(median(pair.ours.map((turn) => turn.p50))),
        formatMs(Math.max(...pair.ours.map((turn) => turn.p99))),
        formatCpuTime(pair.ours),
        formatCpuTime(pair.bare),
      ]),
    ),
  )
  log(`\nProjections were at most ${Math.max(...behind).toFixed(1)} s behind right after a run; load average ${loadAverage()}\n`)
}

function printLists(title: string, measured: [string, LoadResult][]): void {
  const rows = measured.map(([name, { ok, statuses, p50, p95, worst }]) => [
    name,
    `${formatNumber(ok)}${statuses[503] === undefined ? '' : `, ${statuses[503]} refused`}`,
    formatMs(p50),
    formatMs(p95),
    formatMs(worst),
  ])
  log(`${formatTable([title, 'responses', 'p50', 'p95', 'worst'], rows)}\n\nload average ${loadAverage()}\n`)
}

function printBurst({ quiet, during, burst }: { quiet: LoadResult; during: LoadResult; burst: LoadResult }): void {
  const line = (name: string, m: LoadResult) => [
    name,
    formatNumber(m.ok),
    formatNumber(m.perSecond),
    formatMs(m.p50),
    formatMs(m.p95),
    formatMs(m.p99),
  ]
  log(formatTable(['sign-in burst', 'answered', 'a second', 'p50', 'p95', 'p99'], [line('reads, quiet', quiet), line('reads, during the burst', during), line('sign-ins by password', burst)])) // prettier-ignore
  log(`\nAnswers of the burst by status: ${JSON.stringify(burst.statuses)}; load average ${loadAverage()}\n`)
}

function printMorningPeak({ online, replayed, again, rows, events, audits, twice, memory }: MorningPeakResult): void {
  const line = (name: string, m: LoadResult) => [
    name,
    formatNumber(m.ok),
    formatNumber(m.ok - m.repeated),
    formatNumber(m.perSecond),
    formatMs(m.p50),
    formatMs(m.p99),
  ]
  log(
    formatTable(
      ['a morning', 'acknowledged', 'not duplicates', 'a second', 'p50', 'p99'],
      [line('online', online), line('from offline outboxes', replayed), line('sent again', again)],
    ),
  )
  const firsts = [online, replayed, again].reduce((sum, m) => sum + m.ok - m.repeated, 0)
  log(
    `\nAcknowledged, without duplicates: ${formatNumber(firsts)}; on record ${formatNumber(rows)}, events ${formatNumber(events)}, audit rows ${formatNumber(audits)}; twice ${twice}.`,
  )
  log(
    `Statuses: ${JSON.stringify([online, replayed, again].map((m) => m.statuses))}; memory ${memory[0] ?? 0} to ${Math.max(...memory, 0)} MB; load average ${loadAverage()}\n`,
  )
}

function printSustainedLoad({
  measured,
  bare,
  slow,
  acknowledged,
  first,
  memory,
  rows: onRecord,
  events,
  audits,
  twice,
}: Awaited<ReturnType<typeof measureSustainedCheckIns>>): void {
  log(
    formatTable(
      ['sustained check-ins', 'ours', 'baseline, right after'],
      [
        ['minutes', ...[measured, bare].map(({ eachSecond }) => String(eachSecond.length / 60))],
        ['a second, on average', ...[measured, bare].map(({ perSecond }) => formatNumber(perSecond))],
        ['a second, slowest', ...[measured, bare].map(({ slowestSecond }) => formatNumber(slowestSecond))],
        [
          `seconds below ${formatNumber(minCheckInsPerSecond)}`,
          ...[measured, bare].map(({ eachSecond }, side) => `${slow[side]?.length ?? 0} of ${eachSecond.length}`),
        ],
        [
          'responses in each slow second (disk stall)',
          ...slow.map((side) => side.map(({ answered, stoodStill }) => `${formatNumber(answered)} (${stoodStill} ms)`).join(', ')),
        ],
        ['p99', ...[measured, bare].map(({ p99 }) => formatMs(p99))],
        ['acknowledged, and without duplicates', `${formatNumber(acknowledged)}, ${formatNumber(first)}`, ''],
        ['on record / events / audit rows', `${formatNumber(onRecord)} / ${formatNumber(events)} / ${formatNumber(audits)}`, ''],
        ['counted twice', String(twice), ''],
        [
          'memory, first / median / last / most',
          `${memory[0] ?? 0} / ${median(memory)} / ${memory.at(-1) ?? 0} / ${Math.max(...memory, 0)} MB`,
          '',
        ],
      ],
    ),
  )
  log()
}
