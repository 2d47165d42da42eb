/**
 * `npm run bench -- reading`: measures server and PostgreSQL CPU time per read on the demo's 30,000 members. A request that reads one row
 * shows the fixed cost of every request.
 *   --data <folder>  keeps the demo there for the next run
 *   --seconds <n>    duration of a run; each query has three runs
 *   --prof <folder>  writes a CPU profile of the server there
 */
import { parseArgs } from 'node:util'
import { createSessionToken, openPool, readSecrets, sql, transact } from '#platform'
import { LoadGenerator, buildRequest } from './load.ts'
import { getPostmasterPid, cpuTimeOf, postgresCpuTime } from './cpuTime.ts'
import { median } from './comparison.ts'
import { createBenchEnvironment, type BenchEnvironment } from './environment.ts'
import { startServer } from './server.ts'
import { describeMachine, formatMs, formatNumber, formatTable, formatRatio } from './table.ts'

const { values: options } = parseArgs({
  options: { data: { type: 'string' }, seconds: { type: 'string', default: '4' }, prof: { type: 'string' } },
})
const connections = 4
const runs = 3

/** The queries, each with the tree level of its callers. The first one is the one-row baseline. */
const queries: readonly { name: string; level: number; path: string }[] = [
  { name: 'baseline: the newest activity', level: 1, path: 'happenings?limit=1' },
  { name: 'members of the province: first 20', level: 1, path: 'members?limit=20' },
  { name: 'members of the province: 20 by name', level: 1, path: `members?limit=20&q=${encodeURIComponent('张')}` },
  { name: 'members of a county: first 20', level: 3, path: 'members?limit=20' },
  { name: 'members of a county: 20 by name', level: 3, path: `members?limit=20&q=${encodeURIComponent('张')}` },
  { name: 'overview of the province', level: 1, path: 'overview' },
  { name: 'overview of a county', level: 3, path: 'overview' },
]

const environment = await createBenchEnvironment(options.data)
try {
  const server = await startServer(environment.dataDir, environment.url, {
    demo: true,
    execArgv: options.prof === undefined ? [] : ['--cpu-prof', '--cpu-prof-dir', options.prof],
  })
  const generator = new LoadGenerator()
  try {
    const postmaster = await getPostmasterPid(environment.url)
    const cpuTimes = () => [cpuTimeOf(server.process.pid ?? 0), postgresCpuTime(postmaster)] as const
    const callers = await signIn(environment)
    const measured = new Map(queries.map(({ name }) => [name, [] as { server: number; postgres: number; p50: number }[]]))
    // The first run warms up the JIT compiler and the caches.
    for (let run = 0; run <= runs; run += 1) {
      for (const { name, level, path } of queries) {
        await generator.give(callers.filter((caller) => caller.level === level).map(({ row }) => row))
        const template = buildRequest('GET', `/api/organisations/{0}/${path}`, { cookie: 'yigongli={1}', 'x-device-id': '{2}' })
        const before = cpuTimes()
        const load = { port: server.port, template, connections, seconds: Number(options.seconds), from: 0, round: 0 }
        const { ok, p50, strange } = await generator.run(load)
        const after = cpuTimes()
        if (strange.length > 0) throw new Error(`${name}: ${strange.join('\n')}`)
        const each = (i: 0 | 1) => ((after[i] - before[i]) * 1000) / Math.max(1, ok)
        if (run > 0) measured.get(name)?.push({ server: each(0), postgres: each(1), p50 })
      }
    }
    const rows = [...measured].map(([name, all]) => {
      const of = (key: 'server' | 'postgres' | 'p50') => median(all.map((each) => each[key]))
      return { name, server: of('server'), postgres: of('postgres'), p50: of('p50') }
    })
    const baseline = (rows[0]?.server ?? 0) + (rows[0]?.postgres ?? 0)
    console.log(`${describeMachine()}\n`)
    console.log(
      formatTable(
        ['four concurrent callers', 'server µs', 'PostgreSQL µs', 'together', 'ratio to baseline', 'p50'],
        rows.map((row) => [
          row.name,
          formatNumber(row.server),
          formatNumber(row.postgres),
          formatNumber(row.server + row.postgres),
          formatRatio((row.server + row.postgres) / baseline),
          formatMs(row.p50),
        ]),
      ),
    )
  } finally {
    generator.stop()
    await server.stop()
  }
} finally {
  await environment.close()
}

/** Creates a session for each organisation department user. Row columns: organisation, token, device. */
async function signIn({ url, dataDir }: BenchEnvironment): Promise<{ level: number; row: string[] }[]> {
  const secrets = readSecrets(undefined, dataDir)
  const pool = openPool(url, 'owner', 1)
  try {
    return await transact(pool, async (ctx) => {
      const people = await ctx.query(sql<{ id: string; organisationId: string; level: number }>`
        select distinct on (p.account_id) p.account_id as id, o.id as "organisationId", length(o.path) - length(replace(o.path, '/', '')) as level
        from platform.post p join organisations.organisation o on o.id = p.node_id where p.role = 'ORG_DEPARTMENT' order by p.account_id`)
      const tokens = people.map(({ id }) => createSessionToken(secrets, id))
      await ctx.query(sql`
        insert into platform.session (id, account_id, token_hash, device_id, used_on, expires_at)
        select gen_random_uuid(), id, sha256(token::bytea), id, current_date, now() + interval '1 day'
        from unnest(${people.map(({ id }) => id)}::uuid[], ${tokens}::text[]) t(id, token)`)
      return people.map(({ id, organisationId, level }, n) => ({ level, row: [organisationId, tokens[n] ?? '', id] }))
    })
  } finally {
    await pool.end()
  }
}
