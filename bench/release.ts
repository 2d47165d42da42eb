/**
 * `npm run bench -- release <checkout>`: compares member searches after a start, and a county's member and meeting lists, with an earlier
 * release on the same rows.
 * The release generates a province, and this version upgrades a copy of it. Both run without a worker, on one PostgreSQL.
 *   <checkout>       a clone of the release, with its packages installed
 *   --data <folder>  keeps both databases there for the next run
 *   --prof <folder>  writes a CPU profile of this version's server there
 */
import { execFileSync } from 'node:child_process'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { migrate, migrationFolders } from '#platform'
import { modules } from '../server/modules.ts'
import { withConnection } from '../server/postgres.ts'
import type * as callers from './callers.ts'
import { compareWithBaseline, median, medianRate, medianRatio, formatCpuTime } from './comparison.ts'
import { getPostmasterPid } from './cpuTime.ts'
import type * as environments from './environment.ts'
import { listLeaders, memberTerms } from './lists.ts'
import { buildRequest, LoadGenerator } from './load.ts'
import * as province from './province.ts'
import * as servers from './server.ts'
import { describeMachine, formatMs, formatNumber, formatRatio, formatTable } from './table.ts'

const { values: options, positionals } = parseArgs({
  options: { data: { type: 'string' }, prof: { type: 'string' } },
  allowPositionals: true,
})
const [checkout] = positionals
if (checkout === undefined) throw new Error('name the folder of the earlier release: npm run bench -- release <checkout>')

const size: province.ProvinceSize = { branches: 148_880, members: 2_300_000, gatherings: 1_500_000 }
const countyLevel = 3

const fromRelease = <Module>(file: string): Promise<Module> => import(pathToFileURL(resolve(checkout, 'bench', file)).href)

/** Copies the database, unless an earlier run did, and migrates the copy. @returns the copy's URL */
async function upgradeCopy(url: string): Promise<string> {
  const withDatabase = (name: string): string => Object.assign(new URL(url), { pathname: name }).href
  const isNew = await withConnection(withDatabase('template1'), async (client) => {
    if ((await client.query(`select from pg_database where datname = 'upgraded'`)).rowCount !== 0) return false
    await client.query(`create database upgraded template ${client.escapeIdentifier(new URL(url).pathname.slice(1))} strategy file_copy`)
    return true
  })
  const copy = withDatabase('upgraded')
  await migrate(copy, migrationFolders(modules))
  if (isNew) await province.vacuum(copy)
  return copy
}

/** Removes a folder's files from the system's cache, as a restart of the machine does. Needs GNU `dd`. */
function evictFromCache(folder: string): void {
  execFileSync('sync', ['--file-system', folder])
  execFileSync('find', [folder, '-size', '+1M', '-exec', 'dd', 'if={}', 'iflag=nocache', 'count=0', 'status=none', ';'])
}

/** Searches once for each term as each user, one request at a time. @returns the median and the longest time */
async function measureFirstSearches({ port }: servers.RunningServer, users: readonly { row: string[] }[]): Promise<string[]> {
  const times: number[] = []
  for (const [organisationId, token, deviceId = ''] of users.map(({ row }) => row))
    for (const term of memberTerms) {
      const began = performance.now()
      const headers = { cookie: `yigongli=${token}`, 'x-device-id': deviceId }
      const response = await fetch(`http://127.0.0.1:${port}/api/organisations/${organisationId}/members?q=${term}`, { headers })
      const body = await response.text()
      if (!response.ok) throw new Error(body)
      times.push(performance.now() - began)
    }
  return [median(times), Math.max(...times)].map(formatMs)
}

const environment = await (await fromRelease<typeof environments>('environment.ts')).createBenchEnvironment(options.data)
const running: servers.RunningServer[] = []
const generator = new LoadGenerator()
try {
  await (await fromRelease<typeof province>('province.ts')).buildProvince(environment.url, size)
  await (await fromRelease<typeof callers>('callers.ts')).addCallers(environment, { members: 5000, rounds: 1 })
  const url = await upgradeCopy(environment.url)
  const users = await listLeaders(url)
  await environment.restart()
  evictFromCache(environment.dataDir)
  process.env['ROLE'] = 'web'
  const release = await (await fromRelease<typeof servers>('server.ts')).startServer(environment.dataDir, environment.url)
  running.push(release)
  const execArgv = options.prof === undefined ? [] : ['--cpu-prof', '--cpu-prof-dir', options.prof]
  const current = await servers.startServer(environment.dataDir, url, { execArgv })
  running.push(current)
  const searches = [
    ['this version', ...(await measureFirstSearches(current, users))],
    ['the release', ...(await measureFirstSearches(release, users))],
  ]
  console.log(`${describeMachine()}\n\n${formatTable(['member search with cold caches', 'median', 'longest'], searches)}\n`)
  await generator.give(users.filter(({ level }) => level === countyLevel).map(({ row }) => row))
  const rounds = { turns: 3, seconds: 3, settle: () => Promise.resolve(), postmaster: await getPostmasterPid(url) }
  const rows: string[][] = []
  for (const list of ['members', 'gatherings']) {
    const template = buildRequest('GET', `/api/organisations/{0}/${list}?limit=20`, { cookie: 'yigongli={1}', 'x-device-id': '{2}' })
    const pair = await compareWithBaseline(
      generator,
      { server: current, template, round: 0 },
      { server: release, template, round: 0 },
      rounds,
    )
    const rates = [pair.ours, pair.bare].map((runs) => formatNumber(medianRate(runs)))
    rows.push([list, ...rates, formatRatio(medianRatio(pair)), formatCpuTime(pair.ours), formatCpuTime(pair.bare)])
  }
  const headers = ['first 20 of a county', 'a second', 'the release', 'ratio', 'CPU µs (server + PostgreSQL)', 'the release']
  console.log(formatTable(headers, rows))
} finally {
  generator.stop()
  await Promise.all(running.map((server) => server.stop()))
  await environment.close()
}
