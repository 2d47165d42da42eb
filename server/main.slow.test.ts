/** Runs the server as a process: startup output, pages and their CSP, a port in use, and shutdown. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createTestDatabase, type TestDatabase } from '#test-app'
import { newKeys, writeKeys } from '#platform'
import { withConnection } from './postgres.ts'
import { webApps } from './staticPages.ts'

const program = fileURLToPath(new URL('./main.ts', import.meta.url))

let database: TestDatabase
let folder: string
let port: number
let server: ServerProcess

interface ServerProcess {
  process: ChildProcess
  said: () => string
  ended: Promise<number | null>
}

beforeAll(async () => {
  database = await createTestDatabase()
  // Real users' paths contain spaces and Chinese characters.
  folder = await mkdtemp(join(tmpdir(), 'yigongli 一公里 '))
  for (const webApp of webApps) {
    await mkdir(join(folder, 'dist', webApp), { recursive: true })
    await writeFile(join(folder, 'dist', webApp, 'index.html'), `<meta name="csp-nonce" content="__NONCE__"><p>${webApp}</p>`)
  }
  await mkdir(join(folder, 'dist', 'assets'))
  await writeFile(join(folder, 'dist', 'assets', 'a-1234.js'), 'export {}')
  writeKeys(join(folder, 'keys.json'), newKeys())
  port = await freePort()
  server = startServer({ PORT: String(port), LOG_LEVEL: '', NODE_ENV: 'development' })
  await waitForOutput(server, 'Ctrl-C')
})

afterAll(async () => {
  server.process.kill('SIGKILL')
  await database.close()
  await rm(folder, { recursive: true, force: true })
})

/** Starts the program without the demo, on the test's database. */
function startServer(extraEnv: Record<string, string>): ServerProcess {
  const child = spawn(process.execPath, [program], {
    env: {
      PATH: process.env['PATH'],
      NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
      DEMO: '0',
      SMS_URL: 'http://127.0.0.1:9/',
      KEY_FILE: join(folder, 'keys.json'),
      DATABASE_URL: database.url,
      DATA_DIR: join(folder, 'data'),
      WEB_DIST: join(folder, 'dist'),
      LOG_LEVEL: 'error',
      ...extraEnv,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let text = ''
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk: Buffer) => {
      text += chunk.toString()
    })
  }
  return { process: child, said: () => text, ended: once(child, 'close').then(([code]) => code as number | null) }
}

async function waitForOutput(started: ServerProcess, text: string): Promise<void> {
  while (!started.said().includes(text)) {
    const ended = await Promise.race([started.ended, new Promise<'still'>((done) => setTimeout(() => done('still'), 50))])
    if (ended !== 'still') throw new Error(`the server exited with ${String(ended)}: ${started.said()}`)
  }
}

async function freePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1')
  await once(probe, 'listening')
  const address = probe.address()
  probe.close()
  return typeof address === 'object' && address !== null ? address.port : 0
}

const fetchPath = (path: string) => fetch(`http://127.0.0.1:${port}${path}`)

test('prints the URLs of the three front ends', () => {
  for (const path of ['/', '/console', '/screen']) expect(server.said()).toContain(`http://localhost:${port}${path}\n`)
  expect(server.said(), 'only a demo lists users').not.toContain('demo users')
})

test('in development without LOG_LEVEL, prints progress and no JSON', () => {
  expect(server.said()).toContain('… 正在启动 / starting')
  expect(server.said()).not.toContain('"level"')
})

test('serves each front end with a same-origin script policy and a new nonce per request', async () => {
  for (const [path, webApp] of [
    ['/', 'mobile'],
    ['/meetings/some/where', 'mobile'],
    ['/console/o/x', 'console'],
    ['/screen', 'screen'],
    ['/verify', 'verify'],
  ] as const) {
    const page = await fetchPath(path)
    const html = await page.text()
    expect(html).toContain(`<p>${webApp}</p>`)
    const policy = page.headers.get('content-security-policy') ?? ''
    expect(policy).toContain("default-src 'none'; script-src 'self';")
    expect(policy).not.toContain('unsafe')
    expect(policy).toContain(`'nonce-${/content="([^"]+)"/.exec(html)?.[1] ?? 'none'}'`)
  }
  expect(await (await fetchPath('/')).text()).not.toBe(await (await fetchPath('/')).text())
})

test('outside the demo there is no route that starts the intranet’s demo', async () => {
  const response = await fetch(`http://127.0.0.1:${port}/demo/intranet`, { method: 'POST', headers: { 'x-requested-with': 'fetch' } })
  expect(response.status).toBe(404)
})

test('serves hashed assets as immutable, and returns 404 for missing files', async () => {
  const file = await fetchPath('/assets/a-1234.js')
  expect(file.headers.get('cache-control')).toContain('immutable')
  expect((await fetchPath('/assets/b-5678.js')).status).toBe(404)
  expect((await fetchPath('/api/no-such-thing')).headers.get('content-type')).toContain('application/problem+json')
  expect((await fetchPath('/../../package.json')).status).toBe(404)
  expect((await fetchPath('/health')).status).toBe(200)
})

test('a second start on the same port exits and suggests another port', { timeout: 60_000 }, async () => {
  const second = startServer({ PORT: String(port), DATA_DIR: join(folder, 'other') })
  expect(await second.ended).toBe(1)
  expect(second.said()).toContain(`端口 ${port} 已被占用`)
  expect(second.said()).toContain('PORT=8081 npm start')
  expect((await fetchPath('/health')).status).toBe(200)
})

test.each<[Record<string, string>, string]>([
  [{ PORT: 'eighty' }, 'PORT'],
  [{ NODE_ENV: 'production', KEY_FILE: '' }, 'KEY_FILE'],
  [{ SMS_URL: 'not an address' }, 'SMS_URL'],
  [{ WITNESS_URL: 'https://witness.example' }, 'WITNESS_KEY'],
])('the invalid setting %j stops the start and is named in the error', { timeout: 60_000 }, async (setting, name) => {
  const refused = startServer({ PORT: '0', ...setting })
  expect(await refused.ended).toBe(1)
  expect(refused.said()).toContain(name)
})

/** Lists the ids of a process's children. */
const childPidsOf = (pid: number | undefined): number[] =>
  execFileSync('ps', ['-A', '-o', 'pid=,ppid='], { encoding: 'utf8' })
    .split('\n')
    .map((line) => line.trim().split(/\s+/).map(Number))
    .flatMap(([child = 0, parent]) => (parent === pid ? [child] : []))

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch {
    return false
  }
}

test('the local witness restarts after a crash, and exits when the server is killed', { timeout: 120_000 }, async () => {
  const killed = startServer({ PORT: String(await freePort()), DATA_DIR: join(folder, 'killed') })
  await waitForOutput(killed, 'Ctrl-C')
  expect(killed.said(), 'the JSON log has no progress lines').not.toContain('…')
  const [first = 0] = childPidsOf(killed.process.pid)
  process.kill(first, 'SIGKILL')
  await expect.poll(() => childPidsOf(killed.process.pid).some((pid) => pid !== first)).toBe(true)
  const [witness = 0] = childPidsOf(killed.process.pid)
  killed.process.kill('SIGKILL')
  await killed.ended
  await expect.poll(() => isAlive(witness)).toBe(false)
})

test('Ctrl-C stops the server and its witness', async () => {
  const witnesses = childPidsOf(server.process.pid)
  expect(witnesses).toHaveLength(1)
  server.process.kill('SIGINT')
  expect(await server.ended).toBe(0)
  await expect(fetchPath('/health')).rejects.toThrow('fetch failed')
  expect(witnesses.filter(isAlive)).toEqual([])
})

test('Ctrl-C stops the server while its background work waits for a lock', async () => {
  const blocked = startServer({ PORT: String(await freePort()) })
  try {
    await waitForOutput(blocked, 'Ctrl-C')
    await withConnection(database.url, async (client) => {
      await client.query('begin; lock table platform.projection')
      const waiting = `select from pg_locks where not granted and database = (select oid from pg_database where datname = current_database())`
      await expect.poll(async () => (await client.query(waiting)).rowCount).toBeGreaterThan(0)
      blocked.process.kill('SIGINT')
      expect(await blocked.ended).toBe(0)
    })
    expect(blocked.said()).toContain('background work did not end in 30 s')
  } finally {
    blocked.process.kill('SIGKILL')
  }
})
