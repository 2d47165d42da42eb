/** The checklist names the work that a new county cannot finish, until the guide's staff are appointed. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { activate, issueActivationCodes, listActivationPeople } from '#contract/administration/activation'
import { finishSetup, getChecklist } from '#contract/administration/setup'
import { putClerks } from '#contract/membership/dues'
import { decidePostBatch, listPostBatches } from '#contract/portal/postBatches'
import { followReport, putReport } from '#contract/public-services/reports'
import { agencies } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import { sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { importFile } from '../../../test/drivers/importFile.ts'
import { deskAt } from '../../../test/fixtures/offices.ts'

let testApp: TestApp
let admin: Person
let security: Person
let params: { organisationId: string }

beforeAll(async () => {
  testApp = await createTestApp([
    { name: '县委', kind: 'LOCAL_COMMITTEE', above: null, county: '430121' },
    { name: '机关支部', kind: 'BRANCH', above: '县委', county: '430121' },
  ])
  await testApp.inside(async (ctx) => {
    await putAreas(ctx, ['430121'], '43')
    await agencies.seed?.(ctx, testApp.app.services)
  })
  admin = await testApp.signIn('ORG_DEPARTMENT', '县委')
  security = await testApp.signIn('SECURITY_ADMIN', '县委')
  params = { organisationId: testApp.node('县委').id }
})
afterAll(() => testApp.close())

const readItem = async (name: string) => (await security.call(getChecklist, { params })).items.find(({ key }) => key === name)

test('two administrators are told which work lacks which post, and can still finish the set-up', async () => {
  const item = await readItem('workflows')
  expect(item?.state).toBe('ADVISED')
  expect(item?.detail.zh).toMatch(/^县委缺少1名审批人：双人复核/m)
  expect(item?.detail.zh).toMatch(/^县委缺少2名内容审核员：.*资讯/m)
  expect(item?.detail.zh.match(/名(审批人|内容审核员)/g)).toHaveLength(2)
  await admin.call(finishSetup, { params })
})

test('the narrow posts are imported and activated, and close the committee’s gaps', async () => {
  const staff = ['审批人', '内容审核员', '内容审核员', '内容编辑'].map((post, n) => [`${'赵钱孙李'[n]}明`, `1990000070${n}`, '县委', post])
  await importFile(testApp, admin, {
    kind: 'posts',
    into: testApp.node('县委'),
    file: [['姓名', '手机号', '所在党组织', '岗位'], ...staff],
  })
  const [batch] = (await security.call(listPostBatches)).items
  await security.call(decidePostBatch, { params: { postBatchId: batch?.id ?? '' }, body: { approved: true } })

  const people = (await admin.call(listActivationPeople)).items.filter(({ name }) => staff.some((row) => row[0] === name))
  const { slips } = await withApproval(security, () =>
    admin.call(issueActivationCodes, { body: { personIds: people.map(({ id }) => id) } }),
  )
  for (const [name, phone = '', , post] of staff) {
    const code = slips.find((slip) => slip.name === name)?.code ?? ''
    const { posts } = await testApp.stranger.call(activate, {
      body: { phone, code, password: 'xiangjiang-bei-qu-7', deviceId: randomUUID() },
    })
    expect(posts).toMatchObject([{ roleName: { zh: post } }])
  }
  expect((await readItem('workflows'))?.detail.zh).not.toContain('县委缺少')
})

test('a branch without a dues clerk is counted until it has one', async () => {
  expect((await readItem('duesClerks'))?.detail.zh).toMatch(/^1 个党支部.*银行流水/)
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '机关支部')
  await secretary.call(putClerks, {
    params: { organisationId: testApp.node('机关支部').id },
    body: { day: 10, clerks: [secretary.accountId] },
  })
  expect((await readItem('duesClerks'))?.state).toBe('DONE')
})

const county = '430121000000'

test('a reporter is told that the office has no staff, until it has', async () => {
  const token = { params: { tokenId: randomUUID() }, secret: randomUUID() }
  const { code: areaCode } = await testApp.inside((ctx) =>
    ctx.get(sql<{ code: string }>`select min(code) as code from areas.area where code like '430121%' and code not like '%000'`),
  )
  await testApp.stranger.call(putReport, { params: token.params, body: { secret: token.secret, what: '路灯不亮', areaCode } })
  const readStatus = async () => (await testApp.stranger.call(followReport, token)).now?.zh
  expect.soft(await readStatus()).toMatch(/前办理。.*暂无工作人员/)
  await deskAt(testApp, '周办事', county, 'ANY')
  expect(await readStatus()).toMatch(/前办理。$/)
})

test('the discipline office, the government and a branch’s recorder are named until the guide’s staff is complete', async () => {
  await deskAt(testApp, '吴负责', county, 'ANY', 'AGENCY_HEAD')
  const item = await readItem('workflows')
  expect(item?.state).toBe('ADVISED')
  for (const line of [/信访室缺少1名.*办事员：检举控告/, /人民政府缺少1名.*负责人/, /机关支部缺少支部记录人/])
    expect(item?.detail.zh).toMatch(line)
  await deskAt(testApp, '郑信访', county, 'DISCIPLINE')
  await deskAt(testApp, '王负责', county, undefined, 'AGENCY_HEAD')
  await testApp.signIn('RECORDER', '机关支部')
  expect((await readItem('workflows'))?.detail.zh).toBe('本级各项审核、审批均有人办理。')
})
