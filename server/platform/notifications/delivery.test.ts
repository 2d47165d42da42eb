/** Notifications are deduplicated, with one digest a day and none at night. A job runs only if its transaction commits. */
import { randomUUID } from 'node:crypto'
import pg from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { createTestApp, type TestApp } from '#test-app'
import {
  addJob,
  type Context,
  type DigestGateway,
  type Job,
  isOutsideQuietHours,
  type Notice,
  notify,
  sendDigests,
  sql,
  transact,
} from '#platform'
import { runJobBatch, runJobs } from '../events/jobs.ts'
import { expireNotificationsJob } from './expiry.ts'
import { createLogger } from '../runtime/log.ts'

let testApp: TestApp
let owner: pg.Client

beforeAll(async () => {
  testApp = await createTestApp()
  owner = new pg.Client({ connectionString: testApp.url })
  await owner.connect()
})

afterAll(async () => {
  await owner.end()
  await testApp.close()
})

const notice = (accountId: string, once: string = randomUUID(), kind = 'meetings.notice'): Notice => ({
  accountId,
  kind,
  title: { zh: `通知 ${once}`, en: `Notice ${once}` },
  body: { zh: '', en: '' },
  because: { zh: '您在名单上。', en: 'You are on the list.' },
  href: '/',
  once,
})
const deliver = (...notices: Notice[]) => testApp.inside((ctx) => notify(ctx, notices))

beforeEach(() => testApp.inside((ctx) => ctx.query(sql`delete from platform.notification`)))

describe('expiry', () => {
  const expire = () => runJobBatch(testApp.app.jobsPool, expireNotificationsJob)
  const age = (days: number) => owner.query(`update platform.notification set at = at - make_interval(days => $1)`, [days])
  const storedKeys = async () =>
    (await owner.query<{ once: string }>('select once from platform.notification order by once')).rows.map(({ once }) => once)

  test('deletes notifications after 400 days, except action requests', async () => {
    const a = randomUUID()
    await deliver(notice(a, 'old'), notice(a, 'told', 'assessments.told'), notice(a, 'request', 'cases.toHandle'))
    await age(2)
    await deliver(notice(a, 'recent'))
    await age(399)
    expect(await expire()).toBeUndefined()
    expect(await storedKeys()).toEqual(['recent', 'request'])
  })

  test('keeps a key from being delivered again, until a later notification replaces it', async () => {
    const [a, b] = [randomUUID(), randomUUID()]
    await deliver(notice(a, 'lesson:1'), notice(a, 'lesson2'))
    await age(401)
    await expire()
    expect([await deliver(notice(a, 'lesson:1')), await deliver(notice(b, 'lesson:1'))]).toEqual([0, 1])
    await deliver({ ...notice(a, 'lesson:2'), insteadOf: 'lesson' })
    expect([await deliver(notice(a, 'lesson:1')), await deliver(notice(a, 'lesson2'))]).toEqual([1, 0])
  })

  test('works in batches', async () => {
    await deliver(...Array.from({ length: 5001 }, () => notice(randomUUID())))
    await age(401)
    expect([await expire(), await expire(), await storedKeys()]).toEqual(['again', undefined, []])
  })
})

describe('a notification', () => {
  test('is delivered once per key and recipient', async () => {
    const [a, b] = [randomUUID(), randomUUID()]
    expect(await deliver(notice(a, 'x'), notice(b, 'x'))).toBe(2)
    expect(await deliver(notice(a, 'x'), notice(a, 'y'))).toBe(1)
    expect((await Promise.all([deliver(notice(a, 'z')), deliver(notice(a, 'z'))])).toSorted((x, y) => x - y)).toEqual([0, 1])
    expect(await deliver()).toBe(0)
  })

  test('of a muted kind is not delivered', async () => {
    const a = randomUUID()
    await testApp.inside((ctx) =>
      ctx.query(sql`insert into platform.notification_choice (account_id, muted) values (${a}, ${['meetings.notice']}::text[])`),
    )
    expect(await deliver(notice(a), notice(a, 'other', 'duties.due'))).toBe(1)
  })
})

describe('the digest', () => {
  const day = (clock: string) => new Date(`2026-03-31T${clock}+08:00`)
  const sent: { accountId: string; titles: string[] }[] = []
  const gateway: DigestGateway = {
    send: async (accountId, items) => void sent.push({ accountId, titles: items.map((item) => item.title.zh) }),
  }
  const send = (now: Date, through = gateway) => sendDigests((work) => transact(testApp.app.jobsPool, work, { now }), through)

  beforeEach(() => void (sent.length = 0))

  test.each([
    ['07:59:59', false],
    ['08:00:00', true],
    ['19:59:59', true],
    ['20:00:00', false],
    ['00:00:00', false],
    ['03:00:00', false],
  ])('at %s may be sent: %s', (clock, may) => {
    expect(isOutsideQuietHours(day(clock))).toBe(may)
  })

  test('is sent in daytime, once a day, with all new notifications', async () => {
    const [a, b] = [randomUUID(), randomUUID()]
    await deliver(notice(a, '1'), notice(a, '2'), notice(b, '1'))
    await send(day('07:00:00'))
    expect(sent).toEqual([])
    await send(day('08:05:00'))
    expect(new Map(sent.map(({ accountId, titles }) => [accountId, titles.toSorted()]))).toEqual(
      new Map([
        [a, ['通知 1', '通知 2']],
        [b, ['通知 1']],
      ]),
    )
    expect(sent).toHaveLength(2)
    await deliver(notice(a, '3'))
    await send(day('12:05:00'))
    await send(day('18:05:00'))
    expect(sent).toHaveLength(2)
    await send(new Date('2026-04-01T08:05:00+08:00'))
    expect(sent.slice(2)).toEqual([{ accountId: a, titles: ['通知 3'] }])
  })

  test('omits read notifications and users who opted out', async () => {
    const [a, b] = [randomUUID(), randomUUID()]
    await deliver(notice(a, '1'), notice(b, '1'))
    await testApp.inside((ctx) => ctx.query(sql`update platform.notification set read_at = platform.now() where account_id = ${a}`))
    await testApp.inside((ctx) => ctx.query(sql`insert into platform.notification_choice (account_id, digest) values (${b}, false)`))
    await send(day('08:05:00'))
    expect(sent).toEqual([])
  })

  test('that fails for one recipient reaches the others and is retried in the next run', async () => {
    const [a, b] = [randomUUID(), randomUUID()]
    await deliver(notice(a, '1'), notice(b, '1'))
    const failingGateway: DigestGateway = {
      send: (accountId, items, within) => (accountId === a ? Promise.reject(new Error('busy')) : gateway.send(accountId, items, within)),
    }
    expect(await send(day('08:05:00'), failingGateway)).toBe(0)
    expect(sent.map((digest) => digest.accountId)).toEqual([b])
    await send(day('12:05:00'))
    expect(sent.map((digest) => digest.accountId)).toEqual([b, a])
  })

  test('holds twenty titles at most, the newest first', async () => {
    const a = randomUUID()
    for (let n = 0; n < 25; n += 1) await deliver(notice(a, String(n)))
    await send(day('08:05:00'))
    expect(sent[0]?.titles).toHaveLength(20)
    expect(sent[0]?.titles[0]).toBe('通知 24')
  })
})

describe('a job', () => {
  /** Runs these jobs until `until` holds. */
  async function runJobsUntil(jobs: Job[], until: () => Promise<void> | void, lines: string[] = []): Promise<void> {
    const runner = await runJobs(testApp.url, testApp.app.jobsPool, jobs, createLogger('warn', { write: (line) => void lines.push(line) }))
    try {
      await until()
    } finally {
      await runner.stop()
    }
  }

  /** Adds a job with the web role, under row-level security. */
  const asWeb = (work: (ctx: Context) => Promise<void>) => transact(testApp.app.pool, work)

  test('runs once when its transaction was committed, and never when it was rolled back', async () => {
    const done: unknown[] = []
    const job: Job = { name: 'test.note', work: async (_ctx, payload) => void done.push(payload['n']) }
    await asWeb((ctx) => addJob(ctx, 'test.note', { n: 1 }))
    await asWeb(async (ctx) => {
      await addJob(ctx, 'test.note', { n: 2 })
      throw new Error('rolled back')
    }).catch(() => {})
    await asWeb((ctx) => addJob(ctx, 'test.note', { n: 3 }))
    const waiting = async () => (await owner.query('select from graphile_worker.jobs')).rowCount
    // A worker that is stopped between running a job and deleting it may leave it locked.
    await runJobsUntil([job], () => expect.poll(waiting).toBe(0))
    expect([done.length, new Set(done)]).toEqual([2, new Set([1, 3])])
  })

  test('with a key replaces the one that has not run yet', async () => {
    const done: unknown[] = []
    await asWeb((ctx) => addJob(ctx, 'test.note', { n: 1 }, { key: 'same' }))
    await asWeb((ctx) => addJob(ctx, 'test.note', { n: 2 }, { key: 'same' }))
    await runJobsUntil([{ name: 'test.note', work: async (_ctx, { n }) => void done.push(n) }], () => expect.poll(() => done).toEqual([2]))
  })

  test('that fails is rolled back, stays queued for a retry, and is logged without data values', async () => {
    const lines: string[] = []
    const secret = '张三丰'
    await asWeb((ctx) => addJob(ctx, 'test.fail', {}))
    const job: Job = {
      name: 'test.fail',
      async work(ctx) {
        await notify(ctx, [notice(randomUUID(), 'from the job')])
        await ctx.query(sql`select ${secret}::int`)
      },
    }
    const stored = async () =>
      (await owner.query<{ error: string }>(`select last_error as error from graphile_worker.jobs where task_identifier = 'test.fail'`))
        .rows
    await runJobsUntil([job], () => expect.poll(async () => (await stored())[0]?.error ?? '').toContain('22P02'), lines)
    expect(await testApp.inside((ctx) => ctx.query(sql`select from platform.notification`))).toEqual([])
    expect(lines.join('') + JSON.stringify(await stored())).not.toContain(secret)
    expect(lines.join('')).toContain('test.fail')
    await owner.query('select graphile_worker.complete_jobs(array(select id from graphile_worker.jobs))')
  })

  test('runs each batch in its own transaction', async () => {
    const transactions: string[] = []
    const job: Job = {
      name: 'test.portions',
      async work(ctx) {
        transactions.push((await ctx.get(sql<{ x: string }>`select pg_current_xact_id()::text as x`)).x)
        return transactions.length < 3 ? 'again' : undefined
      },
    }
    await asWeb((ctx) => addJob(ctx, 'test.portions', {}))
    await runJobsUntil([job], () => expect.poll(() => new Set(transactions).size).toBe(3))
  })
})
