import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { decidePostBatch, listPostBatches, listPostProposals } from '#contract/portal/postBatches'
import { listPosts } from '#contract/portal/posts'
import type { Role } from '#contract/roles'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { type Context, runJobBatch, onBehalfOf, setClock, sql, transact } from '#platform'
import { addDays, dayOf } from '#rules'
import { addPostProposals, checkPostProposals, type PostProposal, submitPostBatch, withdrawPostProposals } from '../index.ts'

let testApp: TestApp
let township: Person
let department: Person
let security: Person

beforeAll(async () => {
  testApp = await createTestApp()
  township = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '李镇', phone: '13800000001' })
  department = await testApp.signIn('ORG_DEPARTMENT', '甲县委', { name: '王组', phone: '13800000002' })
  security = await testApp.signIn('SECURITY_ADMIN', '甲县委', { name: '赵安', phone: '13800000003' })
})
afterAll(() => testApp.close())

/** Runs work on the web side's pool, behind row-level security, as this person. */
const actAs = <T>(person: Person, work: (ctx: Context) => Promise<T>): Promise<T> =>
  transact(testApp.app.services.pool, async (ctx) => {
    const posts = await testApp.app.services.identity.posts(ctx, person.accountId)
    const { name } = await ctx.get(sql<{ name: string }>`select name from platform.account where id = ${person.accountId}`)
    return ctx.as(onBehalfOf({ id: person.accountId, name, posts }, posts[0]), work)
  })

const post = (name: string, phone: string, role: Role = 'RECORDER', at = '甲村党支部'): PostProposal => ({
  node: testApp.node(at),
  role,
  name,
  phone,
})

const propose = (person: Person, proposals: PostProposal[]) =>
  actAs(person, async (ctx) => {
    const id = randomUUID()
    const results = await addPostProposals(ctx, testApp.app.services, { id, title: '岗位.xlsx', node: ctx.post.node }, proposals)
    return { id, results, ids: results.flatMap((result) => result.id ?? []), next: await submitPostBatch(ctx, id) }
  })

const approve = (person: Person, postBatchId: string, excludedIds: string[] = []) =>
  person.call(decidePostBatch, { params: { postBatchId }, body: { approved: true, excludedIds } })
const statesOf = async (batchId: string) => (await security.call(listPostProposals, { query: { batchId } })).items.map(({ state }) => state)
const holdersAt = async (name: string) =>
  (await security.call(listPosts, { params: { organisationId: testApp.node(name).id } })).items.map(({ personName }) => personName)
const approvalNotes = (person: Person) =>
  actAs(person, async (ctx) =>
    (await testApp.app.services.tasks(ctx)).filter(({ kind }) => kind === 'identity.approvePosts').map(({ note }) => note.zh),
  )

test('a committee administrator’s batch is approved once by the county, without the rows left out or the approver’s own', async () => {
  const rows = [post('刀建国', '13900000001', 'BRANCH_SECRETARY'), post('白玉', '13900000002'), post('王组', '13800000002')]
  const { id, ids, next } = await propose(township, rows)
  expect(next?.message.zh).toMatch(/已提交3个岗位，经(王组或赵安|赵安或王组)审批/)
  expect(await holdersAt('甲村党支部')).toEqual([])
  expect(await approvalNotes(department)).toEqual([expect.stringMatching(/^刀建国等3个岗位，提交人：/)])
  const { items } = await department.call(listPostProposals, { query: { batchId: id } })
  expect(items.map(({ phoneMasked, isOwn }) => [phoneMasked, isOwn])).toEqual([
    ['139****0001', false],
    ['139****0002', false],
    ['138****0002', true],
  ])

  expect(await approve(department, id, ids.slice(1, 2))).toMatchObject({ state: 'APPROVED', deciderName: '王组', mayDecide: false })
  expect(await statesOf(id)).toEqual(['GRANTED', 'EXCLUDED', 'FAILED'])
  expect(await holdersAt('甲村党支部')).toEqual(['刀建国'])
  expect(await approvalNotes(department)).toEqual([])
  await approve(department, id)
  expect(await statesOf(id)).toEqual(['GRANTED', 'EXCLUDED', 'FAILED'])
  const again = await security.refusal(decidePostBatch, { params: { postBatchId: id }, body: { approved: false, reason: '有误' } })
  expect(again.code).toBe('WRONG_STATE')
  const results = await actAs(township, (ctx) => checkPostProposals(ctx, testApp.app.services, rows))
  expect(results.map(({ outcome }) => outcome)).toEqual(['unchanged', 'unchanged', 'added'])
})

test('the proposer cannot approve, another county sees nothing, and a rejected batch grants nothing', async () => {
  const { id } = await propose(department, [post('罗文', '13900000011', 'RECORDER', '乙村党支部')])
  const decision = { params: { postBatchId: id }, body: { approved: true } }
  expect((await department.refusal(decidePostBatch, decision)).code).toBe('SAME_PERSON')
  const outsider = await testApp.signIn('ORG_DEPARTMENT', '乙县委')
  expect((await outsider.refusal(decidePostBatch, decision)).code).toBe('NOT_FOUND')
  expect((await outsider.call(listPostBatches)).items).toEqual([])
  for (const table of ['identity.post_batch', 'identity.post_proposal'])
    expect(await actAs(outsider, (ctx) => ctx.query(sql`select from ${sql.table(table)}`))).toEqual([])
  expect((await security.refusal(decidePostBatch, { ...decision, body: { approved: false } })).fields[0]?.path).toBe('body.reason')
  await security.call(decidePostBatch, { ...decision, body: { approved: false, reason: '名单有误' } })
  expect(await statesOf(id)).toEqual(['REJECTED'])
  expect(await holdersAt('乙村党支部')).toEqual([])
})

test('each row is checked against the same rules as a single grant', async () => {
  const { results } = await propose(township, [
    post('李镇', '13800000001'),
    post('赵安', '13800000003'),
    post('孙审', '13900000021', 'AUDITOR', '甲镇党委'),
    post('孙组', '13900000022', 'ORG_DEPARTMENT', '甲镇党委'),
    post('周办', '13900000023', 'CASE_OFFICER'),
    post('吴外', '13900000024', 'RECORDER', '丙村党支部'),
    post('冒名', '13800000002'),
    post('郑一', '13900000025'),
    post('郑二', '13900000025'),
  ])
  const expected = [/不能为本人/, /不能兼任/, /无权/, /无权/, /仅限办事机构/, /管理范围/, /另一人/, /^$/, /另一人/]
  expect(results.map(({ message }) => message?.zh ?? '')).toEqual(expected.map((pattern): unknown => expect.stringMatching(pattern)))
  const both = await propose(security, [post('钱审', '13900000026', 'AUDITOR', '甲县委'), post('钱审', '13900000026')])
  expect(both.results.map(({ outcome }) => outcome)).toEqual(['added', 'failed'])
})

test('a row that became invalid while the batch was pending fails, and the others are granted', async () => {
  const { id } = await propose(township, [post('冯一', '13900000031'), post('冯二', '13900000032')])
  await testApp.signIn('AUDITOR', '甲县委', { name: '冯一', phone: '13900000031' })
  await approve(security, id)
  expect(await statesOf(id)).toEqual(['FAILED', 'GRANTED'])
})

test('undo removes unused posts, keeps those in use, and lets the same people be proposed again', async () => {
  const rows = [post('陈一', '13900000041', 'RECORDER', '乙村党支部'), post('陈二', '13900000042', 'RECORDER', '乙村党支部')]
  const { id, ids } = await propose(township, rows)
  await approve(security, id)
  await testApp.signIn('MEMBER', '甲村党支部', { phone: '13900000042' })
  const kept = await actAs(township, (ctx) => withdrawPostProposals(ctx, testApp.app.services, ids))
  expect(kept.map((reason) => reason?.zh.includes('已登录'))).toEqual([undefined, true])
  expect(await holdersAt('乙村党支部')).toEqual(['陈二'])

  const second = await propose(township, rows)
  expect(second.results.map(({ outcome }) => outcome)).toEqual(['added', 'unchanged'])
  await actAs(township, (ctx) => withdrawPostProposals(ctx, testApp.app.services, second.ids))
  expect((await security.call(listPostBatches, { query: { state: 'WITHDRAWN' } })).items.map((batch) => batch.id)).toEqual([second.id])
})

test('a batch larger than one chunk is granted completely', async () => {
  const { id } = await propose(
    township,
    Array.from({ length: 1100 }, (_, n) => post(`党员${n}`, `137${String(n).padStart(8, '0')}`)),
  )
  expect((await approve(security, id)).counts).toEqual([{ state: 'GRANTED', count: 1100 }])
  await testApp.inside((ctx) => ctx.query(sql`update identity.post_proposal set sms_due = false where batch_id = ${id}`))
})

test('a holder of two posts gets a notice for each and one text message', async () => {
  const { id } = await propose(township, [post('卫一', '13900000051', 'BRANCH_SECRETARY'), post('卫一', '13900000051')])
  await approve(security, id)
  const notices = await testApp.inside((ctx) =>
    ctx.query(sql`select from platform.notification n join platform.account a on a.id = n.account_id where a.name = '卫一'`),
  )
  expect(notices).toHaveLength(2)
  setClock(new Date(`${addDays(dayOf(new Date()), 1)}T09:00:00+08:00`))
  for (const job of testApp.app.jobs.filter(({ name }) => name === 'identity.sendPostMessages'))
    await runJobBatch(testApp.app.jobsPool, job)
  await expect
    .poll(() => testApp.messages.filter(({ phone }) => phone === '13900000051').map(({ text }) => text))
    .toEqual([expect.stringContaining('甲村党支部')])
})
