/**
 * Gives the test clock to child processes. `CLOCK` cannot do that: only the server reads it, production refuses it, and many tests give
 * their child an environment of its own.
 */
import childProcess, { ChildProcess, type SpawnSyncOptions } from 'node:child_process'
import { syncBuiltinESMExports } from 'node:module'
import { clockAhead } from '#platform/clock'

/** @returns `NODE_OPTIONS` that set the child's clock to this process's */
const withClock = (nodeOptions = ''): string =>
  `--import=${new URL(`childClock.preload.mjs?${clockAhead()}`, import.meta.url).href} ${nodeOptions}`

/** `spawn`, `fork`, `exec` and `execFile` all end in this method. */
function wrapAsyncSpawn(): void {
  const prototype = ChildProcess.prototype as unknown as { spawn: (options: { envPairs: string[] }) => unknown }
  const { spawn } = prototype
  const prefix = 'NODE_OPTIONS='
  prototype.spawn = function (options) {
    const given = options.envPairs.find((pair) => pair.startsWith(prefix))
    const envPairs = [...options.envPairs.filter((pair) => pair !== given), prefix + withClock(given?.slice(prefix.length))]
    return spawn.call(this, { ...options, envPairs })
  }
}

function wrapSyncSpawn(name: 'spawnSync' | 'execFileSync'): void {
  const spawn: (file: string, args: string[], options: SpawnSyncOptions) => unknown = childProcess[name]
  Reflect.set(childProcess, name, (file: string, second: string[] | SpawnSyncOptions = [], third: SpawnSyncOptions = {}) => {
    const [args, { env = process.env, ...options }] = Array.isArray(second) ? [second, third] : [[], second]
    return spawn(file, args, { ...options, env: { ...env, NODE_OPTIONS: withClock(env['NODE_OPTIONS']) } })
  })
}

let isShared = false

/** From now on, each Node process that this one starts has this one's clock, as it is set at that moment. */
export function shareClockWithChildren(): void {
  if (isShared) return
  isShared = true
  wrapAsyncSpawn()
  wrapSyncSpawn('spawnSync')
  wrapSyncSpawn('execFileSync')
  syncBuiltinESMExports()
}
