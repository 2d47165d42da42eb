/**
 * Makes the upgrade fixture of a release by running that release's own code from `git archive`. Run it once per release and commit the result:
 *
 *   TEST_DATABASE_URL=postgres://… node start.mjs server/test/upgrade/makeFixture.ts COMMIT [--stranded-by COMMIT]
 *
 * It needs the full git history, the packages of that release, a new PostgreSQL 15 server and its `pg_dump` and `psql` on the PATH.
 * The release seeds its demo, limited to a few villages; the keys and people in the fixture are invented.
 */
import { execFileSync } from 'node:child_process'
import { mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { parseArgs } from 'node:util'
import { brotliCompressSync, constants } from 'node:zlib'
import sharp from 'sharp'
import { putFile } from '#contract/portal/files'
import type * as platform from '#platform'
import type { App, Module } from '#platform'
import type * as openModule from '../../open.ts'
import type * as seedModule from '../../seed.ts'
import { databaseUrl, runStatement } from '../harness/database.ts'
import { Person } from '../harness/person.ts'
import { type Fixture, fixturePath } from './fixture.ts'
import { photoId, readVisible, signInSecretary } from './secretary.ts'
import { globSync } from 'node:fs'

/**
 * Areas that are kept, by code: every county and above, and the townships and villages that the demo's stories name. The whole demo is 130 MB.
 */
const keptAreas = /000000$|^(532530|532301)...000$|^(530602104|530602004)000$|^(532530102201|530602104206|532301102006)$/
/** Larger stored files are left out: the demo's study recording is 1 MB. */
const maxFileBytes = 100_000

const { values, positionals } = parseArgs({ options: { 'stranded-by': { type: 'string' } }, allowPositionals: true })
const [release] = positionals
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
  const seed = join(tree, globSync('server/modules/**/areas/seed.ts', { cwd: tree })[0] ?? '')
  await writeFile(
    seed,
    (await readFile(seed, 'utf8')).replace('  return areas\n', `  return areas.filter(({ code }) => ${keptAreas}.test(code))\n`),
  )
  return tree
}

async function openRelease(tree: string): Promise<App> {
  const { readConfig } = (await import(join(tree, 'server/platform/index.ts'))) as typeof platform
  const { openYigongli } = (await import(join(tree, 'server/open.ts'))) as typeof openModule
  return openYigongli(readConfig({ DATA_DIR: dataDir, DEMO: '1', LOG_LEVEL: 'error' }), url)
}

/** Plain SQL without psql's backslash commands, so that a test needs no client program. */
const dumpDatabase = (): string => run('pg_dump', '--no-owner', '--rows-per-insert=1000', url).replaceAll(/^\\(un)?restrict .*$/gm, '')

async function readDataFolder(): Promise<Fixture['files']> {
  const files: Fixture['files'] = {}
  for (const entry of await readdir(dataDir, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue
    const path = join(entry.parentPath, entry.name)
    const content = await readFile(path)
    if (content.length <= maxFileBytes) files[relative(dataDir, path)] = content.toString('base64')
  }
  return files
}

async function seedAndUse(tree: string): Promise<Pick<Fixture, 'session' | 'visible' | 'nextTransaction'>> {
  const { modules } = (await import(join(tree, 'server/modules.ts'))) as { modules: Module[] }
  const { seedDemo } = (await import(join(tree, 'server/seed.ts'))) as typeof seedModule
  const app = await openRelease(tree)
  try {
    await seedDemo(url, app, modules, () => {})
    const session = await signInSecretary(app.app)
    const photo = await sharp({ create: { width: 64, height: 48, channels: 3, background: '#c8102e' } })
      .jpeg()
      .toBuffer()
    await new Person(app.app, session).call(putFile, { params: { fileId: photoId }, query: { name: '会场.jpg' }, body: photo })
    const visible = await readVisible(app.app, session)
    return { session, visible, nextTransaction: Number(run('psql', '-Atc', 'select pg_current_xact_id()', url)) }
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
  await writeFile(fixturePath(release), brotliCompressSync(JSON.stringify(fixture), { params }))
} finally {
  await runStatement(adminUrl, `drop database ${database} with (force)`)
  await rm(workDir, { recursive: true, force: true })
}
