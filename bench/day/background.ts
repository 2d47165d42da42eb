/** The work that runs while the day benchmark opens its pages. */
import { type App, sql, transact } from '#platform'
import { importWorkbook } from '../api.ts'
import { signInTemplate } from '../checkins.ts'
import { organisationsWorkbook, rosterWorkbook, type Sizes } from '../importWorkbooks.ts'
import { LoadGenerator, type LoadResult, type TemplateRows } from '../load.ts'
import type { RunningServer } from '../server.ts'
import { signIn } from './users.ts'

/** 360,000 an hour: half of the province's members in a morning. */
export const checkInsPerSecond = 100

/** Sends check-ins at a fixed rate until the signal. @returns the results of each five seconds */
export async function sendCheckIns(
  { port }: RunningServer,
  { rows, first }: { rows: TemplateRows; first: number },
  signal: AbortSignal,
): Promise<LoadResult[]> {
  const generator = new LoadGenerator()
  const results: LoadResult[] = []
  try {
    await generator.give(rows)
    const load = { port, template: signInTemplate, connections: 32, seconds: 5, perSecond: checkInsPerSecond, round: first }
    while (!signal.aborted) results.push(await generator.run({ ...load, from: results.at(-1)?.next ?? 0 }))
  } finally {
    generator.stop()
  }
  return results
}

/**
 * Makes the workbooks of a county that has imported nothing yet.
 * @returns a function that imports its organisations and members, and gives the seconds
 */
export async function prepareImport(app: App, scale: Sizes): Promise<(server: RunningServer) => Promise<number>> {
  const { county, user } = await transact(app.jobsPool, async (ctx) => {
    const found = await ctx.get(sql<{ id: string; code: string; name: string }>`
      select id, county as code, name from organisations.organisation o where kind = 'LOCAL_COMMITTEE' and county not like '%00'
        and not exists (select from platform.post where node_id = o.id and id = account_id) order by county desc limit 1`)
    return { county: found, user: await signIn(app, ctx, 'importer', 'ORG_DEPARTMENT', found.id) }
  })
  const sizes = { ...scale, county }
  const [organisations, members] = [await organisationsWorkbook(sizes), await rosterWorkbook(sizes)]
  return async (server) => {
    const importer = { server, topId: county.id, importer: user.person.headers, approver: {} }
    const seconds = await importWorkbook(importer, 'organisations', organisations, sizes.organisations)
    return seconds + (await importWorkbook(importer, 'roster', members, sizes.members))
  }
}
