/** One process of the local cluster, with its output in a log file. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Account } from '../../server/postgres/installation.ts'
import { programPath } from './programs.ts'

export interface ServiceOptions {
  command: readonly string[]
  logFile: string
  /** The service is ready when this URL answers with a status below 500. */
  readyUrl: string
  env?: Record<string, string | undefined>
  account?: Account | undefined
}

/** Generous, because the first web process may seed the demo. */
const maxWaitMilliseconds = 900_000

/** Calls `check` until it is true; an error counts as false. @throws Error naming `what` after the time limit */
export async function waitUntil(what: string, check: () => boolean | Promise<boolean>, milliseconds = 180_000): Promise<void> {
  const deadline = Date.now() + milliseconds
  while (
    !(await Promise.resolve()
      .then(check)
      .catch(() => false))
  ) {
    if (Date.now() > deadline) throw new Error(`等待超时 / timed out waiting for ${what}`)
    await sleep(200)
  }
}

/** The status of a GET request, or 0 without an answer. */
export const getStatus = (url: string): Promise<number> =>
  fetch(url, { signal: AbortSignal.timeout(5000) }).then(
    (response) => response.arrayBuffer().then(() => response.status),
    () => 0,
  )

export class Service {
  readonly name: string
  readonly #options: ServiceOptions
  #child: ChildProcess | undefined

  constructor(name: string, options: ServiceOptions) {
    this.name = name
    this.#options = options
  }

  get isRunning(): boolean {
    return this.#child?.pid !== undefined && this.#child.exitCode === null && this.#child.signalCode === null
  }

  /** Resolves when the service is ready. @throws Error with the end of its log, if it exits first */
  async start(): Promise<void> {
    const { command, logFile, readyUrl, env, account } = this.#options
    const [program = '', ...args] = command
    const log = openSync(logFile, 'a')
    // Its own process group keeps the terminal's Ctrl-C away, so that the services stop in order.
    this.#child = spawn(program, args, {
      cwd: '/',
      detached: true,
      stdio: ['ignore', log, log],
      env: { PATH: programPath, LC_ALL: 'C.UTF-8', ...env },
      ...account,
    })
    closeSync(log)
    await once(this.#child, 'spawn')
    const isReady = async () => getStatus(readyUrl).then((status) => status > 0 && status < 500)
    await waitUntil(this.name, async () => !this.isRunning || isReady(), maxWaitMilliseconds)
    if (!this.isRunning) throw new Error(`${this.name} 未能启动 / did not start:\n${readFileSync(logFile, 'utf8').slice(-1500)}`)
  }

  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal)
  }

  /** Sends the signal and waits for the exit. SIGKILL also ends the service's child processes. */
  async stop(signal: 'SIGTERM' | 'SIGKILL' = 'SIGTERM'): Promise<void> {
    const child = this.#child
    if (child?.pid === undefined || !this.isRunning) return
    const exited = once(child, 'exit')
    process.kill(signal === 'SIGKILL' ? -child.pid : child.pid, signal)
    await exited
  }
}
