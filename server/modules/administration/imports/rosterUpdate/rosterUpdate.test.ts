import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listActivationPeople } from '#contract/administration/activation'
import { commitImport, putImportRow } from '#contract/administration/imports'
import { listRosterChanges, putRosterChanges, type RosterChange } from '#contract/administration/rosterUpdates'
import { getMember, listMembers } from '#contract/directory/members'
import { getStatistics } from '#contract/membership/statistics'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { decidePostBatch } from '#contract/portal/postBatches'
import { demoId, seatsOf } from '#modules/directory/organisations'
import { onBehalfOf, sql } from '#platform'
import { addDays, checkCharacter, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withApproval } from '../../../../test/drivers/approvals.ts'
import { importFile, previewFile, readImport, undoFile } from '../../../../test/drivers/importFile.ts'
import { readChanges, updateRoster } from '../../../../test/drivers/rosterUpdate.ts'
import { listNamesInCell, lockYear } from '../../../../test/drivers/statistics.ts'
import { seedRosterUpdate } from '../demo/rosterUpdate.ts'
import { listLeaderPosts } from '../kinds/rosterDuplicates.ts'

const county = '532530'
const [east, west, south, north] = ['东村党支部', '西村党支部', '南村党支部', '北村党支部'] as const
const hill = '山村党支部'
const today = dayOf(new Date())
const year = Number(today.slice(0, 4)) - 1

let testApp: TestApp
let uploader: Person
let approver: Person

beforeAll(async () => {
  testApp = await createTestApp([
    { name: '县委', kind: 'LOCAL_COMMITTEE', above: null, county },
    { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '县委', county },
    ...[east, west, south, north, hill].map((name) => ({ name, kind: 'BRANCH' as const, above: '镇党委', county })),
  ])
  uploader = await testApp.signIn('ORG_DEPARTMENT', '县委', { name: '王组' })
  approver = await testApp.signIn('SECURITY_ADMIN', '县委', { name: '赵安' })
  await testApp.inside(async (ctx) => {
    for (const name of [east, '镇党委'])
      await ctx.query(sql`
        insert into organisations.term (organisation_id, seq, start_on, nominal_end_on) values (${testApp.node(name).id}, 1, '2021-03-01', '2099-01-01')`)
    for (const projection of testApp.app.projections) if (projection.refills === true) await projection.reset(ctx)
  })
})
afterAll(() => testApp.close())

type Row = Record<string, string>
let count = 100
function newNumber(bornOn = '19600312'): string {
  const digits = `${county}${bornOn}${(count += 2)}`
  return digits + checkCharacter(digits)
}
const person = (name: string, branch: string, more: Row = {}): Row => ({
  姓名: name,
  身份证号: newNumber(),
  所在党支部: branch,
  入党日期: '1985-03-12',
  手机号: `13600000${count}`,
  ...more,
})

function sheet(rows: readonly Row[]) {
  const headings = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  return { into: testApp.node('县委'), file: [headings, ...rows.map((row) => headings.map((heading) => row[heading] ?? ''))] }
}
async function register(rows: readonly Row[]): Promise<void> {
  const { id, nextStep } = await importFile(testApp, uploader, {
    kind: 'roster',
    ...sheet(rows.map((row) => ({ ...row, 转入日期: `${year - 1}-06-01` }))),
  })
  if (nextStep !== null) await approver.call(decidePostBatch, { params: { postBatchId: id }, body: { approved: true } })
}
const update = (rows: readonly Row[], choices?: Parameters<typeof updateRoster>[3]) =>
  updateRoster(testApp, { uploader, approver }, sheet(rows), choices)
const summarise = (changes: readonly RosterChange[]) =>
  changes.map(({ kind, name, outcome, problem }) => `${kind} ${name} ${problem?.zh ?? outcome}`)
const membersOf = async (branch: string) =>
  (await uploader.call(listMembers, { params: { organisationId: testApp.node(branch).id } })).items
const postHoldersAt = async (name: string) =>
  (await testApp.inside((ctx) => listLeaderPosts(ctx, [testApp.node(name).id]))).map((post) => post.name).toSorted()

test('one approval applies every kind of change with its date, and the same file again changes nothing', async () => {
  const [oldSecretary, deputy, successor, moved, dead, probationer, mistyped, left, oldWest, oldChief] = [
    person('旧书记', east, { 党内职务: '书记' }),
    person('副手', east, { 党内职务: '副书记' }),
    person('新书记', east),
    person('调动', east),
    person('故人', east),
    person('预备', east, { 入党日期: `${year - 1}-05-04`, 人员类别: '预备党员' }),
    person('错号', east),
    person('外迁', east),
    person('西书记', west, { 党内职务: '书记' }),
    person('镇书记', west, { 党内职务: '党委书记' }),
  ] as const
  await register([oldSecretary, deputy, successor, moved, dead, probationer, mistyped, left, oldWest, oldChief])
  const rows = [
    { ...successor, 党内职务: '书记', 变动日期: `${year}-08-01` },
    { ...mistyped, 身份证号: newNumber('19610415') },
    ...[oldSecretary, oldWest, oldChief].map((row) => ({ ...row, 党内职务: '' })),
    deputy,
    { ...moved, 所在党支部: west, 党内职务: '书记', 变动日期: `${year}-08-02` },
    { ...dead, 人员类别: '正式党员', 党籍状态: '正常', 备注: `${year}年8月3日因病去世` },
    { ...probationer, 人员类别: '正式党员', 转正日期: `${year}-05-04` },
    person('新来', west, { 党内职务: '党委书记', 转入日期: `${year}-08-05` }),
    person('新发展', west, { 入党日期: `${year}-08-06`, 人员类别: '预备党员' }),
  ]
  const plain = await previewFile(testApp, uploader, { kind: 'roster', ...sheet(rows.slice(0, 2)) })
  for (const { problems } of plain.rows) expect(JSON.stringify(problems)).toContain('请改用“名册更新”')

  const done = await update(rows, { 外迁: { action: 'MOVED_OUT', on: `${year}-08-04` }, 新发展: { action: 'ADMITTED' } })
  const expected = [
    'IDENTITY 错号',
    'NEWCOMER 新来',
    'NEWCOMER 新发展',
    'FULL 预备',
    'MOVE 调动',
    'SECRETARY 新书记',
    'SECRETARY 调动',
    'SECRETARY 新来',
    'DEPARTURE 故人',
    'ABSENT 外迁',
  ]
  expect(summarise(done.changes)).toEqual(expected.map((change) => `${change} applied`))
  expect(done.nextStep).toBeNull()
  expect((await approver.call(listAgreements)).decided).toHaveLength(1)
  expect([await postHoldersAt(east), await postHoldersAt(west), await postHoldersAt('镇党委')]).toEqual([
    ['副手', '新书记'],
    ['调动'],
    ['新来', '新来'],
  ])
  const seats = await testApp.inside((ctx) => seatsOf(ctx, [testApp.node(east).id]))
  expect(seats).toMatchObject([{ name: '新书记', role: '书记', from: `${year}-08-01` }, { name: '副手' }])
  const members = await membersOf(east)
  const recordOf = (name: string) =>
    uploader.call(getMember, {
      params: { organisationId: testApp.node(east).id, memberId: members.find((member) => member.name === name)?.id ?? '' },
    })
  expect(await recordOf('错号')).toMatchObject({ bornOn: '1961-04-15' })
  expect(await recordOf('预备')).toMatchObject({ stage: 'FULL', fullMemberOn: `${year}-05-04` })
  const { figures } = await uploader.call(getStatistics, { params: { organisationId: testApp.node('县委').id, year } })
  expect(figures).toMatchObject({ beginning: 10, end: 10, unexplained: [] })
  for (const kind of ['ADMITTED', 'MOVED_IN', 'MOVED_OUT', 'DIED']) expect(JSON.stringify(figures?.changes)).toContain(kind)

  const again = await update(rows)
  expect([again.changes, again.counts.unchanged]).toEqual([[], rows.length])
  expect(JSON.stringify([done.rows, again.rows])).not.toMatch(/与已登记的|保持原值/)
})

test('a partial file, a failed row or a remark about a relative removes nobody, and undo removes a newcomer', async () => {
  const [listed, failed, absent] = [person('在册', south), person('坏行', south), person('漏掉', south)] as const
  await register([listed, failed, absent])
  const rows = [{ ...listed, 备注: '配偶去世' }, { ...failed, 身份证号: '5325' }, person('要加', south), person('不加', south)]
  const { id, changes } = await update(rows, { 不加: { selected: false } })
  expect(summarise(changes)).toEqual(['NEWCOMER 要加 applied', 'NEWCOMER 不加 null', 'ABSENT 漏掉 null'])
  expect(changes[0]).toMatchObject({ on: today, isDateAssumed: true })
  expect(await uploader.call(listRosterChanges, { params: { importId: id } })).toMatchObject({ omittedBranches: 2 })
  expect(await membersOf(south)).toHaveLength(4)
  await undoFile(testApp, uploader, id)
  expect(await membersOf(south)).toHaveLength(3)
})

test('choices are validated and outlast a correction, and an approval covers only the selection that it describes', async () => {
  const [stays, leaves] = [person('留下', north), person('离开', north)] as const
  await register([stays, leaves])
  const { id } = await previewFile(testApp, uploader, { kind: 'roster-update', ...sheet([stays]) })
  const params = { importId: id }
  const ids = (await readChanges(uploader, id)).map((change) => change.id)
  const commit = ({ version }: { version: number }) => uploader.refusal(commitImport, { params, body: { version } })
  expect(await uploader.refusal(putRosterChanges, { params, body: { ids, on: addDays(today, 2) } })).toMatchObject({
    code: 'DATES_DISAGREE',
  })
  expect(await uploader.refusal(putRosterChanges, { params, body: { ids, action: 'APPOINTED' } })).toMatchObject({ code: 'INVALID' })
  expect((await commit(await uploader.call(putRosterChanges, { params, body: { ids, selected: true } }))).detail).toContain(
    '请为离开选择办理方式',
  )
  await uploader.call(putRosterChanges, { params, body: { ids, action: 'DIED' } })
  await uploader.call(putImportRow, { params: { ...params, rowId: 0 }, body: { cells: { work: '务农' } } })
  expect(await commit(await readImport(testApp, uploader, id))).toMatchObject({
    code: 'AGREEMENT_NEEDED',
    detail: expect.stringContaining('去世1人：离开'),
  })
  await uploader.call(putRosterChanges, { params, body: { ids, action: 'REMOVED' } })
  const agreementId = (await approver.call(listAgreements)).others[0]?.id ?? ''
  expect(await approver.refusal(decideAgreement, { params: { agreementId }, body: { agreed: true } })).toMatchObject({
    code: 'STALE_VERSION',
  })
  await approver.call(decideAgreement, { params: { agreementId }, body: { agreed: false, reason: '已变更' } })
})

test('a namesake is not merged by default, and can be added as another person', async () => {
  await register([person('同名', north)])
  const rows = [person('同名', north, { 身份证号: newNumber('19881124'), 入党日期: '2010-07-01' })]
  expect((await update(rows)).changes[0]).toMatchObject({ kind: 'IDENTITY', selected: false, outcome: null })
  await update(rows, { 同名: { action: 'MOVED_IN' } })
  expect((await membersOf(north)).filter(({ name }) => name === '同名')).toHaveLength(2)
})

test('a secretary whose post cannot be granted fails alone, and the predecessor stays', async () => {
  const before = person('南书记', south, { 党内职务: '书记' })
  await register([before])
  const { changes, counts } = await update([
    { ...before, 党内职务: '' },
    person('借号', south, { 党内职务: '书记', 手机号: before['手机号'] ?? '' }),
  ])
  expect(summarise(changes).slice(0, 2)).toEqual([
    expect.stringContaining('SECRETARY 借号 该手机号已由另一人使用'),
    'NEWCOMER 借号 applied',
  ])
  expect([counts.failed, await postHoldersAt(south)]).toEqual([1, ['南书记']])
})

test('the demo’s file with masked numbers shows a move, a death and an absence', async () => {
  const { services } = testApp.app
  const posts = await testApp.inside((ctx) => services.identity.posts(ctx, uploader.accountId))
  const caller = onBehalfOf({ id: uploader.accountId, posts }, posts[0])
  await seedRosterUpdate((work) => testApp.inside((ctx) => ctx.as(caller, work)), services, testApp.node('县委'))
  const changes = await readChanges(uploader, demoId('import', 'roster-update'))
  expect(changes.map(({ kind }) => kind)).toEqual(['MOVE', 'DEPARTURE', 'ABSENT'])
})

test('members of unknown ethnicity do not count as minorities', async () => {
  await register([person('彝族', north, { 民族: '彝族' }), person('未填', north)])
  const { figures } = await uploader.call(getStatistics, { params: { organisationId: testApp.node('县委').id, year } })
  expect(figures?.tables.flatMap(({ rows }) => rows).find(({ cell }) => cell === 'minorities')).toMatchObject({ count: 1 })
})

test('a death is found in any of several columns of remarks', async () => {
  const [first, second] = [person('甲故', north), person('乙故', north)] as const
  await register([first, second])
  const { changes } = await update([
    { ...first, 变动情况: '', 备注: `${year}年8月去世` },
    { ...second, 变动情况: '减少', 变动原因: '去世', 备注: `${year}年8月3日病故` },
  ])
  expect(changes.filter(({ selected }) => selected).map(({ action, on }) => `${action} ${on}`)).toEqual([
    `DIED ${year}-08-01`,
    `DIED ${year}-08-03`,
  ])
})

test('the preview counts a corrected number as changed, without a warning about the member’s own phone', async () => {
  const member = person('改号', north)
  await register([member])
  const { id, rows } = await previewFile(testApp, uploader, {
    kind: 'roster-update',
    ...sheet([{ ...member, 身份证号: newNumber('19610415'), 出生日期: '1961-04-15' }]),
  })
  expect(rows).toMatchObject([{ outcome: 'changed', problems: [] }])
  await uploader.call(putImportRow, { params: { importId: id, rowId: 0 }, body: { cells: { name: '别人' } } })
  expect((await readImport(testApp, uploader, id)).outcomes).toEqual(['added'])
})

test('a promoted recorder keeps only the secretary’s post, and last month’s file reverses nothing', async () => {
  const older = [
    person('前任', hill, { 党内职务: '书记' }),
    person('升任', hill, { 党内职务: '组织委员' }),
    person('误号', hill),
    person('已走', hill),
  ] as const
  await register(older)
  const newer = await update(
    [{ ...older[0], 党内职务: '' }, { ...older[1], 党内职务: '书记' }, { ...older[2], 身份证号: newNumber() }, person('刚到', hill)],
    { 已走: { action: 'MOVED_OUT' } },
  )
  expect(newer.counts.failed).toBe(0)
  const posts = await testApp.inside((ctx) =>
    ctx.query(sql`select role from platform.post where node_id = ${testApp.node(hill).id} and role <> 'MEMBER' and until_day is null`),
  )
  expect.soft(posts).toEqual([{ role: 'BRANCH_SECRETARY' }])
  const { changes, nextStep } = await update(older)
  expect(summarise(changes)).toEqual(['IDENTITY 误号 null', 'NEWCOMER 已走 null', 'SECRETARY 前任 null', 'ABSENT 刚到 null'])
  for (const { notes } of changes) expect(notes.at(-1)?.zh).toContain('名册是否过时')
  expect(nextStep).toBeNull()
})

test('a stored detail is replaced only if its change is selected and still current, and a gap is filled', async () => {
  const member = person('搬家', hill, { 家庭住址: '新街二组' })
  await register([member])
  const { id: memberId = '', phoneMasked } = (await membersOf(hill)).find(({ name }) => name === '搬家') ?? {}
  const read = () => uploader.call(getMember, { params: { organisationId: testApp.node(hill).id, memberId } })
  const older = [{ ...member, 家庭住址: '老寨一组', 手机号: '13500009999', 工作岗位: '务农' }]
  const { changes } = await update(older)
  expect(await read()).toMatchObject({ address: '新街二组', phoneMasked, work: '务农' })
  expect(changes.flatMap(({ notes }) => notes.map(({ zh }) => zh)).join()).toContain('新街二组 → 老寨一组')

  const { id } = await update(older, { 搬家: {} })
  expect(await read()).toMatchObject({ address: '老寨一组', phoneMasked: expect.stringContaining('9999') })
  await undoFile(testApp, uploader, id)
  expect(await read()).toMatchObject({ address: '新街二组', phoneMasked })

  const params = { importId: (await previewFile(testApp, uploader, { kind: 'roster-update', ...sheet(older) })).id }
  const ids = (await readChanges(uploader, params.importId)).filter(({ name }) => name === '搬家').map((change) => change.id)
  const { version } = await uploader.call(putRosterChanges, { params, body: { ids, selected: true } })
  await register([{ ...member, 家庭住址: '河边三组' }])
  await withApproval(approver, () => uploader.call(commitImport, { params, body: { version } }))
  expect((await readImport(testApp, uploader, params.importId)).outcomes).toEqual(['failed'])
  expect(await read()).toMatchObject({ address: '河边三组' })
})

test('a new secretary gets no post on a phone number that is not selected', async () => {
  const member = person('旧号', hill)
  await register([member])
  const rows = [{ ...member, 党内职务: '书记', 手机号: '13500009998' }]
  const params = { importId: (await previewFile(testApp, uploader, { kind: 'roster-update', ...sheet(rows) })).id }
  const ids = (await readChanges(uploader, params.importId)).filter(({ kind }) => kind === 'SECRETARY').map(({ id }) => id)
  const { version } = await uploader.call(putRosterChanges, { params, body: { ids, selected: true } })
  await withApproval(approver, () => uploader.call(commitImport, { params, body: { version } }))
  expect((await readImport(testApp, uploader, params.importId)).outcomes).toEqual(['failed'])
  await update(rows, { 旧号: {} })
  expect(await postHoldersAt(hill)).toContain('旧号')
})

test('a newcomer takes up their earlier account, unless it holds a post', async () => {
  const [phone, staffPhone] = ['19600000091', '19600000092']
  await testApp.inside((ctx) =>
    testApp.app.services.identity.ensureAccount(ctx, { id: randomUUID(), name: '归来甲', phone, subjectId: null }),
  )
  await testApp.signIn('COMMITTEE_ADMIN', '镇党委', { name: '归来乙', phone: staffPhone })
  await update([person('归来甲', north, { 手机号: phone }), person('归来乙', north, { 手机号: staffPhone })])
  const query = { q: '归来', placeId: testApp.node(north).id }
  const { items } = await uploader.call(listActivationPeople, { query })
  expect(Object.fromEntries(items.map(({ name, state }) => [name, state]))).toEqual({ 归来甲: 'NOT_ISSUED', 归来乙: 'PHONE_TAKEN' })
})

test('an admitted candidate is marked as not undoable, and a newcomer’s remark gives the date', async () => {
  const [candidate, resigned] = [person('人选', hill, { 入党日期: today, 人员类别: '预备党员' }), person('退出', hill)] as const
  await register([resigned])
  await importFile(testApp, uploader, { kind: 'candidates', ...sheet([{ ...candidate, 人员类别: '', 申请入党日期: '2020-01-05' }]) })
  const { changes, rows } = await update(
    [candidate, person('迁入', hill, { 备注: '1月1日转入' }), { ...resigned, 人员类别: '正式党员', 备注: '退党' }],
    { 人选: {}, 退出: {} },
  )
  expect(summarise(changes).slice(0, 3)).toEqual(['NEWCOMER 人选 applied', 'NEWCOMER 迁入 applied', 'DEPARTURE 退出 applied'])
  expect.soft(changes[0]?.notes[0]?.zh).toContain('不能撤销')
  expect.soft(changes[1]).toMatchObject({ on: `${year + 1}-01-01`, isDateAssumed: false, notes: [{}, { zh: '名册注明：1月1日转入' }] })
  expect(JSON.stringify(rows)).not.toMatch(/与已登记的|保持原值/)
})

test('a person without a record who has left is no newcomer, and a remark dates a full membership', async () => {
  const probationer = person('期满', hill, { 入党日期: `${year - 1}-05-04`, 人员类别: '预备党员' })
  await register([probationer])
  const rows = [
    { ...probationer, 人员类别: '正式党员', 备注: `${year}年7月25日转正` },
    person('走了', hill, { 备注: `${year}.7.20转出至昆明`, 党内职务: '书记' }),
    person('来过', hill, { 备注: `${year}.1.5转入，${year}.7.20转出` }),
    person('将走', hill, { 备注: '拟转出' }),
    person('回来', hill, { 备注: `${year}.1.5转出，${year}.7.20转入` }),
    person('外来', hill, { 备注: `${year}.7.20从昆明转出` }),
  ]
  const { id } = await previewFile(testApp, uploader, { kind: 'roster-update', ...sheet(rows) })
  const changes = (await readChanges(uploader, id)).filter(({ kind }) => kind !== 'ABSENT')
  expect.soft(changes.map(({ name }) => name)).toEqual(['将走', '回来', '外来', '期满'])
  expect(changes.find(({ kind }) => kind === 'FULL')).toMatchObject({
    on: `${year}-07-25`,
    notes: [{}, { zh: `名册注明：${year}年7月25日转正` }],
  })
})

test('an approval names a changed field without its value, and the other users of a new phone number', async () => {
  const [member, owner] = [person('换号', hill, { 家庭住址: '新街二组' }), person('机主', north)] as const
  await register([member, owner])
  const phone = { 手机号: owner['手机号'] ?? '' }
  const rows = [{ ...member, ...phone, 家庭住址: '老寨一组' }, person('同号', hill, { ...phone, 身份证号: newNumber('19700101') })]
  const params = { importId: (await previewFile(testApp, uploader, { kind: 'roster-update', ...sheet(rows) })).id }
  const ids = (await readChanges(uploader, params.importId)).filter(({ kind }) => kind === 'DETAIL').map(({ id }) => id)
  const { version } = await uploader.call(putRosterChanges, { params, body: { ids, selected: true } })
  const { detail } = await uploader.refusal(commitImport, { params, body: { version } })
  expect.soft(detail).toContain('与机主、同号的手机号相同')
  expect.soft(detail).toMatch(/换号（山村党支部，[^）]*住[址地]）/)
  expect(detail).not.toContain('老寨')
})

test('a year that an earlier release locked keeps counting 其他 among the minorities', async () => {
  const listMinorities = () => listNamesInCell(uploader, testApp.node(north), year, 'minorities')
  await lockYear(uploader, testApp.node('县委'), year)
  expect(await listMinorities()).toEqual(['彝族'])
  await testApp.inside((ctx) => ctx.query(sql`update statistics.closed set counts_all_non_han = true`))
  expect(await listMinorities()).toContain('未填')
})
