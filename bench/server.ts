/** Starts the real server and the baseline server as child processes. */
import { type ChildProcess, fork } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import manifest from '../package.json' with { type: 'json' }
import { keyFileOf, readKeys } from '#platform'
import { webApps } from '../server/staticPages.ts'

export interface RunningServer {
  port: number
  process: ChildProcess
  stop(): Promise<void>
}

const startTimeoutMs = 120_000

/**
 * Starts `server/main.ts` as `npm start` does, with an empty page for each web app.
 * @param more.demo runs in demo mode, which seeds the demo data if it is missing
 * @param more.dist the built pages to serve instead
 * @param more.env further settings
 */
export async function startServer(
  dataDir: string,
  url: string,
  more: { port?: number; execArgv?: string[]; demo?: boolean; dist?: string | undefined; env?: Record<string, string> } = {},
): Promise<RunningServer> {
  const port = more.port ?? (await freePort())
  // Creates the key file if it is missing.
  readKeys(undefined, dataDir)
  const child = fork(fileURLToPath(new URL('../server/main.ts', import.meta.url)), {
    env: {
      ...process.env,
      DATABASE_URL: url,
      DATA_DIR: dataDir,
      MEMORY_DIR: dataDir,
      PORT: String(port),
      ...(more.demo === true ? { DEMO: '1' } : { DEMO: '0', SMS_URL: 'http://127.0.0.1:9/' }),
      KEY_FILE: keyFileOf(undefined, dataDir),
      WEB_DIST: more.dist ?? (await writeEmptyPages(dataDir)),
      LOG_LEVEL: 'fatal',
      ...more.env,
    },
    execArgv: [...manifest.config.server.split(' '), ...(more.execArgv ?? [])],
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  })
  await waitUntilReady(child, port, '/health')
  return { port, process: child, stop: () => stopProcess(child) }
}

/** Starts the baseline server, which uses only node:http and pg. */
export async function startBaseline(url: string, connections: number): Promise<RunningServer> {
  const port = await freePort()
  const child = fork(fileURLToPath(new URL('bare.ts', import.meta.url)), [url, String(port), String(connections)])
  await waitUntilReady(child, port, '/health')
  return { port, process: child, stop: () => stopProcess(child) }
}

/** Returns a process's current or peak resident memory in MB, or 0 on systems without /proc. */
export function residentMegabytes({ process: child }: RunningServer, field: 'VmRSS' | 'VmHWM' = 'VmRSS'): number {
  const file = `/proc/${child.pid}/status`
  const kilobytes = existsSync(file) ? new RegExp(`${field}:\\s+(\\d+)`).exec(readFileSync(file, 'utf8'))?.[1] : undefined
  return Math.round(Number(kilobytes ?? 0) / 1024)
}

/** Writes an empty page for each web app. @returns a folder for `WEB_DIST` */
export async function writeEmptyPages(dataDir: string): Promise<string> {
  const dist = join(dataDir, 'pages')
  for (const webApp of webApps) {
    await mkdir(join(dist, webApp), { recursive: true })
    await writeFile(join(dist, webApp, 'index.html'), '<!doctype html>')
  }
  return dist
}

async function waitUntilReady(child: ChildProcess, port: number, path: string): Promise<void> {
  const deadline = Date.now() + startTimeoutMs
  for (;;) {
    if (child.exitCode !== null || child.signalCode !== null) throw new Error('the server ended while it started')
    if (Date.now() > deadline) throw new Error('the server did not start')
    const response = await fetch(`http://127.0.0.1:${port}${path}`).catch(() => undefined)
    if (response?.ok === true) return
    await pause(50)
  }
}

async function stopProcess(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const ended = new Promise((resolve) => child.once('exit', resolve))
  child.kill('SIGTERM')
  await ended
}

export function freePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer().on('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const address = server.address()
      server.close(() => (typeof address === 'object' && address !== null ? resolve(address.port) : reject(new Error('no port'))))
    })
  })
}
