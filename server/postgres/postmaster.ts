/** Manages the PostgreSQL server process: starts it detached, stops it, and cleans up after a crash of the app. */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process'
import { closeSync, existsSync, openSync, readFileSync } from 'node:fs'
import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { isAlive } from './owner.ts'
import { type Account, bareEnvironment, type Programs } from './installation.ts'

const startMs = 120_000
const fastStopMs = 30_000
const orphansMs = 60_000
const pollMs = 25

/** Lines of `postmaster.pid`: process id, folder, start, port, socket folder, address, memory key, status. */
async function pidLines(cluster: string): Promise<string[]> {
  return (await readFile(join(cluster, 'postmaster.pid'), 'utf8').catch(() => '')).split('\n').map((line) => line.trim())
}

/** A handle to a running server. */
export interface Postmaster {
  stop(): Promise<void>
}

/**
 * Starts the server and waits until it accepts connections.
 * @throws Error with the end of the log if the server exits or takes over two minutes
 */
export async function startPostmaster(options: {
  programs: Programs
  account: Account | undefined
  cluster: string
  log: string
  settings: Record<string, string>
}): Promise<Postmaster> {
  const { programs, account, cluster, log, settings } = options
  const output = openSync(log, 'w', 0o600)
  const flags = Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`])
  // Detached: Ctrl-C reaches the whole terminal group, and PostgreSQL must outlive our own orderly stop.
  const child = spawn(programs.postgres, ['-D', cluster, ...flags], {
    ...account,
    cwd: cluster,
    env: bareEnvironment(),
    detached: true,
    stdio: ['ignore', output, output],
  })
  closeSync(output)
  child.unref()
  let failure: Error | undefined
  child.on('error', (error) => {
    failure = error
  })
  const deadline = Date.now() + startMs
  const isReady = async () => {
    const lines = await pidLines(cluster)
    // The file may still be that of a server that was killed.
    return lines[0] === String(child.pid) && lines[7] === 'ready'
  }
  while (!(await isReady())) {
    if (failure !== undefined || hasEnded(child) || Date.now() > deadline) {
      if (child.pid !== undefined && !hasEnded(child)) child.kill('SIGQUIT')
      throw new Error(
        `PostgreSQL 启动失败，日志末尾如下 / PostgreSQL did not start; the end of its log:\n${failure?.message ?? ''}${logTail(log)}`,
      )
    }
    await pause(pollMs)
  }
  const watchdog = child.pid === undefined ? undefined : startWatchdog(child.pid)
  const stop = async () => {
    if (!hasEnded(child)) await stopServer(child.pid ?? 0, cluster, programs, account)
    watchdog?.kill('SIGKILL')
  }
  return { stop }
}

/** Retries while backends of a killed server still use the files. They exit after their current statement. */
export async function retryWhileFilesInUse<T>(start: () => Promise<T>): Promise<T> {
  const deadline = Date.now() + orphansMs
  for (;;) {
    try {
      return await start()
    } catch (error) {
      if (Date.now() > deadline || !(error as Error).message.includes('pre-existing shared memory block')) throw error
      await pause(pollMs)
    }
  }
}

/**
 * Starts a shell that stops PostgreSQL when this process exits for any reason, which closes the shell's stdin. Windows has no such shell,
 * so there the next start stops the leftover server.
 */
function startWatchdog(pid: number): ChildProcess | undefined {
  if (process.platform === 'win32') return undefined
  const watchdog = spawn('/bin/sh', ['-c', 'while read -r _; do :; done; kill -INT "$1"', 'watch', String(pid)], {
    cwd: '/',
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  watchdog.on('error', () => {})
  watchdog.stdin?.on('error', () => {})
  watchdog.unref()
  if (watchdog.stdin !== null && 'unref' in watchdog.stdin && typeof watchdog.stdin.unref === 'function') watchdog.stdin.unref()
  return watchdog
}

/**
 * Stops a server left over from an earlier run. Keeps a killed server's pid file, which PostgreSQL needs to detect surviving backends and
 * refuse to start until they exit.
 */
export async function stopLeftover(cluster: string, programs: Programs, account: Account | undefined): Promise<void> {
  const pid = Number((await pidLines(cluster))[0])
  if (!Number.isInteger(pid) || pid <= 0) {
    await rm(join(cluster, 'postmaster.pid'), { force: true })
    return
  }
  if (!isAlive(pid)) return
  if (isPostgres(pid)) return stopServer(pid, cluster, programs, account)
  // An unrelated process has this id, for example after a reboot. The stale file would stop PostgreSQL from starting.
  await rm(join(cluster, 'postmaster.pid'), { force: true })
}

/** "Fast" stop: open transactions are rolled back, everything committed is on disk. */
async function stopServer(pid: number, cluster: string, programs: Programs, account: Account | undefined): Promise<void> {
  if (process.platform === 'win32') {
    execFileSync(programs.pgCtl, ['stop', '-D', cluster, '-m', 'fast', '-w'], { ...account, env: bareEnvironment(), stdio: 'ignore' })
    return
  }
  signal(pid, 'SIGINT')
  if (await waitForExit(pid, fastStopMs)) return
  signal(pid, 'SIGQUIT')
  if (await waitForExit(pid, fastStopMs)) return
  throw new Error(
    `PostgreSQL（进程 ${pid}）未能停止，请手动结束后重试 / PostgreSQL (process ${pid}) did not stop; kill it manually and try again`,
  )
}

async function waitForExit(pid: number, milliseconds: number): Promise<boolean> {
  const deadline = Date.now() + milliseconds
  while (isAlive(pid)) {
    if (Date.now() > deadline) return false
    await pause(pollMs)
  }
  return true
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}

function isPostgres(pid: number): boolean {
  try {
    const command = existsSync('/proc/self/cmdline')
      ? readFileSync(`/proc/${pid}/cmdline`, 'utf8')
      : execFileSync('ps', ['-p', String(pid), '-o', 'command='], { encoding: 'utf8' })
    return command.includes('postgres')
  } catch {
    return process.platform === 'win32'
  }
}

function hasEnded(child: ChildProcess): boolean {
  return child.exitCode !== null || child.signalCode !== null
}

function logTail(log: string): string {
  return existsSync(log) ? readFileSync(log, 'utf8').split('\n').slice(-15).join('\n') : ''
}
