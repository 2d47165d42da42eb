/** Starts the intranet's demo when a visitor of the extranet's demo asks for it. Only a demo has this route. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import type { App, Config } from '#platform'
import { findFreePort } from './ports.ts'
import { perZoneVariables, spawnZone } from './zoneProcess.ts'

/** Further settings that name a resource of the extranet. */
const extranetVariables = /^(ROLE|STANDBY_DATABASE_URL|MEMORY_DIR|(RTMP|EXCHANGE|WITNESS|S3|JANUS|TURN|WORKER)_\w+)$/

export const intranetDemoFolder = (dataDir: string): string => join(dataDir, 'intranet-demo')

interface Run {
  state: 'STARTING' | 'READY' | 'FAILED'
  port: number
  child?: ChildProcess
}

/**
 * Adds `POST /demo/intranet`, which starts the demo unless it runs, and answers its state and port. A failure is answered once, and the
 * next request tries again.
 * @param runningPort the port of an intranet demo that runs already, as with `--zones`
 * @returns a function that stops the demo
 */
export function serveIntranetDemo(
  http: App['http'],
  { host, port, dataDir }: Pick<Config, 'host' | 'port' | 'dataDir'>,
  log: (line: string) => void,
  runningPort?: number,
): () => Promise<void> {
  let current: Promise<Run> | undefined = runningPort === undefined ? undefined : Promise.resolve({ state: 'READY', port: runningPort })

  async function start(): Promise<Run> {
    const run: Run = { state: 'STARTING', port: await findFreePort(host, (port + 1) % 65_536) }
    const shared = Object.entries(process.env).filter(([name]) => !perZoneVariables.includes(name) && !extranetVariables.test(name))
    const env = {
      ...Object.fromEntries(shared),
      ZONE: 'intranet',
      HOST: host,
      PORT: String(run.port),
      DATA_DIR: intranetDemoFolder(dataDir),
    }
    const { child, ready } = spawnZone(env, (line) => log(`内网 │ ${line}`))
    void ready.then(() => (run.state = 'READY'))
    for (const event of ['error', 'close']) child.on(event, () => (run.state = 'FAILED'))
    return Object.assign(run, { child })
  }

  http.post('/demo/intranet', async ({ headers }, reply) => {
    // A page of another site cannot send this header.
    if (headers['x-requested-with'] === undefined) return reply.callNotFound()
    const { state, port: intranetPort } = await (current ??= start())
    if (state === 'FAILED') current = undefined
    return { state, port: intranetPort }
  })

  return async () => {
    const { state, child } = (await current) ?? {}
    if (child === undefined || state === 'FAILED') return
    child.kill('SIGTERM')
    await once(child, 'close')
  }
}
