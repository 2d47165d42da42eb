/** Runs a local audit witness when no external one is configured. It is a child process with its own folder inside the data folder. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { WitnessEndpoint } from '#platform'
import { bareEnvironment } from './postgres/installation.ts'

const program = fileURLToPath(new URL('../witness/main.ts', import.meta.url))
const stopMilliseconds = 5000
const firstPauseMilliseconds = 500
const longestPauseMilliseconds = 60_000

export interface StartedWitness {
  /** Returns its endpoint, or undefined while it starts. */
  place(): WitnessEndpoint | undefined
  /** Resolves when it is listening or has exited. */
  ready: Promise<unknown>
  stop(): Promise<void>
}

/** Starts the witness and restarts it after a crash. It exits when the IPC channel closes, so it never outlives this process. */
export function startWitness(dataDir: string): StartedWitness {
  let stopping = false
  let endpoint: WitnessEndpoint | undefined
  let child = start()

  function start(): ChildProcess {
    const started = fork(program, {
      env: { ...bareEnvironment(), DATA_DIR: dataDir, HOST: '127.0.0.1', PORT: '0' },
      execArgv: ['--max-semi-space-size=1', '--max-old-space-size=64'],
    })
    started.on('message', (message) => {
      endpoint = message as WitnessEndpoint
    })
    started.on('error', () => {})
    return started
  }

  async function supervise(): Promise<void> {
    for (let wait = firstPauseMilliseconds; ; wait = Math.min(2 * wait, longestPauseMilliseconds)) {
      await once(child, 'exit')
      endpoint = undefined
      if (stopping) return
      await pause(wait, undefined, { ref: false })
      if (stopping) return
      child = start()
    }
  }

  const supervision = supervise()
  return {
    place: () => endpoint,
    ready: Promise.race([once(child, 'message'), once(child, 'exit')]),
    async stop() {
      stopping = true
      if (child.connected) child.disconnect()
      const timer = setTimeout(() => child.kill('SIGKILL'), stopMilliseconds)
      await supervision
      clearTimeout(timer)
    },
  }
}
