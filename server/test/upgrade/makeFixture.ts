/**
 * Makes the upgrade fixture of a release by running that release's own code from `git archive`. Run it once per release and zone:
 *
 *   TEST_DATABASE_URL=postgres://… node start.mjs server/test/upgrade/makeFixture.ts COMMIT [VERSION] [--intranet] [--stranded-by COMMIT]
 *
 * VERSION, such as 0.4.0, names the file; without it the commit does.
 * It needs the full git history, the packages of that release, FFmpeg, a new PostgreSQL 15 server and its `pg_dump` and `psql` on the PATH.
 * The release seeds its demo and history, limited to a few villages; the keys and people in the fixture are invented.
 * This script follows the layout of the latest release. Git history has the versions that made the earlier fixtures.
 */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { globSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { parseArgs } from 'node:util'
import { brotliCompressSync, constants } from 'node:zlib'
import { putFile } from '#contract/portal/files'
import type * as organisations from '#modules/directory/organisations'
import type * as platform from '#platform'
import type { App, Module } from '#platform'
import type * as openModule from '../../open.ts'
import type * as zoneModule from '../../zoneModules.ts'
import type * as importDriver from '../drivers/importFile.ts'
import { databaseUrl, runStatement } from '../harness/database.ts'
import type * as jobsModule from '../harness/passTime.ts'
import { Person } from '../harness/person.ts'
import { type ExtranetFixture, type Fixture, fixturePath } from './fixture.ts'
import { createPhoto, type Release } from './recorder.ts'
import { runScenarios } from './scenarios.ts'
import { photoId, readVisible, signInSecretary } from './secretary.ts'

/** The signature of the release's seed functions. */
type Seed = (url: string, app: App, modules: readonly Module[], onProgress: (module: string) => void) => Promise<unknown>

/**
 * Areas that are kept, by code: each prefecture with its first county, and the places that the demo's stories name.
 * The whole demo is 130 MB.
 */
const keptAreas = [
  /^(520000|52230[01]|53..0[012]|530111|530112|532528|532530)000000$/,
  /^(532530...|532301...|530602104|530602004)000$/,
  /^(532530102201|530602104206|532301102006)$/,
]
/** Larger stored files of the demo, such as its films and news pictures, are left out. The scenarios' files are always kept. */
const maxDemoFileBytes = 10_000
/** The release's clock: a working day late in the year, because the demo's history depends on the date. */
const startsAt = '2026-11-18T10:00:00+08:00'

const { values, positionals } = parseArgs({
  options: { intranet: { type: 'boolean' }, 'stranded-by': { type: 'string' } },
  allowPositionals: true,
})
const [release, version] = positionals
const zone = values.intranet === true ? 'intranet' : 'extranet'
const adminUrl = process.env['TEST_DATABASE_URL']
if (release === undefined || adminUrl === undefined) throw new Error('Name a commit, and a PostgreSQL 15 server in TEST_DATABASE_URL')

const root = join(import.meta.dirname, '../../..')
const workDir = await mkdtemp(join(tmpdir(), 'yigongli-fixture-'))
const dataDir = join(workDir, 'data')
const database = `fixture_${release}`
const url = databaseUrl(adminUrl, database)
const run = (program: string, ...flags: string[]) => execFileSync(program, flags, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 28 })

/** Unpacks a commit and limits the areas of its demo. @returns its folder */
async function unpack(commit: string): Promise<string> {
  const tree = join(workDir, commit)
  await mkdir(tree)
  run('git', 'archive', `--output=${tree}.tar`, commit)
  run('tar', '-xf', `${tree}.tar`, '-C', tree)
  await symlink(join(root, 'node_modules'), join(tree, 'node_modules'))
  const path = join(tree, 'server/modules/directory/areas/division.ts')
  const [source, statement] = [await readFile(path, 'utf8'), 'return [...found.values()]']
  if (!source.includes(statement)) throw new Error(`${path} has changed; adapt the filter of areas`)
  await writeFile(
    path,
    source.replace(statement, `${statement}.filter(({ code }) => /${keptAreas.map((pattern) => pattern.source).join('|')}/.test(code))`),
  )
  return tree
}

async function openRelease(tree: string): Promise<App> {
  const { readConfig } = (await import(join(tree, 'server/platform/index.ts'))) as typeof platform
  const { openYigongli } = (await import(join(tree, 'server/open.ts'))) as typeof openModule
  return openYigongli(readConfig({ ZONE: zone, DATA_DIR: dataDir, DEMO: '1', LOG_LEVEL: 'error' }), url)
}

/** Plain SQL without psql's backslash commands, so that a test needs no client program. */
const dumpDatabase = (): string => run('pg_dump', '--no-owner', '--rows-per-insert=1000', url).replaceAll(/^\\(un)?restrict .*$/gm, '')

async function readDataFolder(): Promise<Fixture['files']> {
  const files: Fixture['files'] = {}
  for (const entry of await readdir(dataDir, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue
    const path = join(entry.parentPath, entry.name)
    files[relative(dataDir, path)] = await readFile(path, 'base64')
  }
  return files
}

async function removeLargeFiles(): Promise<void> {
  for (const [path, content] of Object.entries(await readDataFolder()))
    if (Buffer.byteLength(content, 'base64') > maxDemoFileBytes) await rm(join(dataDir, path))
}

async function actAsSecretary({ http }: App): Promise<Pick<ExtranetFixture, 'session' | 'visible'>> {
  const session = await signInSecretary(http)
  const body = await createPhoto('#c8102e')
  await new Person(http, session).call(putFile, { params: { fileId: photoId }, query: { name: '会场.jpg' }, body })
  return { session, visible: await readVisible(http, session) }
}

async function seedAndUse(tree: string): Promise<Omit<Fixture, 'madeAt' | 'files' | 'dump'>> {
  const load = (pattern: string): Promise<unknown> => import(join(tree, globSync(pattern, { cwd: tree })[0] ?? pattern))
  const { catchUp, setClock, transact } = (await load('server/platform/index.ts')) as typeof platform
  const { findNode } = (await load('server/modules/directory/organisations/index.ts')) as typeof organisations
  const { loadZone } = (await load('server/zoneModules.ts')) as typeof zoneModule
  const { seedDemo, seedDemoHistory } = (await load('server/seed.ts')) as Record<'seedDemo' | 'seedDemoHistory', Seed>
  const { runQueuedJobs } = (await load('server/test/**/passTime.ts')) as typeof jobsModule
  const { importFile } = (await load('server/test/drivers/importFile.ts')) as typeof importDriver
  const { modules } = await loadZone(zone)
  setClock(startsAt)
  const app = await openRelease(tree)
  try {
    for (const seed of [seedDemo, seedDemoHistory]) await seed(url, app, modules, console.log)
    await catchUp(app.jobsPool, app.projections)
    await removeLargeFiles()
    const running: Release = {
      http: app.http,
      zone,
      runQueuedJobs: (name) => runQueuedJobs(app, name),
      catchUp: () => catchUp(app.jobsPool, app.projections),
      getNode: async (id) => (await transact(app.jobsPool, (ctx) => findNode(ctx, id))) ?? assert.fail(`the demo has no node ${id}`),
      importFile: (person, input) => importFile({ app }, person, input),
    }
    return {
      ...(zone === 'extranet' && (await actAsSecretary(app))),
      ...(await runScenarios(running)),
      nextTransaction: Number(run('psql', '-Atc', 'select pg_current_xact_id()', url)),
    }
  } finally {
    await app.close()
  }
}

/** Lets a later release try its upgrade. @throws Error when that succeeds */
async function dumpAfterFailedUpgrade(commit: string): Promise<string> {
  const app = await openRelease(await unpack(commit)).catch((error: Error) => console.log(`${commit}: ${error.message}`))
  if (app === undefined) return dumpDatabase()
  await app.close()
  throw new Error(`${commit} upgraded the database; nothing is stranded`)
}

await runStatement(adminUrl, `create database ${database}`)
try {
  const used = await seedAndUse(await unpack(release))
  const fixture: Fixture = { madeAt: new Date().toISOString(), ...used, files: await readDataFolder(), dump: dumpDatabase() }
  if (values['stranded-by'] !== undefined) fixture.strandedDump = await dumpAfterFailedUpgrade(values['stranded-by'])
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 }
  await writeFile(fixturePath(version ?? release, zone), brotliCompressSync(JSON.stringify(fixture), { params }))
} finally {
  await runStatement(adminUrl, `drop database ${database} with (force)`)
  await rm(workDir, { recursive: true, force: true })
}
