/** The demo has records of every module, so its data shows a reference or a file that no table declares. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { carryOutChange, findNode } from '#modules/directory/organisations'
import { type App, type Context, onBehalfOf, platformTables, type RawBuilder, sql, stepProjection, transact } from '#platform'
import { dayOf } from '#rules'
import { waitForOpenTransactions } from '#test-app'
import { modules } from '../modules.ts'
import { openYigongli } from '../open.ts'
import { copyDemo, type DemoCopy } from './harness/demoCopy.ts'
import { findHoldFaults } from './harness/fileHolds.ts'

const tables = [...platformTables, ...modules.flatMap((module) => module.tables)]
let demo: DemoCopy
let app: App

beforeAll(async () => {
  demo = await copyDemo()
  app = await openYigongli(demo.config, demo.url, undefined, { isMigrated: true })
})
afterAll(async () => {
  await app.close()
  await demo.close()
})

/** Finds the columns of these types that pass a test. @param hasMatch gets a query for the column's values as text, named `value` */
async function findColumns(
  ctx: Context,
  types: string,
  hasMatch: (values: RawBuilder<{ value: string }>) => Promise<boolean>,
): Promise<[string, string][]> {
  const columns = await ctx.query(sql<{ table: string; column: string }>`
    select t.name as table, a.attname::text as column from unnest(${tables.map(({ table }) => table)}::text[]) t (name)
    join pg_attribute a on a.attrelid = t.name::regclass and a.atttypid = any(${types}::regtype[]) and not a.attisdropped`)
  const found: [string, string][] = []
  for (const { table, column } of columns)
    if (await hasMatch(sql`select ${sql.ref(column)}::text as value from ${sql.table(table)} where ${sql.ref(column)} is not null`))
      found.push([table, column])
  return found
}

/** Finds the columns that have one of the selected ids, also inside an array or JSON. */
const findColumnsWith = (selectIds: RawBuilder<{ id: string }>): Promise<[string, string][]> =>
  transact(app.jobsPool, async (ctx) => {
    const known = new Set((await ctx.query(selectIds)).map(({ id }) => id))
    return findColumns(ctx, '{uuid,uuid[],jsonb}', async (values) =>
      (await ctx.query(values)).some(({ value }) =>
        value.match(/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g)?.some((id) => known.has(id)),
      ),
    )
  })

const declarationOf = ([table, column]: [string, string]) => tables.find((each) => each.table === table)?.references?.[column]

test('every column that holds the id of an organisation or an agency is declared', async () => {
  const found = await findColumnsWith(sql`select id from organisations.organisation union all select id from agencies.agency`)
  expect(found.length).toBeGreaterThan(80)
  expect(found.filter((column) => declarationOf(column) === undefined).map((column) => column.join('.'))).toEqual([])
})

test('every column that holds the id of a member, a person or an account is declared', async () => {
  const found = await findColumnsWith(
    sql`select id from members.member union all select id from persons.person union all select id from platform.account`,
  )
  expect(found.length).toBeGreaterThan(60)
  const undeclared = found.filter((column) => declarationOf(column) === undefined).map((column) => column.join('.'))
  expect(undeclared.filter((column) => !['persons.person.id', 'members.member.id'].includes(column))).toEqual([])
})

test('every upload of the demo is held', async () => {
  expect(await findHoldFaults(app, modules)).toEqual([])
})

test('after a county moves to another prefecture, only columns of past paths have its old path', async () => {
  const oldPath = await transact(app.jobsPool, async (ctx) => {
    const find = async (county: string) => {
      const { id } = await ctx.get(
        sql<{ id: string }>`select id from organisations.organisation where kind = 'LOCAL_COMMITTEE' and county = ${county}`,
      )
      return (await findNode(ctx, id)) ?? expect.unreachable()
    }
    const [top, node, parent] = [await find('530000'), await find('532530'), await find('530600')]
    const today = dayOf(ctx.now)
    const caller = onBehalfOf({ id: randomUUID() }, { id: randomUUID(), role: 'ORG_DEPARTMENT', node: top, from: today, until: null })
    const document = {
      documentNo: '云组1号',
      decidedOn: today,
      effectiveOn: today,
      note: '',
      change: { kind: 'MOVE' as const, newParentId: parent.id },
    }
    await ctx.as(caller, (part) => carryOutChange(part, node, randomUUID(), document))
    return node.path
  })
  const findStale = async () => {
    const found = await transact(app.jobsPool, (ctx) =>
      findColumns(
        ctx,
        '{text}',
        async (values) => (await ctx.find(sql`select from (${values}) v where starts_with(value, ${oldPath}) limit 1`)) !== undefined,
      ),
    )
    return found.filter((column) => declarationOf(column)?.to !== 'pastPath').map((column) => column.join('.'))
  }
  const projection = app.projections.find(({ name }) => name === 'cascades.followChanges') ?? expect.unreachable()
  await waitForOpenTransactions(demo.url)
  while ((await stepProjection(app.jobsPool, projection)).seen > 0);
  expect(await findStale()).toEqual([])
})
