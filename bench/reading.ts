/**
 * `npm run bench:reading`: measures server and PostgreSQL CPU time per read on the demo's 30,000 members. A request that reads one row
 * shows the fixed cost of every request.
 *   --data <folder>  keeps the demo there for the next run
 *   --seconds <n>    duration of a run; each query has three runs
 *   --prof <folder>  writes a CPU profile of the server there
 */
import { parseArgs } from 'node:util'
import { makeToken, openPool, readSecrets, sql, transact } from '#platform'
import { Generator, request } from './load.ts'
import { postmasterOf, processorOf, processorOfPostgres } from './meter.ts'
import { median } from './pair.ts'
import { openPlace, type Place } from './place.ts'
import { startServer } from './server.ts'
import { machine, milliseconds, number, table, times } from './table.ts'

const { values: asked } = parseArgs({
  options: { data: { type: 'string' }, seconds: { type: 'string', default: '4' }, prof: { type: 'string' } },
})
const connections = 4
const turns = 3

/** The queries, each with the tree level of its callers. The first one is the one-row baseline. */
const questions: readonly { name: string; level: number; path: string }[] = [
  { name: 'baseline: the newest activity', level: 1, path: 'happenings?limit=1' },
  { name: 'members of the province: first 20', level: 1, path: 'members?limit=20' },
  { name: 'members of the province: 20 by name', level: 1, path: `members?limit=20&q=${encodeURIComponent('张')}` },
  { name: 'members of a county: first 20', level: 3, path: 'members?limit=20' },
  { name: 'members of a county: 20 by name', level: 3, path: `members?limit=20&q=${encodeURIComponent('张')}` },
  { name: 'overview of the province', level: 1, path: 'overview' },
  { name: 'overview of a county', level: 3, path: 'overview' },
]

const place = await openPlace(asked.data)
try {
  const server = await startServer(place.dataDir, place.url, {
    demo: true,
    execArgv: asked.prof === undefined ? [] : ['--cpu-prof', '--cpu-prof-dir', asked.prof],
  })
  const generator = new Generator()
  try {
    const postmaster = await postmasterOf(place.url)
    const used = () => [processorOf(server.process.pid ?? 0), processorOfPostgres(postmaster)] as const
    const askers = await signIn(place)
    const measured = new Map(questions.map(({ name }) => [name, [] as { server: number; postgres: number; p50: number }[]]))
    // The first run warms up the JIT compiler and the caches.
    for (let turn = 0; turn <= turns; turn += 1) {
      for (const { name, level, path } of questions) {
        await generator.give(askers.filter((asker) => asker.level === level).map(({ row }) => row))
        const template = request('GET', `/api/organisations/{0}/${path}`, { cookie: 'yigongli={1}', 'x-device-id': '{2}' })
        const before = used()
        const load = { port: server.port, template, connections, seconds: Number(asked.seconds), from: 0, round: 0 }
        const { ok, p50, strange } = await generator.run(load)
        const after = used()
        if (strange.length > 0) throw new Error(`${name}: ${strange.join('\n')}`)
        const each = (i: 0 | 1) => ((after[i] - before[i]) * 1000) / Math.max(1, ok)
        if (turn > 0) measured.get(name)?.push({ server: each(0), postgres: each(1), p50 })
      }
    }
    const rows = [...measured].map(([name, all]) => {
      const of = (key: 'server' | 'postgres' | 'p50') => median(all.map((each) => each[key]))
      return { name, server: of('server'), postgres: of('postgres'), p50: of('p50') }
    })
    const floor = (rows[0]?.server ?? 0) + (rows[0]?.postgres ?? 0)
    console.log(`${machine()}\n`)
    console.log(
      table(
        ['four concurrent callers', 'server µs', 'PostgreSQL µs', 'together', 'ratio to baseline', 'p50'],
        rows.map((row) => [
          row.name,
          number(row.server),
          number(row.postgres),
          number(row.server + row.postgres),
          times((row.server + row.postgres) / floor),
          milliseconds(row.p50),
        ]),
      ),
    )
  } finally {
    generator.stop()
    await server.stop()
  }
} finally {
  await place.close()
}

/** Creates a session for each organisation department user. Row columns: organisation, token, device. */
async function signIn({ url, dataDir }: Place): Promise<{ level: number; row: string[] }[]> {
  const secrets = readSecrets(undefined, dataDir)
  const pool = openPool(url, 'owner', 1)
  try {
    return await transact(pool, async (ctx) => {
      const people = await ctx.query(sql<{ id: string; organisationId: string; level: number }>`
        select distinct on (p.account_id) p.account_id as id, o.id as "organisationId", length(o.path) - length(replace(o.path, '/', '')) as level
        from platform.post p join organisations.organisation o on o.id = p.node_id where p.role = 'ORG_DEPARTMENT' order by p.account_id`)
      const tokens = people.map(({ id }) => makeToken(secrets, id))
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
