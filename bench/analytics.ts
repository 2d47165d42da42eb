/**
 * `npm run bench -- analytics`: builds the facts of a province's tree from real tables, compares a question with the same query on those
 * tables, then replaces the facts by synthetic ones of full size and asks a mix of questions. Prints Markdown in about six minutes.
 */
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import type { z } from 'zod'
import { Question } from '#contract/data/question'
import { answerQuestion, assertSubjectsReady, getSubject } from '#modules/data/analytics'
import { agencies } from '#modules/directory/agencies'
import { findNodes } from '#modules/directory/organisations'
import {
  type App,
  catchUp,
  type Context,
  createHookRegistry,
  type Node,
  openPool,
  type RawBuilder,
  readKeys,
  sql,
  transact,
  withHooks,
} from '#platform'
import { categories } from '#procedures/services'
import { modules } from '../server/modules.ts'
import { runJobToEnd } from '../server/test/harness/passTime.ts'
import { createBenchEnvironment } from './environment.ts'
import { openApp } from './installation.ts'
import { buildProvince } from './province.ts'
import { describeMachine, formatMs, formatNumber, formatRatio, formatTable } from './table.ts'

type Row = [measure: string, result: string, target: string]
type QuestionInput = z.input<typeof Question>

const stored = { branches: 150_000, members: 460_000, gatherings: 500_000 }
const fullSize = { members: 2_300_000, meetings: 5_000_000, services: 32_000_000 }

const environment = await createBenchEnvironment()
const { dataDir, url } = environment
const location = { dataDir, files: { bucket: undefined } }
let app: App
const within = <T>(work: (ctx: Context) => Promise<T>) => transact(app.jobsPool, work)
const query = <Result>(statement: RawBuilder<Result>) => within((ctx) => ctx.query(statement))
/** The asker has no post, so small groups are hidden, which is the slower case. */
const ask = (node: Node, question: QuestionInput) => answerQuestion({ within, ...location, node, isPublic: true }, Question.parse(question))

async function time(work: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now()
  await work()
  return performance.now() - startedAt
}
const percentile = (values: readonly number[], share: number) => values.toSorted((a, b) => a - b)[Math.ceil(values.length * share) - 1] ?? 0
const medianOfThree = async (work: () => Promise<unknown>) => percentile([await time(work), await time(work), await time(work)], 0.5)

/** The tables were analysed while empty, so the planner would choose nested loops. */
async function seedAgencies(): Promise<void> {
  const pool = withHooks(openPool(url, 'owner', 1, 600_000), createHookRegistry(modules))
  await transact(pool, async (ctx) => {
    await ctx.query(sql`set local enable_nestloop = off`)
    await agencies.seed?.(ctx, {} as never)
    await ctx.query(sql`analyze`)
  })
  await pool.end()
}

async function measureBuild(): Promise<Row> {
  await within((ctx) => assertSubjectsReady(ctx, location, Object.keys(fullSize).map(getSubject))).catch(() => {})
  const milliseconds = await time(() => runJobToEnd(app, 'analytics.refresh'))
  return [
    `first build from ${formatNumber(stored.members)} members and ${formatNumber(stored.gatherings)} meetings`,
    `${(milliseconds / 1000).toFixed(0)} s`,
    '',
  ]
}

/** The SQL uses today's tree, which spares it the history that the answer follows. */
async function compareWithSource(top: Node): Promise<Row[]> {
  const pairs: [string, QuestionInput, RawBuilder<unknown>][] = [
    [
      'members by county and education',
      { subject: 'members', metrics: ['members'], dimensions: ['county', 'education'] },
      sql`select o.county, left(m.education, 1), count(*) from members.affiliation a join members.member m on m.county = a.county and m.id = a.member_id
        join organisations.organisation o on o.id = a.organisation_id where a.valid_to is null and m.joined_on <= platform.today() group by cube (1, 2)`,
    ],
    [
      'theme days by county and month',
      { subject: 'meetings', metrics: ['themeDays'], dimensions: ['county', 'month'], period: 'LAST_12_MONTHS' },
      sql`select g.county, date_trunc('month', g.held_on), count(*) from meetings.gathering g join meetings.segment s on s.county = g.county and s.gathering_id = g.id
        where g.state in ('CONFIRMED', 'ARCHIVED') and s.valid and s.kind = 'THEME_DAY' and g.held_on > platform.today() - 365 group by cube (1, 2)`,
    ],
  ]
  const rows: Row[] = []
  for (const [name, question, statement] of pairs) {
    const [facts, source] = [await medianOfThree(() => ask(top, question)), await medianOfThree(() => query(statement))]
    rows.push([
      `${name}, against SQL on those tables`,
      `${formatRatio(source / facts)} (${formatMs(facts)} and ${formatMs(source)})`,
      '10 ×',
    ])
  }
  return rows
}

/** Overwrites the facts of each county with random ones at its real nodes, over six years. @returns the bytes written */
async function writeSyntheticFacts(): Promise<number> {
  const connection = await (await DuckDBInstance.create(':memory:')).connect()
  const now = new Date().getFullYear() * 12 + new Date().getMonth()
  const pick = (salt: number, values: readonly string[]) =>
    `[${values.map((value) => `'${value}'`).join()}][1 + (hash(i, ${salt}) % ${values.length})::int]`
  const number = (salt: number, below: number) => `(hash(i, ${salt}) % ${below})::int`
  const sums = (names: Record<string, string>) =>
    Object.entries(names)
      .map(([name, value]) => `(${value})::double as ${name}`)
      .join()
  const columns = {
    members: `${now} - ${number(1, 300)} as month, 999999 as until, ${now} - 240 - ${number(2, 720)} as born, ${pick(3, ['1', '2'])} as gender,
      ${pick(4, ['01', '07', '14', '16', '18'])} as ethnicity, ${pick(5, ['1', '2', '3', '6', '7', '8'])} as education, 'RURAL' as sector, 'FULL' as stage, 1::double as n`,
    meetings: `${now} - ${number(1, 24)} as month, 1 + ${number(7, 28)} as day, ${pick(2, ['ONSITE', 'HYBRID', 'ONLINE'])} as mode, 'RURAL' as sector,
      ${sums({ n: '1', required: number(3, 2), theme_day: number(4, 2), expected: `20 + ${number(5, 9)}`, present: `12 + ${number(6, 9)}` })}`,
    services: `${now} - ${number(1, 72)} as month, 1 + ${number(7, 28)} as day, ${pick(2, categories)} as category,
      ${sums({ opened: '1', closed: '1', days: number(3, 20), trips: number(4, 3), saved: `2000 * ${number(4, 3)}` })}`,
  }
  let bytes = 0
  for (const [subject, total] of Object.entries(fullSize)) {
    const table =
      subject === 'services' ? sql`agencies.agency where kind = 'STATION'` : sql`organisations.organisation where kind = 'BRANCH'`
    const counties = await query(
      sql<{ county: string; nodes: string[] }>`select county, array_agg(uuid_hash_extended(id, 0)::text) as nodes from ${table} group by 1`,
    )
    const nodeCount = counties.reduce((sum, { nodes }) => sum + nodes.length, 0)
    for (const { county, nodes } of counties) {
      const [file, count] = [`${subject}-${county}-${crypto.randomUUID()}.parquet`, Math.round((total * nodes.length) / nodeCount)]
      await connection.run(`copy (
        select node, ${columns[subject as keyof typeof columns]} from range(${count}) r(i)
        join (select unnest([${nodes.join()}])::bigint as node, unnest(range(${nodes.length})) as n) x on x.n = hash(i) % ${nodes.length} order by month, node)
        to '${join(dataDir, 'analytics', file)}' (format parquet, compression zstd, row_group_size 65536)`)
      await query(sql`update analytics.partition set file = ${file} where dataset = ${subject} and county = ${county}`)
      bytes += (await stat(join(dataDir, 'analytics', file))).size
    }
  }
  connection.closeSync()
  return bytes
}

const mix: QuestionInput[] = [
  { subject: 'members', metrics: ['members', 'womenShare', 'youngShare'], compare: ['lastYear', 'previous'] },
  { subject: 'members', metrics: ['young'], dimensions: ['township'], compare: ['lastYear'] },
  { subject: 'members', metrics: ['members'], dimensions: ['unit', 'education'] },
  { subject: 'members', metrics: ['members'], dimensions: ['month'], period: 'LAST_12_MONTHS' },
  { subject: 'meetings', metrics: ['themeDays'], dimensions: ['county'] },
  { subject: 'meetings', metrics: ['meetings', 'attendanceRate'], dimensions: ['unit'], compare: ['lastYear'] },
  { subject: 'meetings', metrics: ['activeOrganisations'], dimensions: ['month'], period: 'LAST_12_MONTHS' },
  { subject: 'services', metrics: ['opened'], dimensions: ['county', 'category'] },
  { subject: 'services', metrics: ['closed', 'saved'], dimensions: ['month'], period: 'LAST_12_MONTHS', compare: ['lastYear'] },
  {
    subject: 'services',
    metrics: ['closed'],
    dimensions: ['year'],
    period: { from: `${new Date().getFullYear() - 5}-01`, until: `${new Date().getFullYear()}-12` },
  },
]

async function measureMix(levels: Record<string, Node[]>): Promise<Row[]> {
  const rows: Row[] = []
  const all: number[] = []
  for (const [level, nodes] of Object.entries(levels)) {
    const times: number[] = []
    for (const node of nodes) for (const question of mix) times.push(await time(() => ask(node, question)))
    all.push(...times)
    rows.push([
      `${level}: median and slowest of ${times.length} questions`,
      `${formatMs(percentile(times, 0.5))}, ${formatMs(percentile(times, 1))}`,
      '',
    ])
  }
  return [...rows, [`p95 of all ${all.length} questions`, formatMs(percentile(all, 0.95)), '1 s']]
}

/** One member of each county changes; the job runs once a minute. */
async function measureRefresh(): Promise<Row> {
  const listFiles = async () => (await query(sql<{ file: string }>`select file from analytics.partition`)).map(({ file }) => file)
  const before = new Set(await listFiles())
  await within(async (ctx) => {
    const changed = await ctx.query(sql<{ county: string; nodeId: string; path: string; subjectId: string }>`
      select distinct on (county) county, organisation_id as node_id, path, id as subject_id from members.member`)
    for (const member of changed) ctx.emit({ type: 'members.member.changed', ...member })
  })
  const milliseconds = await time(async () => {
    await catchUp(
      app.jobsPool,
      app.projections.filter(({ name }) => name.startsWith('analytics.')),
    )
    await runJobToEnd(app, 'analytics.refresh')
  })
  const replaced = (await listFiles()).filter((file) => !before.has(file)).length
  if (replaced === 0) throw new Error('the refresh replaced no file')
  return [
    `age of a change in each of ${replaced} counties: a minute’s wait and the refresh`,
    `${(60 + milliseconds / 1000).toFixed(0)} s`,
    '300 s',
  ]
}

try {
  readKeys(undefined, dataDir)
  await buildProvince(url, stored)
  await seedAgencies()
  app = await openApp(environment)
  const committees = (which: RawBuilder<unknown>, limit: number) =>
    within(async (ctx) => {
      const found = await ctx.query(
        sql<{
          id: string
        }>`select id from organisations.organisation where kind = 'LOCAL_COMMITTEE' and ${which} order by county limit ${limit}`,
      )
      return findNodes(
        ctx,
        found.map(({ id }) => id),
      )
    })
  const levels = {
    province: await committees(sql`parent_id is null`, 1),
    prefectures: await committees(sql`parent_id is not null and county like '%00'`, 3),
    counties: await committees(sql`county not like '%00'`, 6),
  }
  const rows: Row[] = [await measureBuild(), ...(await compareWithSource(levels.province[0] as Node))]
  rows.push(['synthetic facts of full size, on disk', `${((await writeSyntheticFacts()) / 1e6).toFixed(0)} MB`, ''])
  let peak = 0
  const sampler = setInterval(() => (peak = Math.max(peak, process.memoryUsage.rss())), 20)
  rows.push(...(await measureMix(levels)), await measureRefresh())
  clearInterval(sampler)
  rows.push(['peak memory of the whole process meanwhile', `${(peak / 1e6).toFixed(0)} MB`, '1 GB extra'])
  console.log(`${describeMachine()}\n\n${formatTable(['measure', 'result', 'target'], rows)}`)
  await app.close()
} finally {
  await environment.close()
}
