import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { createServer as createTlsServer } from 'node:tls'
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { readConfig } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { createLogger } from '../runtime/log.ts'
import { AccessLog } from './accessLog.ts'
import { DailyFiles } from './dailyFiles.ts'

let testApp: TestApp
let folder: string
let origin: string

beforeAll(async () => {
  testApp = await createTestApp()
  folder = join(testApp.dataDir, 'logs')
  origin = await testApp.app.http.listen({ host: '127.0.0.1', port: 0 })
  const request = 'req -x509 -newkey ed25519 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem'
  execFileSync('openssl', request.split(' '), { cwd: testApp.dataDir, stdio: 'ignore' })
})
beforeEach(() => rmSync(folder, { recursive: true, force: true }))
afterAll(() => testApp.close())

async function send(path: string, init?: RequestInit): Promise<number> {
  const response = await fetch(origin + path, init)
  await response.arrayBuffer()
  return response.status
}

async function readLog(): Promise<Record<string, unknown>[]> {
  await testApp.app.services.accessLog.flush()
  const lines = readdirSync(folder)
    .toSorted()
    .flatMap((name) =>
      gunzipSync(readFileSync(join(folder, name)))
        .toString()
        .trim()
        .split('\n'),
    )
  return lines.map((line) => JSON.parse(line) as Record<string, unknown>)
}

test('a read names the account and address of staff, but not of a member', async () => {
  const [staff, member] = [await testApp.signIn('BRANCH_SECRETARY', '甲村党支部'), await testApp.signIn('MEMBER', '甲村党支部')]
  await send('/api/me', { headers: staff.headers })
  expect(await readLog()).toMatchObject([{ route: '/api/me', status: 200, address: '127.0.0.1', accountId: staff.accountId }])
  await send('/api/me', { headers: member.headers })
  expect(Object.keys((await readLog())[1] ?? {})).toEqual(['time', 'method', 'route', 'status', 'milliseconds'])
})

test('paths and queries are not logged, even of an unknown route', async () => {
  for (const path of ['/feeds/SECRET.ics', '/api/download-links/SECRET', '/api/me?q=SECRET', '/SECRET']) await send(path)
  const entries = await readLog()
  expect(entries).toHaveLength(4)
  expect(JSON.stringify(entries)).not.toContain('SECRET')
})

test('ballots, their tokens and anonymous reports leave no line', async () => {
  const id = randomUUID()
  for (const path of [`ballots/${id}/2026`, 'me/reviews/2026/token', `me/appraisals/${id}/2026/token`, `report-tokens/${id}`])
    await send(`/api/${path}`, { method: 'PUT' })
  await send('/api/me')
  expect(await readLog()).toMatchObject([{ route: '/api/me' }])
})

test('while the folder cannot be written, requests are served and lost lines are counted', async () => {
  const { accessLog } = testApp.app.services
  writeFileSync(folder, '')
  expect(await send('/api/procedures')).toBe(200)
  await accessLog.flush()
  expect(await accessLog.status()).toMatchObject({ isWriting: false, droppedLines: 1 })
  rmSync(folder)
  expect(await send('/api/procedures')).toBe(200)
  expect(await readLog()).toHaveLength(1)
  expect(await accessLog.status()).toMatchObject({ isWriting: true })
})

test('each process has its own files, and only logs older than 366 days are deleted', async () => {
  mkdirSync(folder)
  writeFileSync(join(folder, 'notes.txt'), '')
  const [one, other] = [new DailyFiles(folder), new DailyFiles(folder)]
  for (const day of ['2023-12-31', '2024-01-01']) await one.append(day, ['{}'])
  await Promise.all([one, other].map((files) => files.append('2025-01-01', ['{}'])))
  expect((await one.list()).map(({ day }) => day)).toEqual(['2024-01-01', '2025-01-01', '2025-01-01'])
  expect(readdirSync(folder)).toContain('notes.txt')
})

/** Logs one line to a local receiver. */
async function logToSyslog(protocol: string, caFile?: string) {
  let received = ''
  const collect = (bytes: Buffer) => void (received += bytes.toString())
  const accept = (socket: Socket) => void socket.on('data', collect).on('error', () => {})
  const [key, cert] = ['key.pem', 'cert.pem'].map((name) => readFileSync(join(testApp.dataDir, name)))
  const server =
    protocol === 'udp'
      ? createSocket('udp4', collect).bind(0, '127.0.0.1')
      : (protocol === 'tls' ? createTlsServer({ key, cert }, accept) : createServer(accept)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => void server.close())
  const { syslog } = readConfig({ SYSLOG_URL: `${protocol}://127.0.0.1:${(server.address() as AddressInfo).port}`, SYSLOG_CA_FILE: caFile })
  const log = new AccessLog(folder, syslog, createLogger('silent'))
  log.add({ method: 'GET', route: '/api/me', status: 200, milliseconds: 1, address: undefined, accountId: undefined })
  await log.flush()
  return { status: await log.status(), received: () => received }
}

test.each(['udp', 'tcp', 'tls'])('syslog over %s receives an RFC 5424 message', async (protocol) => {
  const { status, received } = await logToSyslog(protocol, protocol === 'tls' ? join(testApp.dataDir, 'cert.pem') : undefined)
  await expect.poll(received).toMatch(/<134>1 [\dT:-]{19}\+08:00 \S+ yigongli \d+ access - \{.*"\/api\/me".*\}$/)
  const message = received().slice(received().indexOf('<'))
  expect(received()).toBe(protocol === 'udp' ? message : `${message.length} ${message}`)
  expect(status.syslog).toEqual({ protocol, isConnected: true, droppedLines: 0 })
})

test('an untrusted syslog server gets nothing, and the file is still written', async () => {
  const { status, received } = await logToSyslog('tls')
  expect(status.syslog).toMatchObject({ isConnected: false })
  expect(received()).toBe('')
  expect(await readLog()).toHaveLength(1)
})

test('a wrong syslog setting is refused by name', () => {
  for (const SYSLOG_URL of ['logs.example', 'http://logs.example', 'tcp://logs.example:99999'])
    expect(() => readConfig({ SYSLOG_URL })).toThrow('SYSLOG_URL')
  expect(() => readConfig({ SYSLOG_URL: 'tls://logs.example', SYSLOG_CA_FILE: folder })).toThrow('SYSLOG_CA_FILE')
})
