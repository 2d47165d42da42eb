/** Audit log search, scope, export and verification, and that every audit action has a label. */
import { randomUUID } from 'node:crypto'
import { mkdtempSync, readFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import * as audit from '#contract/portal/audit'
import { signIn } from '#contract/portal/identity'
import { getMember, listMembers } from '#contract/directory/members'
import type { QueryIn } from '#contract/operation'
import { type TestApp, createTestApp, waitForOpenTransactions, type Person } from '#test-app'
import { uploadAudit, readSecrets, sql, Witness } from '#platform'
import { openWitness, type RunningWitness } from '#witness'
import { cellAt, getSheet, loadWorkbook } from '../../../test/readers/workbook.ts'
import { filesBelow } from '../../../test/static/importGraph.ts'
import { loadZone } from '../../../zoneModules.ts'
import { auditActionLabel } from './auditActions.ts'
import { clockedClient } from '../../../test/harness/clockedClient.ts'

let testApp: TestApp
let witness: RunningWitness
let auditor: Person
let secretary: Person
const folder = mkdtempSync(join(tmpdir(), 'yigongli-witness-'))
const secrets = readSecrets(undefined, folder)

beforeAll(async () => {
  witness = await openWitness({ folder, host: '127.0.0.1', port: 0 })
  testApp = await createTestApp(undefined, { secrets, witness: new Witness(() => witness, secrets) })
  // One entry per day for sixty days, each in its own transaction.
  const writer = clockedClient(testApp.url)
  await writer.connect()
  for (let day = 60; day > 0; day -= 1) {
    await writer.query(
      `insert into platform.audit (county, id, at, operation, actor_name, row_count)
       values ('530000', gen_random_uuid(), platform.now() - make_interval(days => ${day}), 'x.y', '旧事', ${day})`,
    )
  }
  await writer.end()
  auditor = await testApp.signIn('AUDITOR', '省委', { name: '吴凯' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李阿普' })
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 2)
  const organisationId = testApp.node('甲村党支部').id
  await secretary.call(getMember, { params: { organisationId, memberId }, purpose: '核对 联系方式' })
  await secretary.call(listMembers, { params: { organisationId } })
  const other = await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委', { name: '周丽萍' })
  await other.call(listMembers, { params: { organisationId: testApp.node('丙村党支部').id } })
})

afterAll(async () => {
  await testApp.close()
  await witness.close()
  await rm(folder, { recursive: true })
})

const findEntries = async (query: QueryIn<typeof audit.listEntries>, who = auditor) => (await who.call(audit.listEntries, { query })).items

describe('the auditor', () => {
  test('lists entries with actor, action, post and purpose, newest first', async () => {
    const [list, member] = await findEntries({ person: '李阿普' })
    expect(list).toMatchObject({ operation: 'members.listMembers', rows: 2, purpose: null })
    expect(member).toMatchObject({
      operation: 'members.getMember',
      what: { zh: auditActionLabel('members.getMember').zh },
      actorName: '李阿普',
      accountId: secretary.accountId,
      roleName: { zh: '支部书记' },
      organisationName: '甲村党支部',
      purpose: '核对 联系方式',
      rows: 1,
    })
    const params = { transaction: member?.transaction ?? '', entryId: member?.id ?? '' }
    const entry = await auditor.call(audit.getEntry, { params })
    expect(entry).toMatchObject({ ...member, county: testApp.node('甲村党支部').county })
    // Filtering by subject shows who opened one member's record.
    expect((await findEntries({ subject: entry.subjectId ?? '', county: entry.county })).map(({ operation }) => operation)).toContain(
      'members.getMember',
    )
    expect(await findEntries({ subject: entry.accountId ?? '' })).toEqual([])
  })

  test("finds reads of a member's record by the member's exact name", async () => {
    const seen = await findEntries({ concerned: '张建国' })
    expect(seen.map(({ actorName, operation }) => [actorName, operation])).toContainEqual(['李阿普', 'members.getMember'])
    const [{ transaction, id } = { transaction: '', id: '' }] = seen
    expect(await auditor.call(audit.getEntry, { params: { transaction, entryId: id } })).toMatchObject({ subjectName: '张建国' })
    expect(await findEntries({ concerned: '张建' })).toEqual([])
  })

  test.each<[QueryIn<typeof audit.listEntries>, string[]]>([
    [{ purpose: '联系' }, ['members.getMember']],
    [{ operation: 'members.getMember', person: '李阿普' }, ['members.getMember']],
    [{ role: 'COMMITTEE_ADMIN' }, ['members.listMembers']],
    [{ person: '李阿普', role: 'COMMITTEE_ADMIN' }, []],
    [{ person: '李' }, []],
    [{ kind: 'POSTS' }, []],
  ])('filters by %j', async (query, found) => {
    expect((await findEntries(query)).map(({ operation }) => operation)).toEqual(found)
  })

  test('sees rejected out-of-scope requests and failed sign-ins', async () => {
    const organisationId = testApp.node('乙村党支部').id
    await secretary.refusal(listMembers, { params: { organisationId } })
    expect(await findEntries({ kind: 'REFUSED', person: '李阿普' })).toMatchObject([{ operation: 'members.listMembers', rows: 0 }])
    const phone = await testApp.inside((ctx) => testApp.app.services.identity.phoneOf(ctx, secretary.accountId))
    const guess = { phone, deviceId: randomUUID(), deviceName: '别的手机', code: '000000' }
    await testApp.stranger.refusal(signIn, { body: guess })
    expect(await findEntries({ kind: 'REFUSED', subject: secretary.accountId })).toMatchObject([
      { operation: 'identity.signIn', actorName: '李阿普', purpose: expect.stringContaining('未通过') },
    ])
  })

  test('filters by date range', async () => {
    const dayBefore = (days: number) => new Date(Date.now() + 8 * 3_600_000 - days * 86_400_000).toISOString().slice(0, 10)
    const rows = async (query: QueryIn<typeof audit.listEntries>) =>
      (await findEntries({ person: '旧事', ...query })).map((entry) => entry.rows)
    expect(await rows({ from: dayBefore(3) })).toEqual([1, 2, 3])
    expect(await rows({ until: dayBefore(58) })).toEqual([58, 59, 60])
    expect(await rows({ from: dayBefore(30), until: dayBefore(28) })).toEqual([28, 29, 30])
    expect(await rows({ from: dayBefore(500), until: dayBefore(400) })).toEqual([])
    expect(await rows({ from: '2199-01-01' })).toEqual([])
  })

  test('gets each entry once when paging, and 400 for an invalid cursor', async () => {
    const seen: string[] = []
    let cursor: string | undefined
    do {
      const { items, next } = await auditor.call(audit.listEntries, {
        query: { person: '旧事', limit: 7, ...(cursor === undefined ? {} : { cursor }) },
      })
      seen.push(...items.map(({ id }) => id))
      cursor = next ?? undefined
    } while (cursor !== undefined)
    expect([seen.length, new Set(seen).size]).toEqual([60, 60])
    for (const wrong of ['x', '1~x', `99999999999999999999~${seen[0]}`, '~', "1'~"]) {
      expect(await auditor.refusal(audit.listEntries, { query: { cursor: wrong } })).toMatchObject({ status: 400 })
    }
  })

  test('is audited when reading the audit log', async () => {
    const [before] = await findEntries({ person: '吴凯' })
    const [after] = await findEntries({ person: '吴凯' })
    expect(after?.id).not.toBe(before?.id)
    expect(after).toMatchObject({ operation: 'audit.listEntries', roleName: { zh: '审计管理员' } })
  })

  test('at county level sees only the actions of posts in that county', async () => {
    const lower = await testApp.signIn('AUDITOR', '甲县委')
    const names = new Set((await findEntries({}, lower)).map(({ actorName }) => actorName))
    expect(names).toContain('李阿普')
    expect(names).not.toContain('周丽萍')
    expect(names).not.toContain('旧事')
    const [foreign] = await findEntries({ person: '周丽萍' })
    const params = { transaction: foreign?.transaction ?? '', entryId: foreign?.id ?? '' }
    expect(await lower.refusal(audit.getEntry, { params })).toMatchObject({ status: 404 })
  })

  // Otherwise moving a post in the database would hide its past actions from the responsible auditor.
  test('at county level still sees past actions after a post moves to another county', async () => {
    const lower = await testApp.signIn('AUDITOR', '甲县委')
    const movePost = (at: string) =>
      testApp.inside((ctx) => ctx.query(sql`update platform.post set node_id = ${testApp.node(at).id} where id = ${secretary.postId}`))
    const before = await findEntries({ person: '李阿普' }, lower)
    expect(before[0]).toMatchObject({ organisationName: '甲村党支部' })
    await movePost('丙村党支部')
    const after = await findEntries({ person: '李阿普' }, lower)
    await movePost('甲村党支部')
    expect(after).toEqual(before)
  })

  test('exports results to Excel without turning text into formulas', async () => {
    await testApp.inside((ctx) =>
      ctx.query(sql`
        insert into platform.audit (county, id, operation, actor_name, purpose, row_count)
        values ('530000', gen_random_uuid(), 'x.y', '=1+1', ${`=HYPERLINK("http://x","看")`}, 1)`),
    )
    const answer = await testApp.app.http.inject({
      url: `/api/audit/export?person=${encodeURIComponent('=1+1')}`,
      headers: auditor.headers,
    })
    expect(answer.statusCode).toBe(200)
    const sheet = getSheet(await loadWorkbook(answer.rawPayload))
    expect([cellAt(sheet, 'B2'), cellAt(sheet, 'F2')].map(({ type, value }) => [type, value])).toEqual([
      ['string', '=1+1'],
      ['string', '=HYPERLINK("http://x","看")'],
    ])
    expect(await findEntries({ kind: 'EXPORTS' })).toMatchObject([{ operation: 'audit.exportEntries', rows: 1 }])
  })
})

test('verification reports no findings for an intact log, and reports a changed row', async () => {
  const state = () => auditor.call(audit.getWitness)
  await waitForOpenTransactions(testApp.url)
  await uploadAudit(testApp.app.jobsPool, new Witness(() => witness, secrets))
  await auditor.call(audit.verifyAudit)
  await expect.poll(async () => (await state()).reports.length).toBe(1)
  const { reports, end } = await state()
  expect(reports).toMatchObject([{ findings: [] }])
  expect(end?.number).toBeGreaterThan(60)
  expect(end?.witnessKey).toBe(witness.publicKey)

  const owner = clockedClient(testApp.url)
  await owner.connect()
  const { rows } = await owner.query<{ id: string }>(
    `update platform.audit set purpose = '例行' where purpose = '核对 联系方式' returning id, transaction::text`,
  )
  await owner.end()
  await auditor.call(audit.verifyAudit)
  await expect.poll(async () => (await state()).reports.length).toBe(2)
  expect((await state()).reports[0]).toMatchObject({ findings: [{ what: 'ROW_CHANGED', count: 1, rows }] })
})

/** Scans the source for the action names passed to `ctx.happened`, to its wrappers such as `recordRoomEvent`, and to `ctx.audit`. */
function scanAuditActions(): string[] {
  const projectRoot = fileURLToPath(new URL('../../../..', import.meta.url))
  const found = new Set<string>()
  for (const path of filesBelow(projectRoot, 'server/modules').filter((file) => !file.endsWith('.test.ts'))) {
    const text = readFileSync(join(projectRoot, path), 'utf8')
    for (const [, args = ''] of text.matchAll(/\b(?:happened|record\w+Event)\(([^)]*)/g))
      for (const [, action = ''] of args.matchAll(/'([\w.]+)'/g)) if (action.startsWith(`${path.split('/')[3]}.`)) found.add(action)
    for (const [, action = ''] of text.matchAll(/\.audit\(\s*\{\s*operation: '([\w.]+)',/g)) found.add(action)
  }
  return [...found]
}

test('every audit action in the source has a label', async () => {
  // Loading the intranet registers the labels of its actions.
  await loadZone('intranet')
  const written = scanAuditActions()
  expect(written).toEqual(
    expect.arrayContaining([
      'members.getMember',
      'meetings.gathering.confirmed',
      'floating.registration.registered',
      'floating.registration.changed',
      'reviews.talk.noted',
    ]),
  )
  expect(written.length).toBeGreaterThan(70)
  expect(written.filter((act) => auditActionLabel(act).zh === act)).toEqual([])
  expect(
    Object.values(audit.auditKinds)
      .flatMap(({ operations }): readonly string[] => operations)
      .filter((act) => auditActionLabel(act).zh === act),
  ).toEqual([])
})
