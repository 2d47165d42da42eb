/**
 * `npm run bench -- changes`: merges branches and moves a county, and times each until all records have followed. Prints Markdown.
 * Targets: a merger in 1 s, a county in a minute.
 *   --branches <n>  default: 150,000, each with 15 members and 10 meetings
 *   --data <folder> keeps the data for the next run
 */
import { randomUUID } from 'node:crypto'
import { parseArgs } from 'node:util'
import { carryOutChange, findNode, getTopOrganisation } from '#modules/directory/organisations'
import { type Context, type Node, onBehalfOf, type RawBuilder, sql, stepProjection, transact, readKeys } from '#platform'
import { dayOf } from '#rules'
import { secondsSince } from './api.ts'
import { createBenchEnvironment } from './environment.ts'
import { openApp } from './installation.ts'
import { buildProvince } from './province.ts'
import { describeMachine, formatNumber, formatTable } from './table.ts'

const { values } = parseArgs({ options: { branches: { type: 'string', default: '150000' }, data: { type: 'string' } } })
const branches = Number(values.branches)
if (!Number.isInteger(branches) || branches < 5000) throw new Error('--branches: a whole number, 5000 or more')
const environment = await createBenchEnvironment(values.data)
await buildProvince(environment.url, { branches, members: 15 * branches, gatherings: 10 * branches })
// Creates the key file if it is missing.
readKeys(undefined, environment.dataDir)
const app = await openApp(environment)

type Change = Parameters<typeof carryOutChange>[3]['change']

async function listNodes(ctx: Context, condition: RawBuilder<unknown>): Promise<Node[]> {
  const rows = await ctx.query(sql<{ id: string }>`select id from organisations.organisation o where dissolved_on is null and ${condition}`)
  return (await Promise.all(rows.map(({ id }) => findNode(ctx, id)))).filter((node) => node !== undefined)
}

/** Commits a change and applies the declared references. @param pick returns what changes, and how */
async function measure(name: string, pick: (ctx: Context) => Promise<[Node, Change]>): Promise<string[]> {
  const [node, change] = await transact(app.jobsPool, pick)
  const { members } = await transact(app.jobsPool, (ctx) =>
    ctx.get(sql<{ members: number }>`select count(*)::int as members from members.member where starts_with(path, ${node.path})`),
  )
  const began = performance.now()
  await transact(app.jobsPool, async (ctx) => {
    const today = dayOf(ctx.now)
    const post = { id: randomUUID(), role: 'ORG_DEPARTMENT', node: await getTopOrganisation(ctx), from: today, until: null } as const
    const document = { documentNo: randomUUID().slice(0, 8), decidedOn: today, effectiveOn: today, note: '', change }
    await ctx.as(onBehalfOf({ id: randomUUID() }, post), (part) => carryOutChange(part, node, randomUUID(), document))
  })
  const committed = secondsSince(began)
  for (const projection of app.projections.filter((each) => each.name === 'cascades.followChanges'))
    while ((await stepProjection(app.jobsPool, projection)).seen > 0);
  const total = secondsSince(began)
  return [name, formatNumber(members), `${committed.toFixed(2)} s`, `${total.toFixed(2)} s`, `${(total / committed).toFixed(1)} ×`]
}

async function pickMerger(ctx: Context): Promise<[Node, Change]> {
  const parentId = sql`(select parent_id from organisations.organisation where kind = 'BRANCH' and dissolved_on is null
    group by 1 having count(*) > 1 order by random() limit 1)`
  const [from, into] = await listNodes(ctx, sql`kind = 'BRANCH' and parent_id = ${parentId} limit 2`)
  if (from === undefined || into === undefined) throw new Error('no committee has two branches')
  return [from, { kind: 'MERGE', into: into.id }]
}

async function pickMove(ctx: Context): Promise<[Node, Change]> {
  const [county] = await listNodes(ctx, sql`kind = 'LOCAL_COMMITTEE' and county not like '%00' order by below desc limit 1`)
  const [parent] = await listNodes(
    ctx,
    sql`kind = 'LOCAL_COMMITTEE' and county like '%00' and parent_id is not null and id <> ${county?.parentId} limit 1`,
  )
  if (county === undefined || parent === undefined) throw new Error('the tree has no county or no second prefecture')
  return [county, { kind: 'MOVE', newParentId: parent.id }]
}

try {
  const rows: string[][] = []
  for (const round of [1, 2, 3]) rows.push(await measure(`Merger ${round}`, pickMerger))
  rows.push(await measure('The largest county moves', pickMove))
  console.log(`${describeMachine()}\n`)
  console.log(formatTable(['Change', 'Members', 'Committed in', 'All records followed after', 'Against the commit'], rows))
} finally {
  await app.close()
  await environment.close()
}
