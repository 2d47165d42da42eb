/**
 * `npm start -- --zones`: runs the extranet and intranet demos side by side. Each is a normal server process with its own port, data
 * folder, database and keys. When one exits, the other is stopped.
 */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { zones } from '#contract/portal/identity'
import { pairDemo } from '#modules/core/exchange'
import { openPool, readConfig, readSecrets, transact } from '#platform'
import { ProgressLine, progressPrefix } from '../bin/progressLine.mjs'
import { useDatabase } from './postgres.ts'
import { perZoneVariables, spawnZone } from './zoneProcess.ts'

type Zone = (typeof zones)[number]
const otherOf = { extranet: 'intranet', intranet: 'extranet' } as const

/** Returns each zone's data folder. */
export const foldersOfZones = ({ DATA_DIR: folder }: NodeJS.ProcessEnv) => ({
  extranet: join(folder || '.zones', 'extranet'),
  intranet: join(folder || '.zones', 'intranet'),
})

const progress = new ProgressLine()
/** The last line of each zone, if it reported progress. */
const progressByZone = new Map<Zone, string>()

/** Prints a line with the name of its zone. In a terminal, the zones share one progress line. */
function printZoneLine(zone: Zone, line: string): void {
  const label = `${zones.words[zone].zh} │ `
  if (progress.isInteractive && line.startsWith(progressPrefix)) progressByZone.set(zone, label + line.slice(progressPrefix.length))
  else {
    progressByZone.delete(zone)
    progress.print(label + line)
  }
  if (progressByZone.size === 0) progress.hide()
  else progress.show(() => zones.flatMap((each) => progressByZone.get(each) ?? []).join('   '))
}

/** Starts one zone, and resolves when it is ready. @param port the extranet's; the intranet has the next */
function startZone(zone: Zone, port: number, started: ChildProcess[]): Promise<void> {
  const folders = foldersOfZones(process.env)
  // Each zone reads its own inbox folder, to which the other writes.
  const exchangeFolders = { EXCHANGE_IN: join(folders[zone], 'arriving'), EXCHANGE_OUT: join(folders[otherOf[zone]], 'arriving') }
  const own = {
    ZONE: zone,
    PORT: String(zone === 'extranet' ? port : port + 1),
    DATA_DIR: folders[zone],
    INTRANET_DEMO_PORT: String(port + 1),
  }
  const { child, ready } = spawnZone({ ...process.env, ...exchangeFolders, ...own }, (line) => printZoneLine(zone, line))
  started.push(child)
  return ready
}

async function pairBoth(): Promise<void> {
  const folders = foldersOfZones(process.env)
  for (const zone of zones) {
    const { url } = await useDatabase({ databaseUrl: undefined, dataDir: folders[zone] })
    const pool = openPool(url, 'jobs', 1)
    const other = otherOf[zone]
    await transact(pool, (ctx) => pairDemo(ctx, other, readSecrets(undefined, folders[other]))).finally(() => pool.end())
  }
  progress.print('内外网已配对，交换包批准后自动传送 / the zones are paired: approved packages are delivered automatically')
}

async function startBoth(): Promise<void> {
  const shared = perZoneVariables.filter((name) => process.env[name])
  if (shared.length > 0)
    throw new Error(
      `--zones 为内外网演示模式，两网独立配置，请移除 ${shared.join('、')} / --zones gives each zone its own settings: unset these variables`,
    )
  const { port } = readConfig(process.env)
  const children: ChildProcess[] = []
  const stopRequested = Promise.withResolvers<void>()
  Promise.all(zones.map((zone) => startZone(zone, port, children)))
    .then(pairBoth)
    .catch(stopRequested.reject)
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => stopRequested.resolve())
  const ended = children.map((child) => once(child, 'close'))
  await Promise.race([stopRequested.promise, ...ended]).finally(() => {
    for (const child of children) child.kill('SIGTERM')
  })
  process.exitCode = (await Promise.all(ended)).every(([code]) => code === 0) ? 0 : 1
}

if (import.meta.main) {
  await startBoth()
    .finally(() => progress.hide())
    .catch((error: unknown) => {
      console.error((error as Error).message)
      process.exitCode = 1
    })
}
