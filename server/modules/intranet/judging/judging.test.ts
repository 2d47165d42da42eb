/** Tests that extranet applications are reviewed blind on the intranet, and that only the result is sent back. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { eraseCase, getMyCase, moveMyCase } from '#contract/core/cases'
import * as contract from '#contract/intranet/judging'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql } from '#platform'
import { transferPackages, pairZones } from '../../../test/drivers/exchange.ts'
import { deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { applyAsTalent, checkTalent, reviewAll, signInReviewer, type TalentDesks, talentDesks } from '../../../test/drivers/talent.ts'
import { afterRetention } from '../../../test/drivers/retention.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let extranet: TestApp
let intranet: TestApp
let desks: TalentDesks
let organisationId: string
let officer: Person
let head: Person
let reviewers: [Person, Person, Person, Person]

beforeAll(async () => {
  extranet = await createTestApp()
  intranet = await createTestApp([], { zone: 'intranet' })
  await seedOffices(extranet)
  await pairZones(extranet, intranet)
  desks = await talentDesks(extranet)
  const office = extranet.node('省委')
  organisationId = office.id
  officer = await intranet.signIn('PERSONNEL_OFFICER', office, { name: '杨干事' })
  head = await intranet.signIn('PERSONNEL_HEAD', office, { name: '何处长' })
  reviewers = [
    await signInReviewer(intranet, office, '陈一', '昆明医科大学'),
    await signInReviewer(intranet, office, '陈二', '大理大学'),
    await signInReviewer(intranet, office, '陈三', '云南省第一人民医院'),
    await signInReviewer(intranet, office, '陈四', '云南中医药大学'),
  ]
})
afterAll(() => Promise.all([extranet.close(), intranet.close()]))

const taskTitles = async (who: Person) =>
  (await who.call(listMyTasks)).items.flatMap(({ kind, title }) => (kind.startsWith('judging.') ? [title.zh] : []))
const reviewsOf = async (who: Person) => (await who.call(contract.listMyReviews, { params: { organisationId } })).items

async function submitApplication(name: string, n: number) {
  const applicant = await extranet.signIn('MEMBER', '丙村党支部', { name })
  const caseId = await applyAsTalent(extranet, desks, applicant, name, n)
  await checkTalent(desks, caseId)
  await transferPackages(extranet, intranet)
  const params = { organisationId, applicationId: caseId }
  const { text } = await officer.call(contract.getJudged, { params })
  const giving = (some: readonly Person[], reviewText = text) => ({
    params,
    body: { text: reviewText, reviewers: some.map(({ accountId }) => accountId) },
  })
  const own = () => applicant.call(getMyCase, { params: { caseId } })
  return { applicant, caseId, params, text, giving, own }
}

test('an application is checked on the extranet and reviewed blind on the intranet, and only its result returns @main', async () => {
  const [one, two, three, four] = reviewers
  const { caseId, params, text, giving, own } = await submitApplication('李春华', 1)
  const province = await deskAt(extranet, '李省人社', '530000000000', 'LABOUR')
  expect(await province.waiting(), 'extranet users cannot enter the result').toEqual([])
  expect([text, await taskTitles(officer)]).toEqual(['某某在某某十二年，看了六万名儿童', ['1份人才申报待分配专家']])

  const colleague = await signInReviewer(intranet, extranet.node('省委'), '周同事', '金平县人民医院')
  const refused = async (input: ReturnType<typeof giving>) => (await officer.refusal(contract.putReviewers, input)).fields[0]?.message
  expect(await refused(giving([one, two, colleague]))).toBe('周同事与申报人同一单位，请另选专家。')
  expect(await refused(giving([one, two, two]))).toBe('须至少3位专家，已选2位。')
  expect(await refused(giving([one, two, three], '李 春华看了六万名儿童'))).toBe('材料中仍含“李春华”，请改为“某某”或调整表述。')
  await officer.call(contract.putReviewers, giving([one, two, three]))
  expect(await taskTitles(one)).toEqual(['1份人才申报待评审'])

  await reviewAll(one, organisationId, 'FOR', '基层儿科难得')
  const [seat] = await reviewsOf(two)
  expect(JSON.stringify(seat)).not.toMatch(new RegExp(`李春华|人民医院|陈一|难得|${caseId}`))
  const others = { params: { organisationId, seatId: seat?.id ?? '' }, body: { verdict: 'FOR', opinion: '好' } } as const
  expect((await one.refusal(contract.putVerdict, others)).code).toBe('NOT_FOUND')
  expect((await one.refusal(contract.getJudged, { params })).code).toBe('NOT_ALLOWED')
  await reviewAll(two, organisationId, 'AGAINST', '没有论文')
  await three.call(contract.declareTies, { params: { organisationId }, body: { unit: '云南省第一人民医院', ties: '李春华' } })
  expect([await reviewsOf(three), await taskTitles(officer)], 'an expert with a conflict of interest is removed').toEqual([
    [],
    ['1份人才申报待分配专家'],
  ])
  expect((await head.refusal(contract.decideJudged, { params, body: { chosen: true } })).detail).toContain('现有2份')
  expect(await refused(giving([four], '另一份材料'))).toContain('不可修改')
  await officer.call(contract.putReviewers, giving([four]))
  await reviewAll(four, organisationId, 'FOR', '同意')

  expect(await taskTitles(head)).toEqual(['1份人才申报待审定'])
  expect(JSON.stringify(await officer.call(contract.getJudged, { params }))).not.toContain('没有论文')
  expect(JSON.stringify(await head.call(contract.getJudged, { params }))).toContain('没有论文')
  await head.call(contract.decideJudged, { params, body: { chosen: true } })
  await head.call(contract.decideJudged, { params, body: { chosen: true } })
  expect((await head.refusal(contract.decideJudged, { params, body: { chosen: false } })).code).toBe('WRONG_STATE')
  await transferPackages(intranet, extranet)
  await extranet.catchUp()
  const result = await own()
  expect(result.stateWords.zh).toBe('评审通过，待审核')
  expect(JSON.stringify(result)).not.toMatch(/陈一|难得|没有论文|何处长/)
  const notices = await extranet.inside((ctx) => ctx.query(sql`select * from platform.notification where href = ${`/cases/${caseId}`}`))
  expect(JSON.stringify(notices)).toContain('评审通过，待审核')
  await province.take(caseId, 'publish')
})

test('a withdrawn application is erased on the intranet, and a result already in transit is ignored', async () => {
  const [one, two, three] = reviewers
  const { applicant, caseId, params, giving, own } = await submitApplication('王秋实', 2)
  await officer.call(contract.putReviewers, giving([one, two, three]))
  for (const reviewer of [one, two, three]) await reviewAll(reviewer, organisationId, 'FOR', '同意')
  await applicant.call(moveMyCase, { params: { caseId, entryId: randomUUID() }, body: { step: 'giveUp', seen: 9 } })
  await head.call(contract.decideJudged, { params, body: { chosen: true } })
  await transferPackages(intranet, extranet)
  expect((await own()).stateWords.zh).toBe('已放弃（本年度不可再申报）')
  await transferPackages(extranet, intranet)
  expect(await head.call(contract.getJudged, { params })).toMatchObject({ state: 'WITHDRAWN', name: '', text: '' })
})

test('erasing a decided case on the extranet also erases the application and verdicts on the intranet', async () => {
  const { caseId, params, giving } = await submitApplication('张冬梅', 4)
  await officer.call(contract.putReviewers, giving(reviewers.slice(0, 3)))
  for (const reviewer of reviewers.slice(0, 3)) await reviewAll(reviewer, organisationId, 'AGAINST', '成果不足')
  await head.call(contract.decideJudged, { params, body: { chosen: false } })
  await transferPackages(intranet, extranet)
  const keeper = await deskAt(extranet, '吴厅长', '530000000000', 'LABOUR', 'AGENCY_HEAD')
  await afterRetention(extranet, caseId, () =>
    keeper.person.call(eraseCase, { params: { organisationId: keeper.organisationId, caseId }, purpose: '本人要求删除' }),
  )
  await transferPackages(extranet, intranet)
  expect(JSON.stringify(await head.call(contract.getJudged, { params }))).not.toMatch(/张冬梅|六万名|成果不足/)
})

test('an applicant cannot read their own application on the intranet, and the extranet head can recall it', async () => {
  const { caseId, params, own } = await submitApplication('何处长', 3)
  expect((await head.refusal(contract.getJudged, { params })).code).toBe('NOT_FOUND')
  expect((await head.call(contract.listJudged, { params: { organisationId }, query: {} })).items).toEqual([])
  const outside = await deskAt(extranet, '周厅长', '530000000000', 'LABOUR', 'AGENCY_HEAD')
  await outside.take(caseId, 'callBack', { reason: '内网停机' })
  await outside.take(caseId, 'turnDown')
  await transferPackages(extranet, intranet)
  expect([(await own()).stateWords.zh, await taskTitles(officer)]).toEqual(['未入选', []])
})

test('the office has a task to replace a reviewer whose post has ended', async () => {
  const { giving } = await submitApplication('刘夏雨', 5)
  const leaver = await signInReviewer(intranet, extranet.node('省委'), '陈五', '曲靖师范学院')
  await officer.call(contract.putReviewers, giving([...reviewers.slice(0, 2), leaver]))
  await intranet.inside(async (ctx) => {
    const { identity } = intranet.app.services
    for (const { id } of await identity.posts(ctx, leaver.accountId)) await identity.endPost(ctx, id)
  })
  expect(await taskTitles(officer)).toEqual(['1份人才申报待分配专家'])
  await officer.call(contract.putReviewers, giving(reviewers.slice(0, 3)))
  expect(await taskTitles(officer)).toEqual([])
})

test('a reviewer who joins the personnel office can only recuse themselves', async () => {
  const { giving } = await submitApplication('孙立秋', 6)
  const joiner = await signInReviewer(intranet, extranet.node('省委'), '陈六', '玉溪师范学院')
  await officer.call(contract.putReviewers, giving([...reviewers.slice(0, 2), joiner]))
  const post = { accountId: joiner.accountId, role: 'PERSONNEL_OFFICER', nodeId: organisationId } as const
  await intranet.inside((ctx) => intranet.app.services.identity.putPost(ctx, post))
  await expect(reviewAll(joiner, organisationId, 'FOR', '同意')).rejects.toThrow('回避')
  await reviewAll(joiner, organisationId, 'ASIDE', '')
  expect(await taskTitles(officer)).toEqual(['1份人才申报待分配专家'])
})

test('an assignment, a declaration and a verdict are not saved over newer ones', async () => {
  const reviewer = await signInReviewer(intranet, extranet.node('省委'), '陈五', '云南大学')
  const readOwn = () => reviewer.call(contract.listMyReviews, { params: { organisationId } })
  await expectNoLostUpdate({
    readVersion: async () => (await readOwn()).declaredVersion,
    save: (which, version) =>
      reviewer.ask(contract.declareTies, { params: { organisationId }, body: { unit: '云南大学', ties: `亲属${which}`, version } }),
  })
  const { params, giving } = await submitApplication('赵夏荷', 8)
  await expectNoLostUpdate({
    readVersion: async () => (await officer.call(contract.getJudged, { params })).assignmentVersion,
    save: (which, version) =>
      officer.ask(contract.putReviewers, {
        params,
        body: { ...giving([reviewer, reviewers[0], reviewers[1]], `第${which}稿`).body, version },
      }),
  })
  const seatId = (await readOwn()).items[0]?.id ?? ''
  await expectNoLostUpdate({
    readVersion: async () => (await readOwn()).items[0]?.version,
    save: (which, version) =>
      reviewer.ask(contract.putVerdict, { params: { organisationId, seatId }, body: { verdict: 'FOR', opinion: `意见${which}`, version } }),
  })
})
