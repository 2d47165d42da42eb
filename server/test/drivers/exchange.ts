/** Drives the exchange between an extranet and an intranet test app through the API, as the exchange officers do. */
import { randomUUID } from 'node:crypto'
import * as exchange from '#contract/core/exchange'
import { type Operation, placeOf } from '#contract/operation'
import type { TestApp, Person } from '#test-app'
import { runJobBatch, type Node, sql } from '#platform'
import { applyItemsJob } from '#modules/core/exchange'

/** One zone's app, from an integration or end-to-end test. */
interface ZoneApp extends Pick<TestApp, 'app' | 'inside'> {
  signIn(role: 'EXCHANGE_OFFICER', at: Node, more: { name: string }): Promise<Person>
}

const findTopOrganisation = (zone: ZoneApp) =>
  zone.inside((ctx) =>
    ctx.find(sql<Node>`
      select id, path, county, name, kind, parent_id, false as ended from organisations.organisation where parent_id is null order by path limit 1`),
  )

/** Signs in two new officers on each call, because tests advance the clock by months. */
export async function signInExchangeOfficers(zone: ZoneApp): Promise<{ maker: Person; approver: Person }> {
  const top = await findTopOrganisation(zone)
  if (top === undefined) throw new Error('this app has no organisation at which an officer could hold a post')
  return {
    maker: await zone.signIn('EXCHANGE_OFFICER', top, { name: '段明' }),
    approver: await zone.signIn('EXCHANGE_OFFICER', top, { name: '和丽' }),
  }
}

/** Copies the extranet's top organisation to an empty intranet, because a post needs an organisation. */
async function copyTopOrganisation(extranet: ZoneApp, intranet: ZoneApp): Promise<void> {
  if ((await findTopOrganisation(intranet)) !== undefined) return
  const columns = await intranet.inside((ctx) =>
    ctx.query(sql<{ name: string }>`
      select attname::text as name from pg_attribute
      where attrelid = 'organisations.organisation'::regclass and attnum > 0 and not attisdropped and attgenerated = ''`),
  )
  const names = sql.join(columns.map(({ name }) => sql.ref(name)))
  const { rows } = await extranet.inside((ctx) =>
    ctx.get(sql<{ rows: string }>`select jsonb_agg(o)::text as rows from organisations.organisation o where parent_id is null`),
  )
  await intranet.inside((ctx) =>
    ctx.query(sql`
      insert into organisations.organisation (${names})
      select ${names} from jsonb_populate_recordset(null::organisations.organisation, ${rows}::jsonb)`),
  )
}

/** Exchanges and confirms the public keys of the two zones. */
export async function pairZones(extranet: ZoneApp, intranet: ZoneApp): Promise<void> {
  await copyTopOrganisation(extranet, intranet)
  const [one, other] = [await signInExchangeOfficers(extranet), await signInExchangeOfficers(intranet)]
  for (const [here, there] of [
    [one, other],
    [other, one],
  ] as const) {
    const { card, fingerprint } = await there.maker.call(exchange.getExchange)
    await here.maker.call(exchange.offerCard, { body: { card } })
    await here.approver.call(exchange.confirmCard, { body: { fingerprint } })
  }
}

/** Downloads a package, or the receipt file if no package is given. */
export async function downloadExchangeFile(zone: ZoneApp, person: Person, packageId?: string): Promise<Buffer> {
  const operation: Operation = packageId === undefined ? exchange.getReceiptFile : exchange.getPackageFile
  const response = await zone.app.http.inject({ url: placeOf(operation).replace(':packageId', packageId ?? ''), headers: person.headers })
  if (response.statusCode !== 200) throw new Error(`${operation.id} was refused: ${response.body}`)
  return response.rawPayload
}

/** Makes and approves one package. @returns its id */
export async function createApprovedPackage({ maker, approver }: { maker: Person; approver: Person }): Promise<string> {
  const params = { packageId: randomUUID() }
  await maker.call(exchange.makePackage, { params, body: {} })
  const { digest } = await approver.call(exchange.getSummary, { params })
  await approver.call(exchange.approvePackage, { params, body: { digest } })
  return params.packageId
}

export async function applyImportedItems({ app }: ZoneApp): Promise<void> {
  while ((await runJobBatch(app.jobsPool, applyItemsJob(app.services))) === 'again');
}

/** Packs, approves, downloads, imports and applies all pending items. @throws Error when a file or an item is rejected */
export async function transferPackages<H extends ZoneApp>(
  from: H,
  to: H,
  officers: (zone: H) => ReturnType<typeof signInExchangeOfficers> = signInExchangeOfficers,
): Promise<void> {
  const [here, { maker: there }] = [await officers(from), await officers(to)]
  while ((await here.maker.call(exchange.getExchange)).waiting.length > 0) {
    const { findings } = await there.call(exchange.importFile, {
      body: await downloadExchangeFile(from, here.maker, await createApprovedPackage(here)),
    })
    if (findings[0]?.code !== 'TAKEN') throw new Error(`the package was not taken: ${JSON.stringify(findings)}`)
  }
  await applyImportedItems(to)
  const { refused } = await there.call(exchange.getExchange)
  if (refused.length > 0) throw new Error(`items were refused: ${JSON.stringify(refused)}`)
}
