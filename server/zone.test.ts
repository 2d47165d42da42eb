/** A non-demo intranet: sign-in without SMS, no outgoing messages, and a database tied to its zone. */
import { randomUUID } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { me as getMe, removePassword, requestCode, setPassword, signIn } from '#contract/portal/identity'
import { listNotifications, putPush, putSms } from '#contract/portal/notifications'
import { createTestDatabase, type TestDatabase } from '#test-app'
import { type App, newKeys, readConfig, sql, transact, writeKeys } from '#platform'
import { openYigongli } from './open.ts'
import { issuePassword } from './cli/password.ts'
import { Person, signInAs } from './test/harness/person.ts'
import { createTestTree, smallTree } from './test/harness/tree.ts'

let database: TestDatabase
let folder: string
let settings: Record<string, string>
let intranetApp: App
let officer: Person
const phone = '19700000001'

beforeAll(async () => {
  database = await createTestDatabase('intranet')
  folder = await mkdtemp(join(tmpdir(), 'yigongli-zone-'))
  settings = { DEMO: '0', DATABASE_URL: database.url, DATA_DIR: folder, KEY_FILE: join(folder, 'keys.json'), LOG_LEVEL: 'error' }
  writeKeys(join(folder, 'keys.json'), newKeys())
  intranetApp = await openYigongli(readConfig({ ...settings, ZONE: 'intranet' }), database.url)
  const [node] = (await transact(intranetApp.jobsPool, (ctx) => createTestTree(ctx, smallTree))).values()
  if (node === undefined) throw new Error('no tree')
  officer = await signInAs(intranetApp, { role: 'SECURITY_ADMIN', node, phone })
})
afterAll(async () => {
  await intranetApp.close()
  await database.close()
  await rm(folder, { recursive: true, force: true })
})

test('rejects sign-in codes, SMS, push and removing the password', async () => {
  const push = { endpoint: 'https://fcm.googleapis.com/fcm/send/a', keys: { p256dh: 'B'.repeat(87), auth: 'a'.repeat(22) } }
  const refusals = [
    await new Person(intranetApp.app).refusal(requestCode, { body: { phone } }),
    await officer.refusal(putSms, { body: { on: true } }),
    await officer.refusal(putPush, { body: push }),
    await officer.refusal(removePassword),
  ]
  expect(refusals.map(({ code }) => code)).toEqual(refusals.map(() => 'NOT_IN_THIS_ZONE'))
  expect(() => readConfig({ ZONE: 'intranet', SMS_URL: 'https://sms.example/' })).toThrow('请去掉 SMS_URL')
})

test('an operator-issued password signs the user in, revokes old sessions and is audited', async () => {
  const password = (await issuePassword(intranetApp, phone)).split(' ').at(-1)
  expect((await officer.refusal(listNotifications, { query: {} })).status).toBe(401)
  const me = await new Person(intranetApp.app).call(signIn, { body: { phone, password, deviceId: randomUUID() } })
  expect(me).toMatchObject({ accountId: officer.accountId, zone: 'intranet' })
  const rows = await transact(intranetApp.jobsPool, (ctx) =>
    ctx.query(sql`
      select from platform.notification n, platform.audit a
      where n.account_id = ${me.accountId} and n.kind = 'identity.password' and a.subject_id = n.account_id and a.operation = 'identity.setPassword'`),
  )
  expect(rows).toHaveLength(1)
  await expect(issuePassword(intranetApp, '19700000002')).rejects.toThrow('未开通账号')
})

test('an operator-issued password must be replaced by a different one before any other work', async () => {
  const password = (await issuePassword(intranetApp, phone)).split(' ').at(-1) ?? ''
  const user = await officer.elsewhere(intranetApp)
  expect(await user.refusal(listNotifications, { query: {} })).toMatchObject({ status: 403, code: 'PASSWORD_CHANGE_NEEDED' })
  expect(await user.call(getMe)).toMatchObject({ mustChangePassword: true })
  expect(await user.refusal(setPassword, { body: { password } })).toHaveProperty('fields.0.path', 'body.password')
  await user.call(setPassword, { body: { password: 'known only to me' } })
  expect(await user.call(getMe)).not.toHaveProperty('mustChangePassword')
  await user.call(listNotifications, { query: {} })
})

test('an intranet database cannot be started as an extranet', async () => {
  await expect(openYigongli(readConfig({ ...settings, SMS_URL: 'http://127.0.0.1:9/' }), database.url)).rejects.toThrow('这是内网的数据库')
})
