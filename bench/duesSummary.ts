/**
 * `npm run bench -- dues`: times the dues summary of a province of 130,000 branches, under row-level security and with the sign-in policy
 * on. The totals are mock rows for 13 months, which stand for 2.3 million members. No branch waits to be counted.
 */
import { randomUUID } from 'node:crypto'
import { proposedSignInPolicy } from '#contract/portal/signInPolicy'
import { putAreas } from '#modules/directory/areas'
import { addOrganisations, findNode, type NewOrganisation, pathUnder, superiorPathsOf } from '#modules/directory/organisations'
import { summariseDues } from '#modules/membership/dues'
import { type Context, putSignInPolicy, readKeys, sql, transact } from '#platform'
import { getPostmasterPid, postgresCpuTime } from './cpuTime.ts'
import { createBenchEnvironment, openOwnerPool } from './environment.ts'
import { openApp } from './installation.ts'
import { describeMachine, formatMs, formatTable } from './table.ts'

/** Each level's name, kind, and number of organisations under one superior. */
const levels = [
  ['Province', 'LOCAL_COMMITTEE', 1],
  ['Prefecture', 'LOCAL_COMMITTEE', 16],
  ['County', 'LOCAL_COMMITTEE', 8],
  ['Township', 'GRASSROOTS_COMMITTEE', 12],
  ['Branch', 'BRANCH', 85],
] as const
const rounds = 7

/** @returns the id of one organisation on each level */
async function addTree(ctx: Context): Promise<string[]> {
  const sampleIds: string[] = []
  let parents: { id: string | null; path: string }[] = [{ id: null, path: '' }]
  for (const [name, kind, count] of levels) {
    const common = { kind, nameFull: name, name, shortName: name, county: '532530', areaCode: '532530000000', establishedOn: '1990-01-01' }
    const rows = parents.flatMap((parent) =>
      Array.from({ length: count }, (): NewOrganisation => {
        const id = randomUUID()
        return {
          ...common,
          id,
          parentId: parent.id,
          path: pathUnder(parent.path, id),
          sector: 'GOV',
          unitSituation: 'SAME_AS_SUPERIOR',
          units: [],
        }
      }),
    )
    for (let n = 0; n < rows.length; n += 2000) await addOrganisations(ctx, rows.slice(n, n + 2000))
    sampleIds.push(rows[0]?.id ?? '')
    parents = rows
  }
  return sampleIds
}

async function addTotals(ctx: Context): Promise<void> {
  const monthAt = (offset: string) => sql`to_char(platform.today() + ${sql.raw(offset)} * interval '1 month', 'YYYY-MM')`
  await ctx.query(
    sql`insert into dues.book (county, organisation_id) select county, id from organisations.organisation where kind = 'BRANCH'`,
  )
  await ctx.query(sql`insert into dues.counted select id, path, ${monthAt('1')} from organisations.organisation where kind = 'BRANCH'`)
  await ctx.query(sql`
    insert into dues.total select path, true, ${monthAt('n')}, 9000, 300, 0, abs(hashtext(path) % 9), 2, array_fill(0, '{11}')
    from dues.counted, generate_series(-11, 1) n order by path`)
  await ctx.query(sql`
    insert into dues.total select superior, false, ${monthAt('n')}, 9000 * branches, 300 * branches, 0, earners, 2 * branches, array_fill(0, '{11}')
    from (select superior, count(*) as branches, sum(abs(hashtext(path) % 9)) as earners
      from dues.counted, unnest(${superiorPathsOf(sql`path`)}) superior group by 1) s, generate_series(-11, 1) n`)
  await ctx.query(sql`analyze`)
}

const environment = await createBenchEnvironment()
try {
  const owner = openOwnerPool(environment.url)
  const ids = await transact(owner, async (ctx) => {
    await putAreas(ctx)
    await putSignInPolicy(ctx, proposedSignInPolicy)
    const sampleIds = await addTree(ctx)
    await addTotals(ctx)
    return sampleIds
  }).finally(() => owner.end())
  readKeys(undefined, environment.dataDir)
  const [app, postmaster] = [await openApp(environment), await getPostmasterPid(environment.url)]
  const nodes = (await Promise.all(ids.map((id) => transact(app.jobsPool, (ctx) => findNode(ctx, id))))).flatMap((node) => node ?? [])
  const rows: string[][] = []
  for (const node of nodes) {
    const post = { id: randomUUID(), role: 'ORG_DEPARTMENT', node: nodes[0] ?? node, from: '1990-01-01', until: null } as const
    const caller = { account: null, post, purpose: null, language: 'zh' } as const
    const read = () => transact(app.services.pool, (ctx) => summariseDues(ctx, node, {}), { caller })
    const { total } = await read()
    const [times, cpuBefore]: [number[], number] = [[], postgresCpuTime(postmaster)]
    for (let n = 0; n < rounds; n++) {
      const start = performance.now()
      await read()
      times.push(performance.now() - start)
    }
    const [median = 0, cpu] = [times.toSorted((a, b) => a - b)[rounds >> 1], (postgresCpuTime(postmaster) - cpuBefore) / rounds]
    rows.push([node.name, formatMs(median), formatMs(cpu), String(total?.amounts?.received ?? 'withheld')])
  }
  console.log(`${describeMachine()}\n\n${formatTable(['Page, read by the province', 'Median', 'PostgreSQL CPU', 'Received (分)'], rows)}`)
  await app.close()
} finally {
  await environment.close()
}
