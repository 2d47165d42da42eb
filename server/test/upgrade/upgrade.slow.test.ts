/** Data from released versions upgrades to this version without loss. The fixtures come from makeFixture.ts; add one for each release. */
import { randomBytes, randomInt, randomUUID } from 'node:crypto'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest'
import { getPack, putPack } from '#contract/party-life/study'
import { me } from '#contract/portal/identity'
import { putAct } from '#contract/portal/sync'
import { listMyTasks } from '#contract/portal/tasks'
import type { Role } from '#contract/roles'
import { databaseUrl, createTestDatabase, runStatement } from '#test-app'
import { type App, type Config, migrate, migrationFolders, type Module, platformTables, readConfig, setClock, transact } from '#platform'
import { dayOf } from '#rules'
import { openYigongli } from '../../open.ts'
import { assertZone } from '../../zone.ts'
import { loadZone } from '../../zoneModules.ts'
import { takeContentStep } from '../drivers/editorial.ts'
import { approvePack } from '../drivers/studyPack.ts'
import { runJobToEnd, runQueuedJobs } from '../harness/passTime.ts'
import { Person } from '../harness/person.ts'
import { assertProjectionsConsistent } from '../harness/projectionConsistency.ts'
import { listFilesContaining } from '../readers/folder.ts'
import { type ExtranetFixture, type Fixture, readFixture, restoreFixture } from './fixture.ts'
import { describeSchema, query, summariseTables } from './inspect.ts'
import { normalise, readResponse } from './responses.ts'
import { readVisible, type Session, signInDemoUser, signInSecretary } from './secretary.ts'

/** Their rows become cases (server/modules/party-life/reviews/migrations/005_cases.sql). */
const replacedSinceFormat1 = ['reviews.follow_up', 'reviews.promise', 'reviews.rectification']

interface StartingPoint {
  name: string
  release: string
  zone?: Config['zone']
  isStranded?: boolean
  /** Tables that the upgrade empties. */
  replaced?: string[]
  /** The scenarios whose responses the fixture holds. */
  scenarios?: string[]
}

const startingPoints: StartingPoint[] = [
  { name: '0.1.0', release: '0.1.0', replaced: replacedSinceFormat1 },
  { name: '0.1.0, stranded by 0.2.0', release: '0.1.0', isStranded: true, replaced: replacedSinceFormat1 },
  { name: '0.2.0', release: '0.2.0' },
  { name: '0.3.0', release: '0.3.0', scenarios: ['media', 'exams', 'incidents', 'payments'] },
  { name: '0.3.0, intranet', release: '0.3.0', zone: 'intranet', scenarios: ['personnel'] },
]

const freshSchemas: Partial<Record<Config['zone'], string[]>> = {}

async function describeFreshSchema(zone: Config['zone']): Promise<string[]> {
  const fresh = await createTestDatabase(zone)
  return describeSchema(fresh.url).finally(() => fresh.close())
}

function missingFrom(lines: string[], others: string[]): string[] {
  const known = new Set(others)
  return lines.filter((line) => !known.has(line))
}

/** Gives a new account a post, and signs it in. */
async function appoint({ jobsPool, services, http }: App, role: Role, nodeId: string): Promise<Person> {
  const phone = `198${randomInt(10_000_000, 100_000_000)}`
  const [accountId, postId, deviceId] = [randomUUID(), randomUUID(), randomUUID()]
  const token = await transact(jobsPool, async (ctx) => {
    await services.identity.addPeople(ctx, [
      { accountId, name: '何新任', phone, subjectId: null, postId, role, nodeId, from: dayOf(ctx.now) },
    ])
    return services.identity.openSession(ctx, accountId, deviceId, '手机')
  })
  return new Person(http, { accountId, postId, deviceId, memberId: null, token })
}

const reviewRoles = { first: 'REVIEWER', second: 'REVIEWER', final: 'APPROVER' } as const

describe.each(startingPoints)('data of $name', ({ release, zone = 'extranet', isStranded = false, replaced = [], scenarios = [] }) => {
  const database = `upgrade_${randomBytes(5).toString('hex')}`
  const url = databaseUrl(inject('adminUrl'), database)
  /** Defines a test for the first release only, without reporting it as skipped for the others. */
  const onlyFormat1 = release === '0.1.0' ? [release] : []
  let fixture: Fixture
  let modules: readonly Module[]
  let dataDir: string
  let before: Awaited<ReturnType<typeof summariseTables>>

  beforeAll(async () => {
    fixture = await readFixture(release, zone)
    modules = (await loadZone(zone)).modules
    setClock(new Date(Date.parse(fixture.madeAt) + 600_000))
    dataDir = await mkdtemp(join(tmpdir(), 'yigongli-upgrade-'))
    await runStatement(inject('adminUrl'), `create database ${database}`)
    await restoreFixture(isStranded ? { ...fixture, dump: fixture.strandedDump ?? '' } : fixture, url, dataDir)
    before = await summariseTables(url)
  })

  afterAll(async () => {
    setClock(process.env['CLOCK'])
    await runStatement(inject('adminUrl'), `drop database if exists ${database} with (force)`)
    await rm(dataDir, { recursive: true, force: true })
  })

  test('is unchanged after an upgrade whose last migration fails', async () => {
    const schema = await describeSchema(url)
    const broken = { name: 'broken', folder: join(dataDir, 'broken'), tables: [] }
    await mkdir(broken.folder)
    await writeFile(join(broken.folder, '001.sql'), 'select 1 / 0')
    await assertZone(url, zone)
    await expect(migrate(url, [...migrationFolders(modules), broken])).rejects.toThrow(/broken\/001\.sql 失败.*\n数据库未作任何改动/)
    expect(await describeSchema(url)).toEqual(schema)
    expect(await summariseTables(url)).toEqual(before)
  })

  test.each(onlyFormat1)('stops and names the review whose ballots are not counted yet', async () => {
    await runStatement(
      url,
      `
      with open as (update reviews.review set state = 'RATING' where state = 'PREPARING' returning *)
      insert into reviews.ballot (county, organisation_id, year, path, sealed) select county, organisation_id, year, path, 'x' from open`,
    )
    await expect(migrate(url, migrationFolders(modules))).rejects.toThrow(/隔界村.* 2026: 1 票.*\n数据库未作任何改动/)
    // The review stays open: with an empty box it must not stop the upgrade below.
    expect(await query(url, 'delete from reviews.ballot returning id')).toHaveLength(1)
  })

  describe('after the upgrade', () => {
    let upgraded: App
    let session: Session

    beforeAll(async () => {
      upgraded = await openYigongli(readConfig({ ZONE: zone, DATA_DIR: dataDir, DEMO: '1', LOG_LEVEL: 'error' }), url)
    })
    afterAll(() => upgraded.close())

    test('has the schema of a new installation and is marked with its zone', async () => {
      const freshSchema = (freshSchemas[zone] ??= await describeFreshSchema(zone))
      const schema = await describeSchema(url)
      expect({ extra: missingFrom(schema, freshSchema), missing: missingFrom(freshSchema, schema) }).toEqual({ extra: [], missing: [] })
      expect(await query(url, 'select zone from migration.zone')).toEqual([{ zone }])
    })

    test('has lost no rows', async () => {
      const after = await summariseTables(url)
      expect(before[zone === 'intranet' ? 'cadres.fact' : 'members.member']?.rows).toBeGreaterThan(100)
      const shrunk = Object.entries(before).filter(([table, { rows }]) => (after[table]?.rows ?? 0) < rows)
      expect(shrunk.map(([table]) => table).toSorted()).toEqual(replaced)
    })

    test('decrypts every encrypted value with the old key file and finds it by its hash', async () => {
      const { secrets } = upgraded.services
      let opened = 0
      for (const { table, sealed = [] } of [...platformTables, ...modules.flatMap((module) => module.tables)]) {
        for (const { column, hash } of sealed) {
          const rows = await query<{ value: Buffer; stored: Buffer | null }>(
            url,
            `select ${column} as value, ${hash?.column ?? 'null'} as stored from ${table} where length(${column}) > 0`,
          )
          for (const { value, stored } of rows) {
            const text = secrets.open(value)
            if (hash !== undefined) expect(secrets.lookups(hash.kind, hash.of?.(text) ?? text), `${table}.${column}`).toContainEqual(stored)
          }
          opened += rows.length
        }
      }
      expect(opened).toBeGreaterThan(before['members.member']?.rows ?? Infinity)
    })

    for (const scenario of scenarios)
      test(`returns the same records and files to the old sessions: ${scenario}`, async () => {
        const responses = fixture.responses?.[scenario] ?? []
        expect(responses.length).toBeGreaterThan(2)
        for (const recorded of responses)
          expect.soft(normalise(await readResponse(upgraded.http, recorded)), recorded.url).toMatchObject(normalise(recorded.body))
      })

    test('has no plain upload left in the data folder once the job has run, and still opens the scans', async () => {
      const downloads = Object.values(fixture.responses ?? {})
        .flat()
        .filter(({ body }) => 'mediaType' in body)
      const markers = Object.entries(fixture.files)
        .filter(([path]) => /^files\/(strangers\/)?\w\w\/\w{64}$/.test(path))
        .map(([, content]) => Buffer.from(content, 'base64').subarray(-64))
      expect(markers.length).toBeGreaterThan(0)
      expect(downloads.length > 1).toBe(release === '0.3.0')
      for (const marker of markers) expect(await listFilesContaining(dataDir, marker)).not.toEqual([])
      // The fixture leaves out the demo's large files, which the job reports as missing.
      await runJobToEnd(upgraded, 'platform.encryptFiles')
      for (const marker of markers) expect(await listFilesContaining(dataDir, marker)).toEqual([])
      for (const recorded of downloads) expect(await readResponse(upgraded.http, recorded), recorded.url).toEqual(recorded.body)
    })

    // The intranet has no branch secretaries, reviews or counters.
    if (zone === 'intranet') return

    test('shows the same members, meetings and photo after a new sign-in', async () => {
      const { visible, session: old } = fixture as ExtranetFixture
      expect(Math.min(visible.members.length, visible.gatherings.length)).toBeGreaterThan(5)
      // Session tokens changed their format after 0.1.0, so its users sign in again.
      if (release !== '0.1.0') expect(await readVisible(upgraded.app, old)).toEqual(visible)
      session = await signInSecretary(upgraded.app)
      expect(await readVisible(upgraded.app, session)).toEqual(visible)
    })

    // The phone keeps a command that gets 401: web/shared/offline/offline.test.ts.
    test.each(onlyFormat1)('applies a command from before the upgrade once, after the new sign-in', async () => {
      const { madeAt, session: old } = fixture as ExtranetFixture
      const params = { organisationId: old.branchId, gatheringId: randomUUID() }
      const body = { title: '离线安排', segments: [{ id: randomUUID(), kind: 'THEME_DAY' }], mode: 'ONSITE', plannedStart: madeAt }
      const command = {
        params: { actId: randomUUID() },
        body: { operation: 'meetings.putGathering', params, body, postId: old.postId, seq: 1, deviceAt: madeAt, offsetMs: 0 },
      }
      expect(await new Person(upgraded.app, old).refusal(putAct, command)).toMatchObject({ status: 401, code: 'NOT_SIGNED_IN' })
      expect(session.accountId, 'the name of the store on the phone').toBe(old.accountId)
      for (const repeated of [false, true])
        expect(await new Person(upgraded.app, session).call(putAct, command)).toMatchObject({ outcome: 'DONE', repeated })
      expect((await readVisible(upgraded.app, session)).gatherings).toContain(`${params.gatheringId} 离线安排 PLANNED`)
    })

    test('has a case for each promise and rectification, once the queued jobs have run', async () => {
      const rowsOf = (table: string) => before[table]?.rows ?? 0
      const expected = rowsOf('cases."case"') + rowsOf('reviews.promise') + rowsOf('reviews.rectification')
      await runQueuedJobs(upgraded, 'cases.openPast')
      expect(await query(url, 'select from cases.case')).toHaveLength(expected)
    })

    test('has counters and duties that agree with the records, once the queued recount has run', { timeout: 170_000 }, async () => {
      // A dump has no planner statistics, and without them the comparison can take minutes.
      await runStatement(url, 'analyze')
      await runQueuedJobs(upgraded, 'overview.countAgain')
      await expect(assertProjectionsConsistent(upgraded)).resolves.toBeUndefined()
    })

    test('publishes a study pack at once only if its first release did, and otherwise after three reviews', async () => {
      const admin = new Person(upgraded.app, await signInDemoUser(upgraded.app, '19900000032'))
      const organisationId = (await admin.call(me)).posts.find(({ role }) => role === 'ORG_DEPARTMENT')?.organisationId ?? ''
      const pack = await admin.call(putPack, {
        params: { organisationId, packId: randomUUID() },
        body: { title: '党章导读', minutes: 30, parts: [{ id: randomUUID(), kind: 'ARTICLE', title: '总纲', text: '正文' }] },
      })
      expect(pack.isPublished).toBe(release !== '0.3.0')
      if (pack.isPublished) return
      await approvePack(pack.id, await Promise.all(Object.values(reviewRoles).map((role) => appoint(upgraded, role, organisationId))))
      expect(await admin.call(getPack, { params: { packId: pack.id } })).toMatchObject({ isPublished: true })
    })

    // The first release had no articles.
    if (release === '0.1.0') return

    test.each([
      { state: 'FIRST', steps: ['first', 'second', 'final'] },
      { state: 'FINAL', steps: ['final'] },
    ] as const)('gives an article that was waiting in $state to newly appointed people, who publish it', async ({ state, steps }) => {
      const [params] = await query<{ organisationId: string; caseId: string }>(
        url,
        `select t.node_id as "organisationId", k.id as "caseId" from cases.case k join cases.turn t on t.case_id = k.id and t.done_on is null
        join organisations.organisation o on o.id = t.node_id
        where k.procedure = 'article' and k.state = '${state}' order by length(o.path), k.id limit 1`,
      )
      if (params === undefined) throw new Error('the fixture has no such article')
      let reached: string = state
      for (const step of steps) {
        const person = await appoint(upgraded, reviewRoles[step], params.organisationId)
        const tasks = (await person.call(listMyTasks)).items.map(({ title }) => title.zh)
        expect(tasks.join('\n'), step).toMatch(/^资讯.*待[初复终]审$/m)
        reached = await takeContentStep(person, params, step)
      }
      expect(reached).toMatch(/^SHOWN/)
    })
  })
})
