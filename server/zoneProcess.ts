/** Runs the demo of one zone as a child process, with its own port, data folder, database and keys. */
import { type ChildProcess, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'

/** Settings that would give two zones the same database, keys, bucket or address. */
export const perZoneVariables = [
  'ZONE',
  'DATABASE_URL',
  'KEY_FILE',
  'PUBLIC_URL',
  'VIDEO_PORT',
  'SMS_URL',
  'WITNESS_URL',
  'WEB_DIST',
  'S3_BUCKET',
]

/** @returns the process, and a promise that resolves when it prints the last line of its startup banner, which begins with Ctrl-C */
export function spawnZone(env: NodeJS.ProcessEnv, onLine: (line: string) => void): { child: ChildProcess; ready: Promise<void> } {
  const child = spawn(process.execPath, [...process.execArgv, fileURLToPath(new URL('./main.ts', import.meta.url))], {
    env: { ...env, DEMO: '1' },
    // The child stops when the channel closes, so it does not outlive a parent that was killed.
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    // A separate process group, so that it gets only one signal, from here. A second signal would end it without stopping its database.
    detached: process.platform !== 'win32',
  })
  const ready = Promise.withResolvers<void>()
  for (const input of [child.stdout, child.stderr].filter((stream) => stream !== null))
    createInterface({ input }).on('line', (line) => {
      onLine(line)
      if (line.startsWith('Ctrl-C')) ready.resolve()
    })
  return { child, ready: ready.promise }
}
