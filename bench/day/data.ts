/** Generates the province of the day benchmark. Each step runs once for a data folder. */
import { analytics, assertSubjectsReady, subjects } from '#modules/data/analytics'
import { type App, type Context, markEventsRead, readSecrets, sql, transact } from '#platform'
import { itemsOn } from '#procedures/definitions'
import { dayOf } from '#rules'
import { modules } from '../../server/modules.ts'
import { runJobToEnd } from '../../server/test/harness/passTime.ts'
import { secondsSince } from '../api.ts'
import { replacePlaceholders } from '../callers.ts'
import { buildCases } from '../caseload.ts'
import { type BenchEnvironment, openOwnerPool } from '../environment.ts'
import { openApp } from '../installation.ts'
import { buildProvince, type ProvinceSize, vacuum } from '../province.ts'
import { buildReports } from '../reportData.ts'

export interface DaySize extends ProvinceSize {
  cases: number
  /** The cases of one year. More cases make the history longer, not the months busier. */
  casesPerYear: number
  /** The history of residents' reports, at 139,000 a month. */
  reportMonths: number
}

type Step = [name: string, work: () => Promise<unknown>]

const projections = modules.flatMap((module) => module.projections ?? [])

async function asOwner<T>(url: string, work: (ctx: Context) => Promise<T>): Promise<T> {
  const pool = openOwnerPool(url)
  return transact(pool, work).finally(() => pool.end())
}

/** Gives every branch a secretary, who gets its reminders. */
async function addSecretaries(ctx: Context): Promise<void> {
  const branches = sql`(select id as branch_id, md5(id::text || 'secretary')::uuid as id from organisations.organisation where kind = 'BRANCH') b`
  await ctx.query(sql`
    insert into platform.account (id, name, phone_hash, phone_sealed) select id, '书记', sha256(uuid_send(id)), '\\x00' from ${branches}`)
  await ctx.query(sql`
    insert into platform.post (id, account_id, role, node_id, from_day) select id, id, 'BRANCH_SECRETARY', branch_id, '2020-01-01' from ${branches}`)
}

/** Offers the example service items, which brings the catalogue to 4,760. */
async function offerExampleItems(ctx: Context): Promise<void> {
  const examples = itemsOn(dayOf(ctx.now)).flatMap((item) => (item.example ? [{ ...item, example: undefined, version: 2 }] : []))
  await ctx.query(sql`
    insert into services.version (code, version, from_day, item, amendment_id, source, by_name, content_hash)
    select item ->> 'code', 2, (item ->> 'from')::date, item, gen_random_uuid(), 'bench', 'bench', '' from json_array_elements(${JSON.stringify(examples)}::json) item`)
}

async function buildFacts(app: App): Promise<void> {
  // Asking activates the subjects, and then fails because they are not ready.
  await transact(app.jobsPool, (ctx) => assertSubjectsReady(ctx, app.services, subjects).catch(() => {}))
  await runJobToEnd(app, `${analytics.name}.refresh`)
}

export function listSteps(environment: BenchEnvironment, size: DaySize): Step[] {
  const { url, dataDir } = environment
  const refill = (projection: (typeof projections)[number]): Step => [
    projection.name,
    () => asOwner(url, (ctx) => projection.reset(ctx).then(() => ctx.query(sql`analyze duties.duty, overview.own, overview.rollup`))),
  ]
  return [
    ['organisations, members and meetings', () => buildProvince(url, size)],
    ['secretaries', () => asOwner(url, addSecretaries)],
    ['service items', () => asOwner(url, offerExampleItems)],
    ['cases', () => buildCases(environment, size.cases, size.cases / size.casesPerYear)],
    ['reports', () => asOwner(url, (ctx) => buildReports(ctx, dataDir, size.reportMonths))],
    ['placeholders', () => asOwner(url, (ctx) => replacePlaceholders(ctx, readSecrets(undefined, dataDir)))],
    ['statistics', () => vacuum(url)],
    ...projections.filter(({ refills }) => refills === true).map(refill),
    ['event cursors', () => asOwner(url, (ctx) => markEventsRead(ctx, projections))],
    ['vacuum', () => vacuum(url)],
    ['analytics facts', () => openApp(environment).then((app) => buildFacts(app).finally(() => app.close()))],
  ]
}

/** Runs a step unless the data folder has it. @returns its duration in seconds, whenever it ran */
export async function runStepOnce(url: string, [name, work]: Step): Promise<number> {
  const done = await asOwner(url, async (ctx) => {
    await ctx.query(sql`create schema if not exists bench`)
    await ctx.query(sql`create table if not exists bench.step (name text primary key, seconds float8 not null)`)
    return ctx.find(sql<{ seconds: number }>`select seconds from bench.step where name = ${name}`)
  })
  if (done !== undefined) return done.seconds
  const start = performance.now()
  await work()
  const seconds = secondsSince(start)
  await asOwner(url, (ctx) => ctx.query(sql`insert into bench.step values (${name}, ${seconds})`))
  console.error(`generated: ${name}, ${seconds.toFixed(0)} s`)
  return seconds
}
