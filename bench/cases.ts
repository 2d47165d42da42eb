/** Benchmarks with millions of cases: list latency, disk usage, and write throughput against the baseline server. */
import { type Context, openPool, sql, transact } from '#platform'
import { addDays, dayOf } from '#rules'
import { fakeIdentityNumber } from './caseload.ts'
import { measureList } from './lists.ts'
import { type LoadGenerator, type LoadResult, buildRequest, type TemplateRows } from './load.ts'
import { compareWithBaseline, type Comparison, type ComparisonOptions } from './comparison.ts'
import type { RunningServer } from './server.ts'
import { formatNumber, formatTable } from './table.ts'

async function asOwner<T>(url: string, work: (ctx: Context) => Promise<T>): Promise<T> {
  const pool = openPool(url, 'owner', 1, 600_000)
  try {
    return await transact(pool, work)
  } finally {
    await pool.end()
  }
}

/** Returns a Markdown table with the size of each case table, including indexes. */
export async function measureCaseStorage(url: string): Promise<string> {
  const sizes = await asOwner(url, (ctx) =>
    ctx.query(sql<{ name: string; rows: number; bytes: number }>`
      select relname as name, reltuples::bigint as rows, pg_total_relation_size(oid) as bytes from pg_class
      where relnamespace = 'cases'::regnamespace and relkind = 'r' and reltuples > 0 order by 1`),
  )
  const rowsIn = (name: string) => sizes.find((size) => size.name === name)?.rows ?? 0
  const [cases, packed] = [rowsIn('case'), rowsIn('packed')]
  const all = sizes.reduce((sum, { bytes }) => sum + bytes, 0)
  const line = (name: string, rows: string, bytes: number, of: number) => [name, rows, formatNumber(bytes / 1e6), formatNumber(bytes / of)]
  const having: Record<string, number> = { packed, entry: cases - packed }
  return formatTable(
    [
      `about ${formatNumber(cases)} cases, ${((100 * packed) / cases).toFixed(1)} % packed`,
      'rows',
      'MB with indexes',
      'bytes per case with such rows',
    ],
    [
      ...sizes.map(({ name, rows, bytes }) => line(`cases.${name}`, formatNumber(rows), bytes, having[name] ?? cases)),
      line('all', '', all, cases),
    ],
  )
}

/** SQL conditions that select the office `g` of each kind for a case `k`. */
const officeConditions = {
  station: sql`g.kind = 'STATION' and g.area_code = k.area_code and had`,
  township: sql`g.kind = 'SERVICE_CENTRE' and had`,
  'county department': sql`g.kind = 'DEPARTMENT' and had`,
  county: sql`g.kind = 'GOVERNMENT' and g.area_code = k.county || '000000'`,
  prefecture: sql`g.kind = 'GOVERNMENT' and g.area_code = left(k.county, 4) || '00000000'`,
  province: sql`g.kind = 'GOVERNMENT' and g.area_code = '530000000000'`,
}
type OfficeKind = keyof typeof officeConditions

/**
 * Samples cases of all years, each with an officer who requests it. Offices appear in proportion to their caseload. Every call draws a new
 * sample, so the rows are rarely cached.
 * Columns: office, case, device, token, county, village, path with `~` for `/`, number, name, surname.
 */
async function sampleCases(url: string, officeKind: OfficeKind, limit: number): Promise<TemplateRows> {
  const found = await asOwner(url, (ctx) =>
    ctx.query(sql<{ row: string[]; name: string }>`
      with k as materialized (
        select * from cases.case tablesample system (least(100, 100.0 * ${limit * 20}::int / (select reltuples from pg_class where oid = 'cases.case'::regclass)))
        where entries > 1 and key_sealed is not null and id::text not like '00000000-%' order by random() limit ${limit})
      select array[g.id::text, k.id::text, f.id::text, f.token, k.county, k.area_code, replace(g.path, '/', '~'), k.number] as row,
        (select name from cases.concerned c where c.county = k.county and c.case_id = k.id) as name
      from k cross join lateral (select array(select node_id from cases.turn t where t.county = k.county and t.case_id = k.id) as offices offset 0) o
      join agencies.agency g on g.area_code = any(array[k.area_code, rpad(left(k.area_code, 9), 12, '0'), rpad(k.county, 12, '0'), rpad(left(k.county, 4), 12, '0'), '530000000000'])
      cross join lateral (select g.id = any(o.offices) as had) h join bench.officer f on f.node_id = g.id where ${officeConditions[officeKind]} order by random()`),
  )
  return found.map(({ row, name }) => [...row, encodeURIComponent(name), encodeURIComponent(name.slice(0, 1))])
}

const officerHeaders = { cookie: 'yigongli={3}', 'x-device-id': '{2}' }

const offices: OfficeKind[] = ['station', 'township', 'county department']
const governments: OfficeKind[] = ['county', 'prefecture', 'province']
const lists: [name: string, path: string, askers: OfficeKind[]][] = [
  ['pending cases', 'cases', offices],
  ['all cases', 'cases?view=all', offices],
  ['opened this month', 'cases?view=opened', [...offices, ...governments]],
  ['by number', 'cases?q={7}', [...offices, ...governments]],
  ['by name', 'cases?q={8}', [...offices, ...governments]],
  ['by surname alone', 'cases?q={9}', [...offices, ...governments]],
  ['by place', 'cases?view=all&area={5}', offices],
  ['opening one', 'cases/{1}', offices],
  ['overview: 今天', 'cases-counted', offices],
  ['overview: the screen', 'governance', governments],
]

/** Measures the latency of each list for each kind of office, one request at a time. */
export async function measureCaseLists(generator: LoadGenerator, server: RunningServer, url: string, seconds: number) {
  const measured: [name: string, LoadResult][] = []
  for (const officeKind of [...offices, ...governments]) {
    const rows = await sampleCases(url, officeKind, 3000)
    for (const [n, [name, path]] of lists.filter(([, , who]) => who.includes(officeKind)).entries()) {
      // Start each list at different cases. Limit the rows, because an account may read only 100 different pages a day (`handleAuditedRead`)
      // and the province has only one head.
      const own = [...rows.slice((n * rows.length) / 10), ...rows]
      await generator.give(own.slice(0, { prefecture: 120, province: 30 }[officeKind as string] ?? 1000))
      const template = buildRequest('GET', `/api/organisations/{0}/${path}`, officerHeaders)
      measured.push([`${officeKind}: ${name}`, await measureList(generator, server, { name, template, connections: 1, seconds })])
    }
  }
  return measured
}

const person = { name: '李老根', identityNumber: '{7}', phone: '' }

/** Applicants per round. */
const callers = 4000

/**
 * Deletes the cases of earlier runs, so that every run starts with the same data. A run leaves thousands of open cases, about a month of
 * the province's intake.
 */
export async function deleteEarlierCases(url: string): Promise<void> {
  const isOfRun = (id: string) => sql`${sql.ref(id)} < '00000001-0000-0000-0000-000000000000'`
  await asOwner(url, async (ctx) => {
    for (const part of ['cases.entry', 'cases.turn', 'cases.concerned'])
      await ctx.query(
        sql`delete from ${sql.table(part)} where (county, case_id) in (select county, id from cases.case k where ${isOfRun('k.id')})`,
      )
    await ctx.query(sql`delete from cases.case where ${isOfRun('id')}`)
  })
}

/** Measures opening a case at a counter and taking a step, each against the same statements in the baseline server. */
export async function measureCases(
  generator: LoadGenerator,
  servers: { ours: RunningServer; bare: RunningServer },
  url: string,
  options: ComparisonOptions,
): Promise<[name: string, Comparison][]> {
  // Ids are derived from the round, so each run reserves its own rounds.
  const { round } = await asOwner(url, async (ctx) => {
    await ctx.query(sql`create sequence if not exists bench.round increment 64`)
    return ctx.get(sql<{ round: number }>`select nextval('bench.round') as round`)
  })
  const baselineRound = round + 24
  const counters = await sampleCases(url, 'township', callers)
  const rows = Array.from({ length: callers }, (_, n) =>
    (counters[n % counters.length] ?? []).with(1, String(n).padStart(12, '0')).with(7, fakeIdentityNumber(n * 397 + round)),
  )
  await generator.give(rows)
  const id = `00000000-0000-7000-b{r}-{1}`
  const answers = { person, kinds: ['LIVING'], grade: '3', lowIncome: true, account: '6230000000001234' }
  const open = buildRequest('PUT', `/api/organisations/{0}/cases/${id}`, officerHeaders, {
    procedure: 'disability-subsidy',
    version: 1,
    areaCode: '{5}',
    answers,
  })
  const opening = await compareWithBaseline(
    generator,
    { server: servers.ours, template: open, round },
    {
      server: servers.bare,
      template: buildRequest('PUT', `/case-alike/{4}/${id}/{0}/{6}/{2}`, {}, { answers, areaCode: '{5}' }),
      round: baselineRound,
    },
    options,
  )
  // Each server works on the cases it has just opened. The step changes the date of a visit, which can be repeated without limit.
  const opened = Math.min(callers, ...[opening.ours, opening.bare].map((side) => side.at(-1)?.next ?? 0))
  await generator.give(rows.slice(0, opened))
  const soon = addDays(dayOf(new Date()), 3)
  const openedIn = (of: number) => `00000000-0000-7000-b${of.toString(16).padStart(3, '0')}-{1}`
  const step = (name: string, entry: string, day?: string) =>
    buildRequest('PUT', `/api/organisations/{0}/cases/${openedIn(round)}/steps/${entry}`, officerHeaders, {
      step: name,
      answers: day === undefined ? {} : { visitOn: day },
      seen: 1000,
    })
  for (const [name, entry, day] of [
    ['accept', '10000000-0000-7000-b{r}-{1}'],
    ['plan', '20000000-0000-7000-b{r}-{1}', soon],
  ] as const) {
    const once = { port: servers.ours.port, template: step(name, entry, day), connections: 16, seconds: 2, round }
    for (let from = 0; from < opened;) from = (await generator.run({ ...once, from })).next
  }
  const taking = await compareWithBaseline(
    generator,
    { server: servers.ours, template: step('move', '30000000-0000-7000-b{r}-{1}', soon), round },
    {
      server: servers.bare,
      template: buildRequest(
        'PUT',
        `/step-alike/{4}/${openedIn(baselineRound)}/{0}/{6}/{2}`,
        {},
        { areaCode: '{5}', answers: { visitOn: soon } },
      ),
      round: baselineRound,
    },
    options,
  )
  return [
    ['write: open a case at a counter, against the same statements one by one', opening],
    ['write: take a step, against the same statements one by one', taking],
  ]
}
