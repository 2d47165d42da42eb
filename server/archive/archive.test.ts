/** A county's installation joins a prefecture that has other keys, the county's committee and agencies, and some of its people. */
import { randomUUID } from 'node:crypto'
import { cp, readdir, readFile, rm, truncate } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { activate, issueActivationCodes } from '#contract/administration/activation'
import { getSystemStatus } from '#contract/administration/status'
import { getCase, openMyCase, takeStep } from '#contract/core/cases'
import { putItem } from '#contract/directory/directory'
import { putMember } from '#contract/directory/members'
import { getStatistics } from '#contract/membership/statistics'
import { getGathering } from '#contract/party-life/meetings'
import { getOverview } from '#contract/portal/overview'
import { followReport } from '#contract/public-services/reports'
import { agencies } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import { findGoLiveDay, setGoLiveDay } from '#modules/directory/organisations'
import { calculateBranchLedgers } from '#modules/party-life/study'
import { claimedFileOwner, loadSharp, type Node, readStoredFile, sql } from '#platform'
import { setCachedItems } from '#procedures/definitions'
import { dayOf } from '#rules'
import { createTestApp, type Person, type TestApp, type TestOrganisation } from '#test-app'
import { exportToFolder, importFromFolder } from '../test/drivers/archive.ts'
import { createTestCase } from '../test/drivers/case.ts'
import { appointDuesClerks, assessDues, collectDues, fetchDuesLedger } from '../test/drivers/dues.ts'
import { holdThemeDay } from '../test/drivers/gathering.ts'
import { memberBody, registerMembers } from '../test/drivers/membership.ts'
import { submitTestReport } from '../test/drivers/reporting.ts'
import { fetchYearBalance, lockYear } from '../test/drivers/statistics.ts'
import { transferOutOfProvince } from '../test/drivers/transfer.ts'
import { signInByName } from '../test/harness/person.ts'
import { loadCatalogue } from './catalogue.ts'
import { importArchive } from './importArchive.ts'
import { formatReport } from './terminal.ts'

const today = dayOf(new Date())
const year = Number(today.slice(0, 4))
const [caseId, fileId, memberId, twinId] = [randomUUID(), randomUUID(), randomUUID(), randomUUID()]
const memberInput = memberBody({ name: '龙正华', phone: '19600000001' })
let county: TestApp, prefecture: TestApp
let countyAdmin: Person, prefectureAdmin: Person, secretary: Person, neighbour: Person
let branch: Node
let meeting: { organisationId: string; gatheringId: string }
let report: Awaited<ReturnType<typeof submitTestReport>>
let folder: string, serviceCaseId: string

async function openInstallation(tree: TestOrganisation[], goLiveOn: string): Promise<TestApp> {
  const testApp = await createTestApp(tree)
  await testApp.inside(async (ctx) => {
    await putAreas(ctx, ['430121'], '43')
    await agencies.seed?.(ctx, testApp.app.services)
    await setGoLiveDay(ctx, testApp.node(tree[0]?.name ?? ''), goLiveOn)
  })
  return testApp
}

beforeAll(async () => {
  county = await openInstallation(
    [
      { name: '县委', kind: 'LOCAL_COMMITTEE', above: null, county: '430121' },
      { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '县委', county: '430121' },
      { name: '村党支部', kind: 'BRANCH', above: '镇党委', county: '430121' },
    ],
    `${year - 1}-07-01`,
  )
  branch = county.node('村党支部')
  countyAdmin = await county.signIn('ORG_DEPARTMENT', '县委', { name: '杨部长', phone: '19600000002' })
  await county.signIn('SYSTEM_ADMIN', '县委', { name: '周运维' })
  const committee = await county.signIn('COMMITTEE_ADMIN', '镇党委', { name: '罗组委', phone: '19600000003' })
  secretary = await county.signIn('BRANCH_SECRETARY', branch, { name: '李书记' })
  const since = { branchSince: `${year - 2}-03-01` }
  const [payer = '', applicant = ''] = await registerMembers(secretary, branch, 3, since)
  const [leaver = ''] = await registerMembers(secretary, branch, 1, { name: '王转出', ...since })
  await secretary.call(putMember, { params: { organisationId: branch.id, memberId }, body: memberInput })
  meeting = await holdThemeDay(await county.signIn('RECORDER', branch), secretary, branch)
  await appointDuesClerks(secretary, branch)
  for (const id of [payer, applicant]) await assessDues(secretary, branch, id, { fen: 400_000 })
  await collectDues(secretary, branch, [payer])
  const member = await county.signIn('MEMBER', branch, { memberId: applicant })
  const answers = { hardship: '家里遭了灾\u2028房屋倒塌', months: 3, relief: 'EXEMPT' }
  await member.call(openMyCase, { params: { caseId }, body: { procedure: 'dues-relief', version: 1, answers } })
  const { services } = county.app
  const photo = await loadSharp()({ create: { width: 8, height: 8, channels: 3, background: 'red' } })
    .jpeg()
    .toBuffer()
  const prepared = await services.files.prepare(photo, claimedFileOwner)
  await county.inside(async (ctx) => {
    await services.files.put(ctx, fileId, '照片', prepared, claimedFileOwner)
    await createTestCase(ctx, services, branch, fileId)
  })
  const actors = { branch: { who: secretary, at: branch }, sender: { who: committee, at: county.node('镇党委') } }
  await transferOutOfProvince({ memberId: leaver, name: '王转出' }, actors, today)
  await lockYear(countyAdmin, county.node('县委'), year - 1)
  await countyAdmin.call(putItem, { params: { organisationId: county.node('县委').id, code: 'tool-loan' }, body: { name: '农具借用' } })
  const resident = { name: '李老根', identityNumber: '530000190001010010', phone: '' }
  const body = {
    procedure: 'service.tool-loan',
    version: 1,
    areaCode: '430121002000',
    answers: { applicant: resident, delivery: 'ELECTRONIC' },
  }
  serviceCaseId = (await member.call(openMyCase, { params: { caseId: randomUUID() }, body })).id
  const agency = await county.inside(async (ctx) => {
    const { id } = await ctx.get(sql<{ id: string }>`select id from agencies.agency where name = '长沙县民政局'`)
    return services.hierarchy.find(ctx, id)
  })
  await county.signIn('CASE_OFFICER', agency ?? '', { name: '何经办' })
  report = await submitTestReport(county.stranger, { areaCode: '430121002000' })
  await county.inside((ctx) =>
    ctx.query(sql`
      insert into platform.agreement (county, id, operation, needs, node_id, path, about, asked_sealed, hash, account_id, post_id, by_name, concerns, fetched, state, good_until)
      select ${branch.county}, gen_random_uuid(), 'putPost', 'agree:post', node_id, ${branch.path}, '{}', '', '', account_id, id, '李书记', '{}', false,
        v.state, platform.now() + v.days * interval '1 day'
      from platform.post, (values ('ASKED', 1), ('ASKED', -1), ('DONE', 1)) v (state, days)
      where account_id = ${secretary.accountId} and role = 'BRANCH_SECRETARY'`),
  )
  folder = await exportToFolder(county)

  prefecture = await openInstallation(
    [
      { name: '市委', kind: 'LOCAL_COMMITTEE', above: null, county: '430100' },
      { name: '长沙县委', kind: 'LOCAL_COMMITTEE', above: '市委', county: '430121' },
      { name: '邻县党委', kind: 'GRASSROOTS_COMMITTEE', above: '市委', county: '430181' },
      { name: '邻县党支部', kind: 'BRANCH', above: '邻县党委', county: '430181' },
    ],
    today,
  )
  prefectureAdmin = await prefecture.signIn('ORG_DEPARTMENT', '市委', { name: '邻部长' })
  await prefecture.signIn('ORG_DEPARTMENT', '长沙县委', { name: '杨部长', phone: '19600000002' })
  neighbour = await prefecture.signIn('BRANCH_SECRETARY', '邻县党支部', { name: '邻书记', phone: '19600000003' })
  await lockYear(prefectureAdmin, prefecture.node('市委'), year - 1)
  // The two apps share this process's catalogue cache.
  setCachedItems([])
  await prefectureAdmin.call(putItem, {
    params: { organisationId: prefecture.node('市委').id, code: 'tool-loan' },
    body: { name: '工具借用' },
  })
})
afterAll(() => Promise.all([county.close(), prefecture.close()]))

async function readAllTables(archive: string): Promise<string> {
  const names = await readdir(join(archive, 'tables'))
  return (await Promise.all(names.map((name) => readFile(join(archive, 'tables', name), 'utf8')))).join('')
}
const countMembers = async () => (await fetchYearBalance(prefectureAdmin, prefecture.node('长沙县委'), year)).end

test('every table is exported or excluded with a reason, and no secret column is exported', async () => {
  const { tables, excluded } = await county.inside(loadCatalogue)
  const stored = await county.inside((ctx) =>
    ctx.query(sql<{ name: string }>`
      select schemaname || '.' || tablename as name from pg_tables where schemaname !~ '^(pg_|information_|graphile_|migration|partitions)'`),
  )
  expect([...tables.map(({ name }) => name), ...Object.keys(excluded)].toSorted()).toEqual(stored.map(({ name }) => name).toSorted())
  expect(Object.keys(excluded)).toEqual(expect.arrayContaining(['reviews.box', 'reviews.voter', 'assessments.voter', 'reports.reporter']))
  const binary = tables.flatMap((table) => table.columns.flatMap(({ name, type }) => (type === 'bytea' ? `${table.name} ${name}` : [])))
  // This one is a hash of a random secret that only the reporter's phone has.
  expect(binary.filter((name) => / .*(secret|token|key|private|signing|code)/.test(name))).toEqual(['reports.token secret_hash'])
  const imported = tables.filter(({ isImported }) => isImported)
  const needed = imported.flatMap(({ foreignKeys }) => foreignKeys.map(({ table }) => table))
  expect(needed.filter((table) => !imported.some(({ name }) => name === table))).toEqual(['platform.blob'])
})

test('the archive is readable without keys, and its export is audited', async () => {
  const text = await readAllTables(folder)
  for (const expected of [memberInput.identityNumber, '19600000001', '家里遭了灾', 'status.archive.exported'])
    expect(text.includes(expected), expected).toBe(true)
  expect(text.match(/"\w*(sealed|password_hash|phone_hash|case_key)"/g)).toBeNull()
  expect(text.includes('浏阳市'), 'an area that the county does not serve').toBe(false)
})

test.each([
  ['tables/dues.entry.jsonl', (path: string) => truncate(path, 10)],
  ['manifest.json', (path: string) => rm(path)],
  ['SHA256SUMS', (path: string) => truncate(path, 30)],
])('a damaged %s is refused by name', async (name, damage) => {
  const copy = join(county.dataDir, randomUUID())
  await cp(folder, copy, { recursive: true })
  await damage(join(copy, name))
  await expect(importArchive(prefecture, copy, { apply: true })).rejects.toThrow(`${name} is missing or damaged`)
})

test('a superior of the wrong kind or area is a conflict', async () => {
  expect(formatReport(await importArchive(prefecture, folder, { under: '邻县党支部' }))).toMatch(/不能设在[^]*下辖区域/)
})

test('a shared identity or phone number blocks the import until it is resolved', async () => {
  const params = { organisationId: prefecture.node('邻县党支部').id, memberId: twinId }
  await neighbour.call(putMember, { params, body: { ...memberInput, name: '邻党员', phone: null } })
  const blocked = await importArchive(prefecture, folder, { apply: true })
  expect(blocked.conflicts.map(({ zh }) => zh)).toEqual([
    expect.stringMatching(/龙正华.*邻党员.*更正/),
    expect.stringMatching(/罗组委.*邻书记.*更换/),
  ])
  const sender = { who: await prefecture.signIn('COMMITTEE_ADMIN', '邻县党委'), at: prefecture.node('邻县党委') }
  await transferOutOfProvince(
    { memberId: twinId, name: '邻党员' },
    { branch: { who: neighbour, at: prefecture.node('邻县党支部') }, sender },
    today,
  )
  await prefecture.inside((ctx) => prefecture.app.services.identity.movePhone(ctx, neighbour.accountId, '19600000004'))
  const preview = await importArchive(prefecture, folder)
  expect(formatReport(preview)).toMatch(/党员基本信息 5[^]*仅存档[^]*审计记录[^]*将合并[^]*系统管理员[^]*--apply/)
  expect(await countMembers()).toBe(0)
})

test('a number that a member without an account shares with the other side is reported', async () => {
  const { identity } = prefecture.app.services
  const params = { organisationId: prefecture.node('邻县党支部').id, memberId: randomUUID() }
  const body = memberBody({ name: '邻未激活', phone: '19600000003' })
  const { version } = await neighbour.call(putMember, { params, body })
  await prefecture.inside((ctx) => identity.movePhone(ctx, prefectureAdmin.accountId, '19600000001'))
  expect((await importArchive(prefecture, folder)).conflicts.map(({ zh }) => zh).toSorted()).toEqual([
    expect.stringMatching(/罗组委.*邻未激活.*更换/),
    expect.stringMatching(/龙正华.*邻部长.*更换/),
  ])
  await prefecture.inside((ctx) => identity.movePhone(ctx, prefectureAdmin.accountId, '19600000005'))
  await neighbour.call(putMember, { params, body: { ...body, phone: '19600000001', version } })
  expect(formatReport(await importArchive(prefecture, folder))).toMatch(/! .*龙正华.*邻未激活[^]*--apply/)
  const sender = { who: await prefecture.signIn('COMMITTEE_ADMIN', '邻县党委'), at: prefecture.node('邻县党委') }
  const home = { who: neighbour, at: prefecture.node('邻县党支部') }
  await transferOutOfProvince({ memberId: params.memberId, name: body.name }, { branch: home, sender }, today)
})

test('the preview counts only pending work as lost, and says who takes over the agencies', async () => {
  const text = formatReport(await importArchive(prefecture, folder))
  expect.soft(text.match(/未办完.*/g)).toEqual([expect.stringMatching(/：双人复核 1。/)])
  expect.soft(text).toMatch(/1 名办事机构人员.*市委/)
  expect.soft(text).toMatch(/机构管理.*改由.*市委/)
  expect.soft(text).not.toContain('imported')
})

function interrupt(step: string): void {
  if (step.includes('totals')) throw new Error('interrupted')
}

test('an interrupted or repeated import doubles nothing', async () => {
  await expect(importArchive(prefecture, folder, { apply: true, progress: interrupt })).rejects.toThrow('interrupted')
  expect(await countMembers()).toBe(0)
  expect((await importFromFolder(prefecture, folder)).id).toBe(prefecture.node('长沙县委').id)
  expect((await importArchive(prefecture, folder, { apply: true })).state).toBe('ALREADY_IMPORTED')
  expect(await countMembers()).toBe(4)
})

test('a later export of a county that has joined is refused with one message', async () => {
  const refusal = await importArchive(prefecture, await exportToFolder(county), { apply: true })
  expect(formatReport(refusal)).toMatch(/^✗ .*县委此前已并入.*\n.*has already joined.*$/)
  expect(await countMembers()).toBe(4)
})

test('a report’s tracking token opens it in the prefecture', async () => {
  expect((await prefecture.stranger.call(followReport, report.token)).number).toBe(report.number)
})

async function readTotals(admin: Person, { id: organisationId }: Node, clerk: Person) {
  const { measures, series } = await admin.call(getOverview, { params: { organisationId } })
  const years = await Promise.all([year - 1, year].map((each) => admin.call(getStatistics, { params: { organisationId, year: each } })))
  const totals = [measures, series, years.map(({ figures }) => figures), await fetchDuesLedger(clerk, branch)]
  return JSON.parse(JSON.stringify(totals).replaceAll(organisationId, 'root')) as unknown
}

test('statistics, dues and the overview equal the county’s, and each side keeps its go-live day', async () => {
  const clerk = await signInByName(prefecture.app, '李书记', 'BRANCH_SECRETARY')
  const root = prefecture.node('长沙县委')
  expect(await fetchYearBalance(prefectureAdmin, root, year)).toMatchObject({ beginning: 4, end: 4, unexplained: 0 })
  expect(await readTotals(prefectureAdmin, root, clerk)).toEqual(await readTotals(countyAdmin, county.node('县委'), secretary))
  expect(await fetchYearBalance(prefectureAdmin, prefecture.node('市委'), year)).toMatchObject({ beginning: 0, end: 4, unexplained: 0 })
  expect(await prefecture.inside((ctx) => Promise.all([findGoLiveDay(ctx), findGoLiveDay(ctx, root)]))).toEqual([
    today,
    `${year - 1}-07-01`,
  ])
})

test('a prefecture’s job reads study hours by the county’s go-live day', async () => {
  const read = (testApp: TestApp) =>
    testApp.inside(async (ctx) => {
      const { services } = testApp.app
      return calculateBranchLedgers(ctx, services, (await services.hierarchy.find(ctx, branch.id)) ?? branch, String(year - 1))
    })
  expect(await read(prefecture)).toEqual(await read(county))
})

test('the county’s administrator signs members in, but does not run the prefecture', async () => {
  const admin = await signInByName(prefecture.app, '杨部长', 'ORG_DEPARTMENT')
  const { slips } = await admin.call(issueActivationCodes, { body: { personIds: [memberId] } })
  const body = { phone: '19600000001', code: slips[0]?.code ?? '', password: 'a long password', deviceId: randomUUID() }
  expect((await prefecture.stranger.ask(activate, { body })).status).toBe(200)
  for (const name of ['市委', '长沙县委']) await admin.refusal(getSystemStatus, { params: { organisationId: prefecture.node(name).id } })
  await expect(signInByName(prefecture.app, '周运维', 'SYSTEM_ADMIN')).rejects.toMatchObject({ code: 'NOT_FOUND' })
})

test('imported minutes still show a change in the database', async () => {
  expect((await prefectureAdmin.call(getGathering, { params: meeting })).altered).toBe(false)
  await prefecture.inside((ctx) => ctx.query(sql`update meetings.gathering set minutes = '改动' where id = ${meeting.gatheringId}`))
  expect((await prefectureAdmin.call(getGathering, { params: meeting })).altered).toBe(true)
})

const readPhoto = async (testApp: TestApp) =>
  readStoredFile(await testApp.inside((ctx) => testApp.app.services.files.openHeld(ctx, fileId))).toArray()

test('an open case can be finished, and attachments open', async () => {
  const clerk = await signInByName(prefecture.app, '李书记', 'BRANCH_SECRETARY')
  const committee = await signInByName(prefecture.app, '罗组委', 'COMMITTEE_ADMIN')
  const params = { organisationId: county.node('镇党委').id, caseId }
  await clerk.call(takeStep, {
    params: { organisationId: branch.id, caseId, entryId: randomUUID() },
    body: { step: 'support', seen: 1, answers: { consideredOn: today } },
  })
  await committee.call(takeStep, { params: { ...params, entryId: randomUUID() }, body: { step: 'approve', seen: 2 } })
  expect((await committee.call(getCase, { params })).entries).toHaveLength(3)
  expect(await readPhoto(prefecture)).toEqual(await readPhoto(county))
})

test('a case keeps the county’s version of its item, and the prefecture’s stays in effect', async () => {
  const versions = await prefecture.inside((ctx) =>
    ctx.query(sql<{ name: string; id: string | null }>`
      select v.item -> 'name' ->> 'zh' as name, k.id from services.version v
      left join cases.case k on k.procedure = 'service.' || v.code and k.version = v.version order by v.version`),
  )
  expect(versions).toEqual([
    { name: '工具借用', id: null },
    { name: '农具借用', id: serviceCaseId },
    { name: '工具借用', id: null },
  ])
})

test('an export from the prefecture holds nothing of another county', async () => {
  const text = await readAllTables(await exportToFolder(prefecture, '县委'))
  for (const expected of [memberInput.identityNumber, '家里遭了灾', '长沙县民政局', serviceCaseId, fileId])
    expect(text.includes(expected), expected).toBe(true)
  expect(text.match(new RegExp(`邻(县|书记|党员)|"430181|${twinId}`, 'g'))).toBeNull()
})
