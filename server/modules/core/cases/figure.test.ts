/**
 * Tests disputed figures (数据纠错): the owner of the records corrects or explains the figure, and the next level makes the final decision.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { listNotifications } from '#contract/portal/notifications'
import { listChoices } from '#contract/core/publicCases'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { type Desk, deskOf, readLatestDocument } from '../../../test/fixtures/offices.ts'

const [branch, town, county] = ['甲村党支部', '甲镇党委', '甲县委']
let testApp: TestApp
let recorder: Desk
let committee: Desk
let above: Desk

beforeAll(async () => {
  testApp = await createTestApp()
  recorder = deskOf(await testApp.signIn('RECORDER', branch, { name: '白云芬' }), testApp.node(branch).id)
  committee = deskOf(await testApp.signIn('COMMITTEE_ADMIN', town, { name: '周丽萍' }), testApp.node(town).id)
  above = deskOf(await testApp.signIn('ORG_DEPARTMENT', county, { name: '杨志强' }), testApp.node(county).id)
})
afterAll(() => testApp.close())

const disputeRequest = async (who: Person, name: string) => {
  const choice = { params: { code: 'figure', field: 'place' }, query: { q: name } }
  const [chosen] = (await who.call(listChoices, choice)).items
  const { organisationName: _trail, ...found } = chosen ?? { entryId: testApp.node(name).id, name, organisationId: testApp.node(name).id }
  const answers = { place: found, figure: '主题党日，写着 0 场', should: '1 场，我参加了' }
  return { params: { caseId: randomUUID() }, body: { procedure: 'figure', version: 1, answers } }
}
const readOwnCase = (who: Person, caseId: string) => who.call(contract.getMyCase, { params: { caseId } })

test('when a superior disputes a figure, the branch corrects its records and the superior may still insist', async () => {
  const { id } = await above.person.call(contract.openMyCase, await disputeRequest(above.person, branch))
  expect(await recorder.waiting()).toEqual(['数据纠错：待核实'])
  await recorder.take(id, 'correct', { correction: '12月8日主题党日的记录补确认了' })
  expect(await readOwnCase(above.person, id)).toMatchObject({
    end: null,
    stateWords: { zh: '已更正' },
    steps: [{ step: 'insist' }],
  })
  expect(await readLatestDocument(testApp, above.person, id)).toMatch(
    /数据更正单.*现已更正：12月8日主题党日的记录补确认了。.*甲村党支部（盖章）/s,
  )
  await testApp.catchUp()
  expect((await above.person.call(listNotifications)).items.map(({ title }) => title.zh).join()).toContain('数据纠错')
})

test("a branch that disputes a township's figure gets an explanation and can appeal to the next level", async () => {
  const { id } = await recorder.person.call(contract.openMyCase, await disputeRequest(recorder.person, town))
  await committee.take(id, 'explain', { explanation: '还没有另一人确认，确认了才算' })
  const step = { params: { caseId: id, entryId: randomUUID() }, body: { step: 'insist', seen: 2 } }
  await recorder.person.call(contract.moveMyCase, step)
  expect(await above.waiting()).toEqual(['数据纠错：待上级复核'])
  await above.take(id, 'confirm', { explanation: '同镇里的说明' })
  expect(await readOwnCase(recorder.person, id)).toMatchObject({ end: 'refused' })
  expect(await readLatestDocument(testApp, recorder.person, id), 'signed by the checking office').toMatch(
    /数据核对说明.*同镇里的说明.*甲县委（盖章）/s,
  )
})

test("the superior checks a figure that is disputed by the branch's only recorder", async () => {
  const alone = await testApp.signIn('RECORDER', '乙村党支部', { name: '赵德明' })
  expect(await alone.call(contract.openMyCase, await disputeRequest(alone, '乙村党支部'))).toMatchObject({
    waitsFor: [{ name: { zh: town } }],
  })
  expect(await committee.waiting()).toEqual(['数据纠错：待核实'])
})

test('disputing a figure of an unrelated organisation is rejected', async () => {
  const refusal = await recorder.person.refusal(contract.openMyCase, await disputeRequest(recorder.person, '丙村党支部'))
  expect(refusal).toMatchObject({ fields: [{ path: 'body.answers.place' }] })
})
