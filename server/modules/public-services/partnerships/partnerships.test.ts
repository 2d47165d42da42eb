/** Tests wishes (微心愿) from posting to result, and the lists of 共建共驻. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { getCaseFile, getMyCaseFile } from '#contract/core/caseDocuments'
import { getCase, moveMyCase, openMyCase, revealCase } from '#contract/core/cases'
import { getShown, getShownFile, listShown } from '#contract/core/publicCases'
import { putEntry } from '#contract/directory/registers'
import { listNotifications } from '#contract/portal/notifications'
import { claimWish, listPartnerships, listResources, listWishes } from '#contract/public-services/partnerships'
import { catchUp, setClock } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { uploadPicture } from '../../../test/drivers/news.ts'
import { type Desk, deskAt, deskOf, nodeAnswer, seedOffices } from '../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { smallTree } from '../../../test/harness/tree.ts'

const county = '532530'
const personal = { contact: '杨春梅', phone: '19900008801', address: '东区3栋201' }
const anyPersonal = new RegExp(Object.values(personal).join('|'))
let testApp: TestApp, resident: Person
let community: Desk, town: Desk, school: Desk, housing: Desk, distant: Desk

const signInAt = async (name: string) =>
  deskOf(await testApp.signIn(name.endsWith('党委') ? 'COMMITTEE_ADMIN' : 'BRANCH_SECRETARY', name), testApp.node(name).id)

beforeAll(async () => {
  testApp = await createTestApp([
    ...smallTree,
    { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '甲县委', county, areaCode: '532530102000' },
    { name: '社区党委', kind: 'GRASSROOTS_COMMITTEE', above: '镇党委', county, areaCode: '532530102201' },
    { name: '邻村党支部', kind: 'BRANCH', above: '镇党委', county, areaCode: '532530102202' },
    { name: '学校党支部', kind: 'BRANCH', above: '甲县委', county },
    { name: '外县党支部', kind: 'BRANCH', above: smallTree[0]?.name ?? '', county: '530602' },
  ])
  await seedOffices(testApp)
  community = await signInAt('社区党委')
  town = await signInAt('镇党委')
  school = await signInAt('学校党支部')
  distant = await signInAt('外县党支部')
  housing = await deskAt(testApp, '赵住建', `${county}000000`, 'HOUSING')
})
beforeEach(async () => {
  resident = await testApp.signIn('MEMBER', '甲村党支部')
})
afterAll(() => testApp.close())

const wishAnswers = async (what = '想要一盏台灯') => ({ community: await nodeAnswer(testApp, community.organisationId), what, ...personal })
const postRequest = async (what?: string) => ({
  params: { caseId: randomUUID() },
  body: { procedure: 'wish', version: 1, answers: await wishAnswers(what) },
})
async function publishWish(what = '想要一盏台灯', kind = 'GOODS') {
  const { id } = await resident.call(openMyCase, await postRequest(what))
  await community.take(id, 'publish', { what, kind })
  return id
}
const claimRequest = ({ organisationId }: Desk, caseId: string) => ({ params: { organisationId, caseId, claimId: randomUUID() } })
const claim = (desk: Desk, caseId: string) => desk.person.call(claimWish, claimRequest(desk, caseId))
const onBoard = async (caseId: string) =>
  (await testApp.stranger.call(listWishes, { query: { county } })).items.find(({ id }) => id === caseId)
const listAt = ({ person, organisationId }: Desk, query = {}) => person.call(listPartnerships, { params: { organisationId }, query })
const withdraw = (caseId: string) =>
  resident.call(moveMyCase, { params: { caseId, entryId: randomUUID() }, body: { step: 'withdraw', seen: 1 } })

test('a wish is public only after review, and a unit sees the contact only after claiming @main', async () => {
  const { id: caseId } = await resident.call(openMyCase, await postRequest('杨春梅想要台灯'))
  expect(await onBoard(caseId)).toBeUndefined()
  expect((await school.person.refusal(claimWish, claimRequest(school, caseId))).code).toBe('NOT_FOUND')
  expect(await community.waiting()).toContain('微心愿：待审核')
  for (const what of ['杨 春梅想要台灯', '台灯，电话138-0000-1111', '送到东区3栋201'])
    expect(await community.refused(caseId, 'publish', { what, kind: 'GOODS' })).toBe('body.answers.what')
  await community.take(caseId, 'publish', { what: '想要台灯', kind: 'GOODS' })
  expect(await community.waiting()).not.toContain('微心愿：待审核')
  const views = [
    await onBoard(caseId),
    await listAt(school),
    await testApp.stranger.call(getShown, { params: { caseId } }),
    await testApp.stranger.call(listShown, { query: {} }),
  ]
  for (const view of views) expect(JSON.stringify(view)).toContain('想要台灯')
  expect(JSON.stringify(views)).not.toMatch(anyPersonal)
  const params = { organisationId: school.organisationId, caseId }
  expect((await school.person.refusal(getCase, { params })).code).toBe('NOT_FOUND')
  await claim(school, caseId)
  expect((await school.person.call(getCase, { params })).entries[0]?.answers).toMatchObject(personal)
  await withdraw(caseId)
})

test('withdrawing a claimed wish removes it from the board, ends the task and tells the unit', async () => {
  const caseId = await publishWish()
  await claim(housing, caseId)
  expect(await housing.waiting()).toContain('微心愿：已认领')
  await withdraw(caseId)
  expect(await onBoard(caseId)).toBeUndefined()
  expect(await housing.waiting()).toEqual([])
  expect(JSON.stringify(await housing.person.call(listNotifications))).toContain('无需继续办理')
})

test('one of two simultaneous claims wins, a retry counts once, and a released wish can be claimed again', async () => {
  const caseId = await publishWish()
  const attempts = [school, housing].map((desk) => ({ desk, request: claimRequest(desk, caseId) }))
  const send = async () =>
    (await Promise.allSettled(attempts.map(({ desk, request }) => desk.person.call(claimWish, request)))).map(({ status }) => status)
  const statuses = await send()
  expect(statuses.toSorted()).toEqual(['fulfilled', 'rejected'])
  expect(await send()).toEqual(statuses)
  const [winner, loser] = statuses[0] === 'fulfilled' ? [school, housing] : [housing, school]
  expect((await loser.person.refusal(claimWish, claimRequest(loser, caseId))).detail).toContain('已由')
  await winner.take(caseId, 'release', { reason: '人手不够' })
  expect(await onBoard(caseId)).toMatchObject({ stage: 'OPEN', unitName: '' })
  const former = { params: { organisationId: winner.organisationId, caseId }, purpose: '核对' }
  expect(JSON.stringify(await winner.person.call(getCase, former))).not.toMatch(anyPersonal)
  expect((await winner.person.refusal(revealCase, former)).code).toBe('NOT_ALLOWED')
  expect(await winner.refused(caseId, 'claim')).toContain('其他部门')
  await claim(loser, caseId)
  expect(await winner.refused(caseId, 'finish', { result: '已办' })).toContain('其他部门')
})

test('the resident sees the photos at once, and the board only after the community confirms them', async () => {
  const caseId = await publishWish()
  await claim(school, caseId)
  const fileId = await uploadPicture(school.person)
  const result = { result: '台灯已送到', photos: [{ fileId, name: '台灯.png', mediaType: 'image/png' }] }
  const params = { caseId, fileId }
  await school.take(caseId, 'finish', result)
  expect((await resident.ask(getMyCaseFile, { params })).status).toBe(200)
  expect((await testApp.stranger.ask(getShownFile, { params })).status).toBe(404)
  await community.take(caseId, 'rework', { reason: '灯不亮' })
  expect(await onBoard(caseId)).toMatchObject({ result: '', photos: [] })
  await school.take(caseId, 'finish', result)
  await community.take(caseId, 'confirm', { consent: true })
  expect(await onBoard(caseId)).toMatchObject({ ...result, stage: 'DONE', unitName: '学校党支部' })
  expect((await testApp.stranger.ask(getShownFile, { params })).status).toBe(200)
  expect((await listAt(town, { list: 'projects', stage: 'DONE' })).items).toMatchObject([{ id: caseId, openAt: community.organisationId }])
})

test('a unit that was taken off a wish sees nothing that is added afterwards', async () => {
  const caseId = await publishWish()
  await claim(school, caseId)
  await community.take(caseId, 'release', { reason: '改由其他单位办理' })
  const other = await signInAt('邻村党支部')
  await claim(other, caseId)
  const fileId = await uploadPicture(other.person)
  await other.take(caseId, 'finish', { result: '台灯已送到', photos: [{ fileId, name: '台灯.png', mediaType: 'image/png' }] })
  await community.take(caseId, 'confirm', { consent: false })
  const read = async (desk: Desk) => {
    const params = { organisationId: desk.organisationId, caseId }
    const { state, entries } = await desk.person.call(getCase, { params })
    const { status } = await desk.person.ask(getCaseFile, { params: { ...params, fileId } })
    const row = (await listAt(desk, { list: 'projects' })).items.find(({ id }) => id === caseId)
    return { state, last: entries.at(-1)?.step, status, result: row?.result }
  }
  expect(await read(school)).toEqual({ state: 'OVER', last: 'release', status: 404, result: '' })
  expect(await read(other)).toEqual({ state: 'OVER', last: 'confirm', status: 200, result: '台灯已送到' })
})

test('a community enters a wish only for its own residents, and is notified of the claim', async () => {
  await expect((await signInAt('邻村党支部')).open('wish', await wishAnswers())).rejects.toThrow('本辖区')
  const caseId = await community.open('wish', await wishAnswers())
  await community.take(caseId, 'publish', { what: '想要一盏台灯', kind: 'GOODS' })
  await claim(school, caseId)
  await catchUp(testApp.app.jobsPool, testApp.app.projections)
  expect(JSON.stringify(await community.person.call(listNotifications))).toContain(`/cases/${caseId}?of=${community.organisationId}`)
})

test('a unit of another county claims only with an agreement', async () => {
  const caseId = await publishWish()
  expect((await listAt(distant)).items).toEqual([])
  expect((await distant.person.refusal(claimWish, claimRequest(distant, caseId))).code).toBe('NOT_FOUND')
  const terms = { contact: '何志坚', terms: '结对帮扶', until: addDays(dayOf(new Date()), 300) }
  await community.take(await distant.open('co-building', { ...terms, community: (await wishAnswers()).community }), 'agree')
  expect((await listAt(town, { list: 'agreements' })).items).toMatchObject([
    { unitName: '外县党支部', title: '结对帮扶', until: terms.until },
  ])
  expect((await listAt(distant)).items).toMatchObject([{ id: caseId, mayClaim: true, openAt: null }])
  await claim(distant, caseId)
})

test('needs are filtered and paged, and a resident has at most four wishes', async () => {
  for (const what of ['修水管', '修电灯', '修门窗']) await publishWish(what, 'REPAIR')
  await publishWish('修剪头发', 'CARE')
  expect((await resident.refusal(openMyCase, await postRequest())).fields[0]?.message).toContain('4个')
  const query = { q: '修', category: 'REPAIR', limit: 2 }
  const first = await listAt(town, query)
  const second = await listAt(town, { ...query, cursor: first.next })
  expect([...first.items, ...second.items].map(({ title }) => title).toSorted()).toEqual(['修水管', '修电灯', '修门窗'])
  expect(second.next).toBeNull()
})

test('a community sees the resources of its county', async () => {
  const params = { organisationId: school.organisationId, register: 'resources', entryId: randomUUID() }
  await school.person.call(putEntry, { params, body: { answers: { name: '操场', kind: 'SPACE', times: ['WEEKEND'] } } })
  const find = async ({ person, organisationId }: Desk, time: string) =>
    (await person.call(listResources, { params: { organisationId }, query: { time } })).items
  expect(await find(community, 'WEEKEND')).toMatchObject([{ name: '操场', unitName: '学校党支部', isWithin: false }])
  expect(await find(community, 'EVENING')).toEqual([])
  expect(await find(distant, 'WEEKEND')).toEqual([])
})

test('an unclaimed wish becomes a task of the community, which fulfils it', async () => {
  const caseId = await publishWish()
  setClock(new Date(Date.now() + 45 * 86_400_000))
  await runJobToEnd(testApp.app, 'cases.keepTime')
  community = await signInAt('社区党委')
  expect((await community.waiting()).join()).toContain('待社区办理')
  await community.take(caseId, 'fulfil', { result: '已送到', consent: true })
  expect(await onBoard(caseId)).toMatchObject({ stage: 'DONE', unitName: '社区党委' })
})
