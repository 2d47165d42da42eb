/** The exchange between two test houses, by HTTP, as its officers do it. */
import { randomUUID } from 'node:crypto'
import * as exchange from '#contract/core/exchange'
import { type Operation, placeOf } from '#contract/operation'
import type { TestApp, Person } from '#test-app'
import { runJobBatch, type Node, sql } from '#platform'
import { enterItems } from '#modules/core/exchange'

/** A test house, or the stage of a story. */
interface Home extends Pick<TestApp, 'app' | 'inside'> {
  signIn(role: 'EXCHANGE_OFFICER', at: Node, more: { name: string }): Promise<Person>
}

const topOf = (home: Home) =>
  home.inside((ctx) =>
    ctx.find(sql<Node>`
      select id, path, county, name, kind, parent_id, false as ended from organisations.organisation where parent_id is null order by path limit 1`),
  )

/** Signed in anew, since tests let months pass. */
export async function officersOf(home: Home): Promise<{ maker: Person; approver: Person }> {
  const top = await topOf(home)
  if (top === undefined) throw new Error('this house has no organisation at which an officer could hold a post')
  return {
    maker: await home.signIn('EXCHANGE_OFFICER', top, { name: '段明' }),
    approver: await home.signIn('EXCHANGE_OFFICER', top, { name: '和丽' }),
  }
}

/** An intranet without a tree is given the top of the extranet's, since a post needs a place. */
async function plantTop(outer: Home, inner: Home): Promise<void> {
  if ((await topOf(inner)) !== undefined) return
  const columns = await inner.inside((ctx) =>
    ctx.query(sql<{ name: string }>`
      select attname::text as name from pg_attribute
      where attrelid = 'organisations.organisation'::regclass and attnum > 0 and not attisdropped and attgenerated = ''`),
  )
  const names = sql.join(columns.map(({ name }) => sql.ref(name)))
  const { rows } = await outer.inside((ctx) =>
    ctx.get(sql<{ rows: string }>`select jsonb_agg(o)::text as rows from organisations.organisation o where parent_id is null`),
  )
  await inner.inside((ctx) =>
    ctx.query(sql`
      insert into organisations.organisation (${names})
      select ${names} from jsonb_populate_recordset(null::organisations.organisation, ${rows}::jsonb)`),
  )
}

export async function pair(outer: Home, inner: Home): Promise<void> {
  await plantTop(outer, inner)
  const [one, other] = [await officersOf(outer), await officersOf(inner)]
  for (const [here, there] of [
    [one, other],
    [other, one],
  ] as const) {
    const { card, fingerprint } = await there.maker.call(exchange.getExchange)
    await here.maker.call(exchange.offerCard, { body: { card } })
    await here.approver.call(exchange.confirmCard, { body: { fingerprint } })
  }
}

/** The file of a package, or without one a receipt. */
export async function download(home: Home, person: Person, packageId?: string): Promise<Buffer> {
  const operation: Operation = packageId === undefined ? exchange.getReceiptFile : exchange.getPackageFile
  const answer = await home.app.http.inject({ url: placeOf(operation).replace(':packageId', packageId ?? ''), headers: person.headers })
  if (answer.statusCode !== 200) throw new Error(`${operation.id} was refused: ${answer.body}`)
  return answer.rawPayload
}

/** Makes and approves one package. @returns its id */
export async function approved({ maker, approver }: { maker: Person; approver: Person }): Promise<string> {
  const params = { packageId: randomUUID() }
  await maker.call(exchange.makePackage, { params, body: {} })
  const { digest } = await approver.call(exchange.getSummary, { params })
  await approver.call(exchange.approvePackage, { params, body: { digest } })
  return params.packageId
}

export async function enterAll({ app }: Home): Promise<void> {
  while ((await runJobBatch(app.jobsPool, enterItems(app.services))) === 'again');
}

/** Everything that waits is packed, approved, downloaded, imported and entered. @throws Error when a file or an item is refused */
export async function carry<H extends Home>(
  from: H,
  to: H,
  officers: (home: H) => ReturnType<typeof officersOf> = officersOf,
): Promise<void> {
  const [here, { maker: there }] = [await officers(from), await officers(to)]
  while ((await here.maker.call(exchange.getExchange)).waiting.length > 0) {
    const { findings } = await there.call(exchange.importFile, { body: await download(from, here.maker, await approved(here)) })
    if (findings[0]?.code !== 'TAKEN') throw new Error(`the package was not taken: ${JSON.stringify(findings)}`)
  }
  await enterAll(to)
  const { refused } = await there.call(exchange.getExchange)
  if (refused.length > 0) throw new Error(`items were refused: ${JSON.stringify(refused)}`)
}
