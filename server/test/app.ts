/**
 * Gives each test file an empty, migrated database. `createTestDatabase` copies the template. `createTestApp` starts the app on the
 * worker's warm database, with a small organisation tree and sign-in functions.
 */
import { randomBytes } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inject, expect } from 'vitest'
import { findPlaces } from '#modules/directory/agencies'
import {
  catchUp,
  type Context,
  type App,
  type AppOptions,
  keyFileOf,
  migrate,
  migrationFolders,
  type Node,
  createApp,
  readSecrets,
  transact,
  openPool,
  sql,
} from '#platform'
import { loadZone } from '../zoneModules.ts'
import { databaseUrl, runStatement, createDatabase, type TestDatabase } from './harness/database.ts'
import { registerMembers } from './drivers/membership.ts'
import { passTime } from './harness/passTime.ts'
import { Person, type SignInOptions, signInAs } from './harness/person.ts'
import { assertProjectionsConsistent } from './harness/projectionConsistency.ts'
import { createTestTree, type TestOrganisation, smallTree } from './harness/tree.ts'
import { resetClock } from './harness/testClock.ts'
import { borrowDatabase } from './harness/warmDatabase.ts'
import { findHoldFaults } from './harness/fileHolds.ts'

export { copyDatabase, databaseUrl, runStatement, waitForOpenTransactions } from './harness/database.ts'
export { resetClock, type TestDatabase }
export type { Person, Problem } from './harness/person.ts'
export type { TestOrganisation } from './harness/tree.ts'

let intranetTemplate: Promise<string> | undefined

/** Each worker migrates it once, on first use. @returns its name */
async function createIntranetTemplate(): Promise<string> {
  const name = `${inject('template')}_intranet_${randomBytes(4).toString('hex')}`
  await createDatabase(inject('adminUrl'), name, inject('template'))
  await migrate(databaseUrl(inject('adminUrl'), name), migrationFolders((await loadZone('intranet')).modules))
  return name
}

/** Opens a database. Call it in `beforeAll`, and `close` in `afterAll`. */
export async function createTestDatabase(zone: AppOptions['zone'] = 'extranet'): Promise<TestDatabase> {
  const admin = inject('adminUrl')
  const name = `test_${randomBytes(6).toString('hex')}`
  const template = zone === 'intranet' ? await (intranetTemplate ??= createIntranetTemplate()) : inject('template')
  await createDatabase(admin, name, template)
  return {
    url: databaseUrl(admin, name),
    close: () => runStatement(admin, `drop database if exists ${name} with (force)`),
  }
}

export interface TestApp {
  url: string
  /** Temporary folder for keys and files; also used as `memoryDir`. */
  dataDir: string
  app: App
  /** @deprecated Use `app`. */
  house: App
  /** An organisation of the tree by its name. */
  node(name: string): Node
  /** Runs work as the system in one transaction, outside row-level security. */
  inside<T>(work: (ctx: Context) => Promise<T>): Promise<T>
  /** Creates a real account, post and session, and returns a client that acts in that post. */
  signIn(role: SignInOptions['role'], at: string | Node, more?: Pick<SignInOptions, 'name' | 'memberId' | 'phone'>): Promise<Person>
  /** Registers `count` full members in a branch through the API. @returns their ids */
  addMembers(branch: string | Node, count: number): Promise<string[]>
  /** An anonymous client. */
  stranger: Person
  /** Applies all committed events to every projection. */
  catchUp(): Promise<void>
  /** Advances the clock to `until`, running cron jobs at their scheduled times. `close` resets the clock. */
  passTime(until: Date): Promise<void>
  /** Text messages that the app sent, oldest first. */
  messages: { phone: string; text: string }[]
  /** Daily digests that the app sent. */
  digests: { accountId: string; titles: string[] }[]
  /** Starts a second app on the same database, like another machine with its own `memoryDir`. Close it before the test app. */
  openBeside(memoryDir: string, overrides?: Partial<AppOptions>): Promise<App>
  close(): Promise<void>
}

/**
 * Creates the whole app (all modules, demo off, every response checked against its schema) on an empty database with a small tree. Nothing
 * runs in the background until `app.startWorker()` is called.
 * @param tree organisations to create, parents first; default `smallTree`: 省委 › 甲县委 › 甲镇党委 › 甲村党支部, 乙村党支部 and 省委 ›
 * 乙县委 › 乙镇党委 › 丙村党支部
 * @param options overrides of the app's options; `spoilt` skips the projection check on close, for tests that write to tables directly;
 * `newDatabase` is for tests of connections, statistics or table files, in which earlier tests leave traces
 */
export async function createTestApp(
  tree: readonly TestOrganisation[] = smallTree,
  options: Partial<AppOptions> & { spoilt?: true; newDatabase?: true } = {},
): Promise<TestApp> {
  const isWarm = inject('keepsDatabases') === true && options.zone !== 'intranet' && options.newDatabase !== true
  const database = isWarm ? await borrowDatabase(createTestDatabase) : { ...(await createTestDatabase(options.zone)), openPool }
  const { modules, operations } = await loadZone(options.zone ?? 'extranet')
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-house-'))
  const messages: TestApp['messages'] = []
  const digests: TestApp['digests'] = []
  const openBeside = (memoryDir: string, overrides: Partial<AppOptions> = {}) =>
    createApp({
      url: database.url,
      openPool: database.openPool,
      dataDir,
      memoryDir,
      secrets: readSecrets(undefined, dataDir),
      keyFile: keyFileOf(undefined, dataDir),
      modules,
      operations,
      findNodes: findPlaces,
      sms: { send: async (phone, text) => void messages.push({ phone, text }) },
      digests: { send: async (accountId, items) => void digests.push({ accountId, titles: items.map((item) => item.title.zh) }) },
      demo: false,
      metricsToken: 'the operator of this test',
      checkAnswers: true,
      logLevel: 'error',
      // Vitest shows this with the test's name, and a quiet run only if the test fails.
      logTo: { write: (line) => console.error(line.trimEnd()) },
      poolSize: 6,
      ...options,
      ...overrides,
    })
  const app = await openBeside(dataDir)
  const inside = <T>(work: (ctx: Context) => Promise<T>) => transact(app.jobsPool, work)
  const nodes = await inside(async (ctx) => {
    const created = await createTestTree(ctx, tree)
    // The tree was inserted without events, so rebuild the projections from the records.
    for (const projection of app.projections) if (projection.refills === true) await projection.reset(ctx)
    // Without a cursor, a projection takes a whole step even for events that it ignores.
    await ctx.query(
      sql`insert into platform.projection (name) select unnest(${app.services.projectionNames}::text[]) on conflict do nothing`,
    )
    return created
  })
  const node = (name: string): Node => {
    const found = nodes.get(name)
    if (found === undefined) throw new Error(`no ${name} in the tree`)
    return found
  }
  const signIn: TestApp['signIn'] = (role, at, more = {}) => signInAs(app, { role, node: typeof at === 'string' ? node(at) : at, ...more })
  return {
    url: database.url,
    dataDir,
    app,
    house: app,
    node,
    inside,
    signIn,
    async addMembers(branch, count) {
      const at = typeof branch === 'string' ? node(branch) : branch
      return registerMembers(await signIn('BRANCH_SECRETARY', at), at, count)
    },
    stranger: new Person(app.app),
    catchUp: () => catchUp(app.jobsPool, app.projections),
    passTime: (until) => passTime(app, until),
    messages,
    digests,
    openBeside,
    async close() {
      try {
        // Check before the clock is reset, so that the test's last date applies. The intranet has no counters to check.
        if (options.spoilt !== true && options.zone !== 'intranet') await assertProjectionsConsistent(app)
        if (options.spoilt !== true) expect(await findHoldFaults(app, options.modules ?? modules)).toEqual([])
      } finally {
        resetClock()
        await app.close()
        await database.close()
        await rm(dataDir, { recursive: true, force: true })
      }
    },
  }
}

/** @public @deprecated Use `createTestDatabase`. */
export { createTestDatabase as house }
/** @public @deprecated Use `createTestApp`. */
export { createTestApp as openTestHouse }
/** @public @deprecated Use `TestApp`. */
export type { TestApp as OpenTestHouse }
/** @public @deprecated Use `TestOrganisation`. */
export type { TestOrganisation as Planted } from './harness/tree.ts'
/** @public @deprecated Use `TestDatabase`. */
export type { TestDatabase as TestHouse }
/** @deprecated Use `runStatement`. */
export { runStatement as onServer } from './harness/database.ts'
/** @deprecated Use `waitForOpenTransactions`. */
export { waitForOpenTransactions as othersEnded } from './harness/database.ts'
