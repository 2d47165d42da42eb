/** Runs the app behind a real PgBouncer with the shipped configuration. Skipped where Debian's `pgbouncer` is not installed. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { catchUp, keyFileOf, loginUrl, readConfig, sql, transact } from '#platform'
import { createTestApp, runStatement, type TestApp } from '#test-app'
import { openYigongli } from '../../open.ts'
import { findUnprivilegedAccount } from '../../postgres/installation.ts'
import { registerMembers } from '../drivers/membership.ts'
import { signInAs } from '../harness/person.ts'

type Role = Parameters<typeof loginUrl>[1]

const program = '/usr/sbin/pgbouncer'
let testApp: TestApp

/** @param change edits the shipped configuration @returns the owner's URL through PgBouncer */
async function startPgBouncer(change: (ini: string) => string, listedRoles: Role[] = ['owner']): Promise<string> {
  const probe = createServer().listen(0, '127.0.0.1')
  await once(probe, 'listening')
  const { port } = probe.address() as AddressInfo
  await once(probe.close(), 'close')
  const folder = mkdtempSync(join(tmpdir(), 'yigongli-pgbouncer-'))
  chmodSync(folder, 0o755)
  const url = new URL(testApp.url)
  // Without passwords there is nothing to look up, so every login must be listed.
  const logins = (url.password === '' ? (['owner', 'app', 'jobs'] as const) : listedRoles).map((role) => new URL(loginUrl(url.href, role)))
  writeFileSync(join(folder, 'users'), logins.map(({ username, password }) => `"${username}" "${password}"\n`).join(''))
  const ini = readFileSync(new URL('../../../deploy/cluster/pgbouncer.ini', import.meta.url), 'utf8')
    .replace('yigongli = host=127.0.0.1 port=5432', `${url.pathname.slice(1)} = host=127.0.0.1 port=${url.port}`)
    .replace('listen_port = 6432', `listen_port = ${port}\nunix_socket_dir =`)
    .replace('auth_user = postgres', `auth_user = ${url.username}`)
    .replace('scram-sha-256', url.password === '' ? 'trust' : '$&')
    .replace('/etc/pgbouncer/userlist.txt', join(folder, 'users'))
  writeFileSync(join(folder, 'pgbouncer.ini'), change(ini))
  const child = spawn(program, [join(folder, 'pgbouncer.ini')], { stdio: 'ignore', cwd: '/', ...findUnprivilegedAccount() })
  onTestFinished(() => {
    child.kill('SIGKILL')
    rmSync(folder, { recursive: true })
  })
  url.port = String(port)
  await expect.poll(() => runStatement(url.href, 'select 1').then(() => true)).toBe(true)
  return url.href
}

const open = (url: string) =>
  openYigongli(
    readConfig({ DATABASE_URL: url, DATA_DIR: testApp.dataDir, KEY_FILE: keyFileOf(undefined, testApp.dataDir), LOG_LEVEL: 'error' }),
    url,
  )

describe.skipIf(!existsSync(program))('PgBouncer', () => {
  beforeAll(async () => {
    testApp = await createTestApp()
  })
  afterAll(() => testApp.close())

  test('in session mode, requests and projections work with the time zone and time limit set', async () => {
    const app = await open(await startPgBouncer((ini) => ini))
    try {
      const branch = testApp.node('甲村党支部')
      expect(await registerMembers(await signInAs(app, { role: 'BRANCH_SECRETARY', node: branch }), branch, 2)).toHaveLength(2)
      await catchUp(app.jobsPool, app.projections)
      const settings = sql`select current_setting('timezone') as zone, current_setting('statement_timeout') as timeout`
      expect(await transact(app.pool, (ctx) => ctx.get(settings))).toEqual({ zone: 'Asia/Shanghai', timeout: '15s' })
    } finally {
      await app.close()
    }
  })

  test.each([
    ['transaction mode', (ini: string) => ini.replace('= session', '= transaction')],
    ['statement mode', (ini: string) => ini.replace('= session', '= statement')],
    [
      'transaction mode with round robin',
      (ini: string) => ini.replace('= session', '= transaction\nserver_round_robin = 1\nmin_pool_size = 3'),
    ],
  ])('%s is refused at start', async (_, change) => {
    await expect(open(await startPgBouncer(change))).rejects.toThrow('pool_mode = session')
  })

  test('transaction mode for the worker’s login alone is refused at start', async () => {
    const login = `${new URL(testApp.url).username}_worker`
    const url = await startPgBouncer((ini) => `${ini}\n[users]\n${login} = pool_mode=transaction\n`, ['owner', 'jobs'])
    await expect(open(url)).rejects.toThrow(`mode for ${login}`)
  })
})
