import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { getSelfCheck } from '#contract/data/selfcheck'
import { transact } from '#platform'
import { createTestApp, waitForOpenTransactions } from '#test-app'
import { runJobToEnd } from '../../test/harness/passTime.ts'
import type { SyslogSettings } from '../runtime/config.ts'
import { createLogger } from '../runtime/log.ts'
import { AccessLog } from './accessLog.ts'
import { LineBuffer } from './lineBuffer.ts'
import { sendToSyslog } from './syslog.ts'

/** A local syslog server, which can be stopped and started on one port. */
async function startReceiver(protocol: 'udp' | 'tcp') {
  let received = ''
  const collect = (bytes: Buffer) => void (received += bytes.toString())
  async function listen(port: number) {
    const listener =
      protocol === 'udp'
        ? createSocket('udp4', collect).bind(port, '127.0.0.1')
        : createServer((socket) => socket.on('data', collect)).listen(port, '127.0.0.1')
    await once(listener, 'listening')
    return listener
  }
  let server = await listen(0)
  const { port } = server.address() as AddressInfo
  onTestFinished(() => void server.close())
  return {
    settings: { protocol, host: '127.0.0.1', port, ca: undefined } satisfies SyslogSettings,
    stop: () => once(server.close(), 'close'),
    start: async () => void (server = await listen(port)),
    read: (kind: string) =>
      [...received.matchAll(new RegExp(` ${kind} - (\\{.*?\\})`, 'g'))].map(([, text = '']) => JSON.parse(text) as Record<string, unknown>),
  }
}

function logRequests(settings: SyslogSettings, count: number): AccessLog {
  const folder = mkdtempSync(join(tmpdir(), 'yigongli-syslog-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const log = new AccessLog(folder, settings, createLogger('silent'))
  for (let milliseconds = 0; milliseconds < count; milliseconds++)
    log.add({ method: 'GET', route: '/api/me', status: 200, milliseconds, address: undefined, accountId: undefined })
  return log
}

test.each(['udp', 'tcp'] as const)('a burst over %s arrives whole and in order', async (protocol) => {
  const { settings, read } = await startReceiver(protocol)
  await logRequests(settings, 2500).flush()
  await expect.poll(() => read('access').length, { timeout: 3000 }).toBe(2500)
  expect(read('access').every(({ milliseconds }, index) => milliseconds === index)).toBe(true)
})

test.each(['udp', 'tcp'] as const)('lines wait while the %s server is down, and arrive once', async (protocol) => {
  const receiver = await startReceiver(protocol)
  await receiver.stop()
  const log = logRequests(receiver.settings, 1)
  await log.flush()
  const during = (await log.status()).syslog
  await receiver.start()
  expect(during).toMatchObject({ isConnected: false, droppedLines: 0 })
  await log.flush()
  await expect.poll(() => receiver.read('access'), { timeout: 3000 }).toHaveLength(1)
  expect((await log.status()).syslog).toMatchObject({ isConnected: true, droppedLines: 0 })
})

test.each([
  ['hangs', (socket: Socket) => socket.pause()],
  ['closes without reading, as when it wants a client certificate', (socket: Socket) => socket.resume().end()],
])('audit events do not count as sent if the server %s', async (_what, treat) => {
  const server = createServer({ allowHalfOpen: true }, (socket) => void treat(socket.unref())).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const settings = { protocol: 'tcp', host: '127.0.0.1', port: (server.address() as AddressInfo).port, ca: undefined } as const
  await expect(sendToSyslog(settings, [{ time: '-', text: '{}' }], 'audit')).rejects.toThrow(/aborted|closed the connection/)
})

test('a long outage keeps 50,000 lines, counts the rest, and ends without a new request', async () => {
  let written = 0
  let isDown = true
  const buffer = new LineBuffer(
    async (lines) => void (isDown ? await Promise.reject(new Error('down')) : (written += lines.length)),
    () => {},
    { retries: true },
  )
  for (let round = 0; round < 2; round++) {
    for (let line = 0; line < 30_000; line++) buffer.add({ time: '', text: '' })
    await buffer.flush()
  }
  isDown = false
  await expect.poll(() => [written, buffer.droppedLines], { timeout: 5000 }).toEqual([50_000, 10_000])
})

test('audit events arrive once and without names, also after an outage, which the self-check reports', async () => {
  const receiver = await startReceiver('tcp')
  const testApp = await createTestApp(undefined, { syslog: receiver.settings })
  onTestFinished(() => testApp.close())
  const admin = await testApp.signIn('SECURITY_ADMIN', '省委')
  async function auditAndForward(count: number) {
    await transact(testApp.app.jobsPool, async (ctx) => {
      for (let rows = 0; rows < count; rows++) ctx.audit({ operation: 'members.get', county: '530000', subjectId: null, rows })
    })
    await waitForOpenTransactions(testApp.url)
    await runJobToEnd(testApp.app, 'platform.forwardAudit')
  }
  const events = () => receiver.read('audit').filter(({ operation }) => operation === 'members.get')
  const readState = async () =>
    (await admin.call(getSelfCheck, { params: { organisationId: testApp.node('省委').id } })).controls.find(({ key }) => key === 'syslog')
      ?.state

  await runJobToEnd(testApp.app, 'platform.forwardAudit')
  await auditAndForward(1)
  expect(events()).toMatchObject([{ time: expect.stringMatching(/\+08:00$/), county: '530000', rows: 0 }])
  expect(events()[0]).not.toHaveProperty('actorName')
  await receiver.stop()
  await auditAndForward(1200)
  const during = await readState()
  await receiver.start()
  await auditAndForward(1)
  expect([events().length, new Set(events().map(({ id }) => id)).size]).toEqual([1202, 1202])
  await testApp.app.services.accessLog.flush()
  expect([during, await readState()]).toEqual(['NOT_MET', 'MET'])
})
