/** What a story needs from a browser that Playwright cannot drive, and what starting one needs from the machine. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { vi } from 'vitest'

/** One tab. Each method throws the browser's own error. */
export interface Driver {
  /** Resolves when the new document has been parsed. */
  navigate(url: string): Promise<void>
  /** @param expression gives a string, or a promise of one */
  evaluate(expression: string): Promise<string>
  /** Clicks as a user does, so that the page may start sound. The position is in CSS pixels of the viewport. */
  click(x: number, y: number): Promise<void>
  /** @param selector of a file input */
  chooseFile(selector: string, path: string): Promise<void>
  /** Prints the page on A4, if the browser can. @returns the PDF */
  print?(): Promise<Buffer>
}

export interface Engine {
  name: string
  /** It runs if these are all on `PATH`. */
  programs: string[]
  start(sandbox: Sandbox): Promise<Driver>
}

/** A home folder and a dead proxy for one browser. Disposing of it ends the browser's processes. */
export interface Sandbox extends AsyncDisposable {
  home: string
  /** This local port drops every connection. As the browser's proxy, it keeps background requests off the network. */
  proxyPort: number
  /** Starts a program. @returns a function that reads its output so far, and throws if the program has ended */
  run(program: string, args: string[], env?: Record<string, string>): () => string
}

/** For waits that take a few seconds on an idle machine. */
export const patiently = { timeout: Number(process.env['WAIT'] ?? 90_000), interval: 100 }

/** A left click in WebDriver's format, which BiDi shares. */
export const clickActions = (x: number, y: number): object[] => [
  {
    type: 'pointer',
    id: 'mouse',
    actions: [
      { type: 'pointerMove', x, y },
      { type: 'pointerDown', button: 0 },
      { type: 'pointerUp', button: 0 },
    ],
  },
]

/** Waits until a program prints a match. @returns the pattern's first group */
export const waitForOutput = (readOutput: () => string, pattern: RegExp): Promise<string> =>
  vi.waitUntil(() => pattern.exec(readOutput())?.[1], { timeout: 90_000, interval: 50 })

const hasEnded = ({ exitCode, signalCode }: ChildProcess): boolean => exitCode !== null || signalCode !== null

export async function createSandbox(): Promise<Sandbox> {
  const home = await mkdtemp(join(tmpdir(), 'yigongli-browser-'))
  const proxy = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  const children: ChildProcess[] = []
  return {
    home,
    proxyPort: (proxy.address() as AddressInfo).port,
    run(program, args, env) {
      // The program also ends if this process is killed.
      const child = spawn('setpriv', ['--pdeathsig', 'TERM', program, ...args], {
        env: { PATH: process.env['PATH'], HOME: home, TMPDIR: home, LANG: 'C.UTF-8', TZ: 'Asia/Shanghai', ...env },
      })
      children.push(child)
      let output = ''
      for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()))
      child.on('error', (error) => (output += error.message))
      return () => {
        if (hasEnded(child)) throw new Error(`${program} has ended: ${output}`)
        return output
      }
    },
    async [Symbol.asyncDispose]() {
      for (const child of children.toReversed()) {
        if (hasEnded(child)) continue
        const timer = setTimeout(() => child.kill('SIGKILL'), 10_000)
        child.kill()
        await once(child, 'exit')
        clearTimeout(timer)
      }
      proxy.close()
      // A browser's own child processes may still write for a moment.
      await rm(home, { recursive: true, force: true, maxRetries: 10 })
    },
  }
}
