/**
 * `npm run bench -- announcements`: sends a notice to every organisation of a province through a real server, then reminds, corrects and
 * withdraws. Each organisation has one officer. Prints Markdown. Targets: accepted in 1 s, in all inboxes in 120 s.
 *   --branches <n>  default: 150,000
 *   --data <folder> keeps the data for the next run
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import * as api from '#contract/administration/announcements'
import { agencies } from '#modules/directory/agencies'
import { createHookRegistry, openPool, type RawBuilder, readSecrets, sessionCookie, sql, transact, withHooks } from '#platform'
import { dayOf } from '#rules'
import { modules } from '../server/modules.ts'
import { call, secondsSince } from './api.ts'
import { createBenchEnvironment } from './environment.ts'
import { type Headers, openApp } from './installation.ts'
import { buildProvince, vacuum } from './province.ts'
import { startServer } from './server.ts'
import { describeMachine, formatNumber, formatTable } from './table.ts'

const { values } = parseArgs({ options: { branches: { type: 'string', default: '150000' }, data: { type: 'string' } } })
const branches = Number(values.branches)
if (!Number.isInteger(branches) || branches < 1000) throw new Error('--branches: a whole number, 1000 or more')
const environment = await createBenchEnvironment(values.data)
const { dataDir, url } = environment
const pool = withHooks(openPool(url, 'owner', 1, 3_600_000), createHookRegistry(modules))

const countRows = async (from: RawBuilder<unknown>): Promise<number> =>
  (await transact(pool, (ctx) => ctx.get(sql<{ count: number }>`select count(*)::int as count from ${from}`))).count

/** Gives each lower organisation an officer, and signs in an administrator of the top organisation. */
async function prepare(): Promise<Headers> {
  await buildProvince(url, { branches, members: branches, gatherings: 1 })
  const phone = readSecrets(undefined, dataDir).seal('19900000000')
  await transact(pool, async (ctx) => {
    // Otherwise the server would create a province's agencies at start, within the time limit of a request.
    await agencies.seed?.(ctx, {} as never)
    await ctx.query(sql`
      with officer as (select md5(id::text)::uuid as id, id as node_id, kind from organisations.organisation where parent_id is not null),
      accounts as (
        insert into platform.account (id, name, phone_hash, phone_sealed) select id, '书记', uuid_send(id), ${phone} from officer on conflict do nothing)
      insert into platform.post (id, account_id, role, node_id, from_day)
      select id, id, case when kind like '%BRANCH' then 'BRANCH_SECRETARY' else 'COMMITTEE_ADMIN' end, node_id, '2020-01-01' from officer
      on conflict do nothing`)
  })
  await vacuum(url)
  const app = await openApp(environment)
  const { identity } = app.services
  return transact(app.jobsPool, async (ctx) => {
    const { id: nodeId } = await ctx.get(sql<{ id: string }>`select id from organisations.organisation where parent_id is null`)
    const [id, deviceId] = [randomUUID(), randomUUID()]
    const accountId = await identity.ensureAccount(ctx, { id: randomUUID(), name: '王海燕', phone: '19900000001', subjectId: null })
    await identity.putPost(ctx, { id, accountId, role: 'ORG_DEPARTMENT', nodeId, from: dayOf(ctx.now), until: null, grantedBy: null })
    return {
      cookie: `${sessionCookie}=${await identity.openSession(ctx, accountId, deviceId, 'bench')}`,
      'x-device-id': deviceId,
      'x-post': id,
    }
  }).finally(() => app.close())
}

const params = { announcementId: randomUUID() }
const content = { title: '关于做好基层党组织按期换届工作的通知', text: '请按期换届。'.repeat(300) }
const audience = { roles: [...api.signingRoles] }

/** Times a request and, if `kind` is given, its delivery. @throws Error unless every officer then has exactly one entry of that kind */
async function measure(name: string, request: () => Promise<unknown>, kind?: string): Promise<string[]> {
  const began = performance.now()
  await request()
  const answered = `${secondsSince(began).toFixed(2)} s`
  if (kind === undefined) return [name, answered, '', '']
  while ((await countRows(sql`announcements.delivery`)) > 0) await pause(250)
  const delivered = `${secondsSince(began).toFixed(1)} s`
  const inboxes = await countRows(
    sql`platform.notification where kind = ${`announcements.${kind}`} and strpos(once, ${params.announcementId}) > 0`,
  )
  const officers = await countRows(sql`platform.post where id = account_id`)
  if (inboxes !== officers) throw new Error(`${name}: ${inboxes} inbox entries for ${officers} officers`)
  return [name, answered, delivered, formatNumber(inboxes)]
}

try {
  const sender = await prepare()
  const server = await startServer(dataDir, url)
  try {
    const correction = { ...content, note: '时间有变', version: 1 }
    const rows = [
      await measure('Count recipients', () => call(server, sender, api.countAnnouncementAudience, { params: {}, body: { audience } })),
      await measure('Send', () => call(server, sender, api.putAnnouncement, { params, body: { ...content, audience } }), 'notice'),
      await measure('Totals', () => call(server, sender, api.getSentAnnouncement, { params })),
      await measure('First page of receipts', () => call(server, sender, api.listAnnouncementReceipts, { params })),
      await measure('Remind', () => call(server, sender, api.remindAnnouncementRecipients, { params }), 'reminder'),
      await measure('Correct', () => call(server, sender, api.correctAnnouncement, { params, body: correction }), 'correction'),
      await measure('Withdraw', () => call(server, sender, api.withdrawAnnouncement, { params, body: { reason: '误发' } }), 'withdrawal'),
    ]
    console.log(`${describeMachine()}\n`)
    console.log(formatTable(['Request', 'Answered in', 'In all inboxes after', 'Inboxes'], rows))
  } finally {
    await server.stop()
  }
} finally {
  await pool.end()
  await environment.close()
}
