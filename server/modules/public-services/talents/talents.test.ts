/** Tests a county's talent work: the pool, its own programmes, employers' needs, expert visits and the overview. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getCase, listOpenable, openMyCase, takeStep } from '#contract/core/cases'
import { listChoices } from '#contract/core/publicCases'
import { getEntry, listEntries, putEntries, putEntry, undoEntries } from '#contract/directory/registers'
import { getTalentOverview } from '#contract/public-services/talents'
import { sql } from '#platform'
import { addDays, checkCharacter, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { importFile, undoFile } from '../../../test/drivers/importFile.ts'
import { voidOwnStep } from '../../../test/drivers/corrections.ts'
import { type Desk, deskAt, deskOf, readLatestDocument, seedOffices } from '../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { applyAsTalent, checkTalent, talentDesks } from '../../../test/drivers/talent.ts'

const today = dayOf(new Date())
const year = Number(today.slice(0, 4))
let testApp: TestApp
let county: Desk
let otherCounty: Desk
let employer: Desk
let applicant: Person

const signInAt = async (name: string) =>
  deskOf(await testApp.signIn('ORG_DEPARTMENT', name, { name: `${name}干部` }), testApp.node(name).id)

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  county = await signInAt('甲县委')
  otherCounty = await signInAt('乙县委')
  employer = await deskAt(testApp, '赵卫健', '532530000000', 'HEALTH')
  applicant = await testApp.signIn('MEMBER', '甲村党支部', { name: '申报人' })
})
afterAll(() => testApp.close())

const poolParams = ({ organisationId } = county) => ({ organisationId, register: 'talents' })
const search = async (q: string, desk = county) =>
  (await desk.person.call(listEntries, { params: poolParams(desk), query: { q } })).items.map(({ answers }) => answers)
const choicesOf = async (person: Person, code: string, field: string, query = {}) =>
  (await person.call(listChoices, { params: { code, field }, query })).items.map(({ entryId, name, organisationId }) => ({
    entryId,
    name,
    organisationId,
  }))

const programmeRequest = (name: string, more = {}) => ({
  params: { organisationId: county.organisationId, register: 'talent-programmes', entryId: randomUUID() },
  body: { answers: { name, firstDay: today, lastDay: today, places: 5, conditions: '工作满3年', support: '补助1万元', ...more } },
})
async function addProgramme(name: string, more = {}) {
  const { id, organisationId } = await county.person.call(putEntry, programmeRequest(name, more))
  return { entryId: id, name, organisationId }
}

function applicationRequest(programme: object, name: string, born: number) {
  const digits = `530000${born}0101001`
  const person = { name, identityNumber: `${digits}${checkCharacter(digits)}`, phone: '' }
  const answers = { programme, person, unit: '县农技站', field: 'AGRICULTURE', education: '2', work: '推广草果种植' }
  return { params: { caseId: randomUUID() }, body: { procedure: 'talent-programme', version: 1, answers } }
}
async function applyAndAccept(programme: object, name: string, born: number): Promise<string> {
  const { id } = await applicant.call(openMyCase, applicationRequest(programme, name, born))
  await county.take(id, 'accept')
  return id
}
const decision = { decision: '人才办〔2026〕1号' }

test('an imported pool is searched by several terms and counted in the overview @main', async () => {
  const people = [
    { name: '白医生', born: `${year - 35}`, unit: '县医院', level: 'PROVINCIAL', field: 'HEALTH', education: '1' },
    { name: '安农艺', born: `${year - 36}`, unit: '县农技站', level: 'COUNTY', field: 'AGRICULTURE' },
    { name: '无年份', born: '八五年', unit: '县医院', level: 'COUNTY', field: 'HEALTH' },
  ]
  const { verdicts } = await county.person.call(putEntries, {
    params: { ...poolParams(), batchId: randomUUID() },
    body: { trial: false, asks: Object.keys(people[0] ?? {}), rows: people.map((answers) => ({ answers })) },
  })
  expect(verdicts.map(({ verdict, why }) => why?.zh ?? verdict)).toEqual(['added', 'added', '出生年份：请填写年份，如2026'])
  expect([await search('医疗卫生 研究生'), await search('医疗卫生，研究生')]).toEqual([[people[0]], [people[0]]])
  const overviewAt = ({ person, organisationId }: Desk) => person.call(getTalentOverview, { params: { organisationId } })
  const { by } = await overviewAt(await signInAt('省委'))
  expect(Object.values(by).map((rows) => rows.map(({ words, count }) => `${words.zh} ${count}`).join())).toEqual([
    '省级 1,县级 1',
    '农业农村 1,医疗卫生 1',
    '研究生 1,未填写 1',
    '35岁及以下 1,36至45岁 1',
    '甲县委 2',
  ])
  expect((await overviewAt(otherCounty)).people).toBe(0)
})

test('only the committee and its superiors read a pool, and each read is audited', async () => {
  const [{ entryId } = { entryId: '' }] = await choicesOf(county.person, 'expert-visit', 'expert')
  await county.person.call(getEntry, { params: { ...poolParams(), entryId } })
  const member = await testApp.signIn('MEMBER', '甲县委', { name: '机关党员' })
  for (const person of [otherCounty.person, employer.person, applicant, member]) {
    expect((await person.refusal(listEntries, { params: poolParams(), query: {} })).code).toMatch(/NOT_FOUND|NOT_ALLOWED/)
    expect(await choicesOf(person, 'expert-visit', 'expert')).toEqual([])
  }
  const branch = deskOf(await testApp.signIn('BRANCH_SECRETARY', '甲村党支部'), testApp.node('甲村党支部').id)
  expect((await branch.person.refusal(listEntries, { params: poolParams(branch), query: {} })).code).toBe('NOT_FOUND')
  const audited = sql<{
    operation: string
  }>`select operation from platform.audit where operation in (${listEntries.id}, ${getEntry.id}) and row_count > 0 order by 1`
  const rows = await testApp.inside((ctx) => ctx.query(audited))
  expect(rows.map(({ operation }) => operation)).toEqual([getEntry.id, listEntries.id, listEntries.id, listEntries.id])
})

test('a programme takes applications only within its period, and one per person', async () => {
  const reversed = await county.person.refusal(putEntry, programmeRequest('颠倒', { lastDay: addDays(today, -1) }))
  expect(reversed.fields[0]?.path).toBe('body.answers.lastDay')
  const open = await addProgramme('实用人才')
  const past = await addProgramme('去年的项目', { firstDay: addDays(today, -9), lastDay: addDays(today, -1) })
  const future = await addProgramme('明年的项目', { firstDay: addDays(today, 1), lastDay: addDays(today, 9) })
  expect(await choicesOf(applicant, 'talent-programme', 'programme')).toEqual([open])
  for (const programme of [past, future])
    expect(JSON.stringify(await applicant.refusal(openMyCase, applicationRequest(programme, '王一', 1980)))).toContain('申报期为')
  const { id } = await applicant.call(openMyCase, applicationRequest(open, '王一', 1980))
  expect(await county.waiting()).toEqual(['申报本地人才项目：待资格审核'])
  expect((await applicant.refusal(openMyCase, applicationRequest(open, '王一', 1980))).fields[0]?.path).toBe('body.answers.person')
  await county.take(id, 'reject', { reason: '工作未满3年' })
  expect(await search('王一')).toEqual([])
})

test('two awards at once cannot exceed the places, and a full programme takes no application', async () => {
  const programme = await addProgramme('一个名额', { places: 1 })
  const ids = [await applyAndAccept(programme, '争甲', 1981), await applyAndAccept(programme, '争乙', 1982)]
  const award = (caseId: string) =>
    county.person.ask(takeStep, {
      params: { organisationId: county.organisationId, caseId, entryId: randomUUID() },
      body: { step: 'award', seen: 99, answers: decision },
    })
  const statuses = (await Promise.all(ids.map(award))).map(({ status }) => status)
  expect(statuses.filter((status) => status < 300)).toHaveLength(1)
  const late = ids[statuses.findIndex((status) => status >= 300)] ?? ''
  expect(await county.refused(late, 'award', decision)).toBe('body.answers.decision')
  await county.take(late, 'reject', { reason: '名额已满' })
  expect(await search('一个名额')).toHaveLength(1)
  expect(await choicesOf(applicant, 'talent-programme', 'programme', { q: '一个名额' })).toEqual([])
  expect(JSON.stringify(await applicant.refusal(openMyCase, applicationRequest(programme, '争丙', 1983)))).toContain('名额已满')
})

test('an award extends the entry of a known person, and adds a namesake separately', async () => {
  const programme = await addProgramme('名医工作室')
  for (const born of [year - 35, 1970]) {
    const id = await applyAndAccept(programme, '白医生', born)
    await county.take(id, 'award', decision)
    expect(await readLatestDocument(testApp, applicant, id)).toMatch(/入选“名医工作室”.*补助1万元/s)
  }
  expect(await search('白医生')).toMatchObject([
    { name: '白医生', level: 'PROVINCIAL', unit: '县医院', awards: '名医工作室' },
    { name: '白医生（1970）', level: 'COUNTY', unit: '县农技站', gender: '1', born: '1970', awards: '名医工作室' },
  ])
})

test("an agency's need goes to its county, which proposes people of that field first", async () => {
  const id = await employer.open('talent-need', {
    position: '儿科医生',
    field: 'HEALTH',
    people: 1,
    requirements: '主治医师',
    telephone: '0873-5221234',
  })
  expect([await county.waiting(), await otherCounty.waiting()]).toEqual([['人才需求：待推荐人选'], []])
  const countOpen = async () =>
    (await county.person.call(getTalentOverview, { params: { organisationId: county.organisationId } })).openNeeds
  expect(await countOpen()).toBe(1)
  const [candidate] = await choicesOf(county.person, 'talent-need', 'candidate', { caseId: id })
  expect(candidate?.name).toBe('白医生')
  await county.take(id, 'match', { candidate, introduction: '本人有意向' })
  expect(await employer.waiting()).toEqual(['人才需求：对接中'])
  const seen = await employer.person.call(getCase, { params: { organisationId: employer.organisationId, caseId: id } })
  expect(JSON.stringify(seen)).toMatch(/"employer":"金平县卫生健康局"/)
  expect(JSON.stringify(seen)).toContain('白医生')
  await employer.take(id, 'fill', { outcome: '已签约' })
  expect(await countOpen()).toBe(0)
})

test('an agency files a need in the name of a company', async () => {
  const need = { position: '选矿工程师', field: 'INDUSTRY', people: 1, requirements: '本科', telephone: '0873-5221234' }
  const caseId = await employer.open('talent-need', { ...need, employer: '金平矿业公司' })
  const seen = await county.person.call(getCase, { params: { organisationId: county.organisationId, caseId } })
  expect(JSON.stringify(seen)).toContain('"employer":"金平矿业公司"')
  await county.take(caseId, 'close', { reason: '暂无人选' })
})

test('undoing an import keeps the expert of a visit', async () => {
  const file = [
    ['姓名', '出生年份', '工作单位', '人才层次', '专业领域'],
    ['下乡甲', '1980', '县农技站', '县级', '农业农村'],
    ['下乡乙', '1981', '县农技站', '县级', '农业农村'],
  ]
  const { id } = await importFile(testApp, county.person, {
    kind: 'registers',
    variant: 'talents',
    into: { id: county.organisationId },
    file,
  })
  const [expert] = await choicesOf(county.person, 'expert-visit', 'expert', { q: '下乡甲' })
  const visit = await county.open('expert-visit', { subject: '香蕉防病', expert, host: '合作社', day: today })
  expect((await undoFile(testApp, county.person, id)).outcomes).toEqual(['kept', 'undone'])
  expect(await search('下乡')).toMatchObject([{ name: '下乡甲' }])
  await county.take(visit, 'cancel', { reason: '改期' })
})

test("a visit needs an expert from the committee's own pool, and its result cannot precede its day", async () => {
  const [expert] = await choicesOf(county.person, 'expert-visit', 'expert', { q: '安农艺' })
  const plan = { subject: '草果防病', expert, host: '草果合作社', day: addDays(today, 3) }
  await expect(otherCounty.open('expert-visit', plan)).rejects.toThrow(/expert/)
  const id = await county.open('expert-visit', plan)
  expect(await county.waiting()).toEqual(['专家服务：待登记成效'])
  const result = { people: 40, result: '培训40人' }
  expect(await county.refused(id, 'record', result)).toBe('body.answers.result')
  await county.take(id, 'change', { ...plan, day: today })
  await county.take(id, 'record', result)
  const params = { organisationId: county.organisationId }
  expect((await county.person.call(getTalentOverview, { params })).visitsThisYear).toBe(1)
  const branch = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const { codes } = await branch.call(listOpenable, { params: { organisationId: testApp.node('甲村党支部').id } })
  expect([codes.includes('talent-need'), codes.includes('expert-visit')]).toEqual([true, false])
})

test("a provincial award adds the person to their county's pool", async () => {
  const desks = await talentDesks(testApp)
  const id = await applyAsTalent(testApp, desks, applicant, '李医生', 1)
  await checkTalent(desks, id)
  const officer = (name: string, role?: 'AGENCY_HEAD') => deskAt(testApp, name, '530000000000', 'LABOUR', role)
  await (await officer('李省人社')).take(id, 'choose')
  await (await officer('吴省人社')).take(id, 'publish')
  // Ends the public notice.
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`update cases.entry set on_day = on_day - 20 where case_id = ${id}`)
    await ctx.query(sql`update cases.case set look_on = platform.today() where id = ${id}`)
  })
  await runJobToEnd(testApp.app, 'cases.keepTime')
  await (await officer('周厅长', 'AGENCY_HEAD')).take(id, 'award', decision)
  expect(await search('兴滇英才')).toMatchObject([{ name: '李医生', unit: '县人民医院儿科主任医师', level: 'PROVINCIAL', field: 'HEALTH' }])
})

test('places cannot fall below the awards, on the page, by import or by undoing an import', async () => {
  const programme = await addProgramme('两个名额', { places: 1 })
  const params = { organisationId: county.organisationId, register: 'talent-programmes' }
  const importPlaces = (places: number, batchId = randomUUID()) =>
    county.person.call(putEntries, {
      params: { ...params, batchId },
      body: { trial: false, asks: ['name', 'places'], rows: [{ answers: { name: programme.name, places } }] },
    })
  const batchId = randomUUID()
  await importPlaces(3, batchId)
  for (const born of [1961, 1962]) await county.take(await applyAndAccept(programme, '入选人', born), 'award', decision)
  const edit = (places: number) => ({
    params: { ...params, entryId: programme.entryId },
    body: { ...programmeRequest(programme.name, { places }).body, version: 1 },
  })
  expect((await county.person.refusal(putEntry, edit(1))).fields).toMatchObject([{ path: 'body.answers.places' }])
  expect((await importPlaces(1)).verdicts).toMatchObject([{ verdict: 'wrong' }])
  expect(await county.person.call(undoEntries, { params: { ...params, batchId } })).toEqual({ undone: 0, kept: 1 })
  await county.person.call(putEntry, edit(2))
})

test('a programme that has ended warns on its applications, and awards none until it is extended', async () => {
  const programme = await addProgramme('已停办')
  const caseId = await applyAndAccept(programme, '迟到', 1975)
  const { params, body } = programmeRequest(programme.name)
  const endOn = (until: string, version: number) =>
    county.person.call(putEntry, { params: { ...params, entryId: programme.entryId }, body: { ...body, until, version } })
  await endOn(addDays(today, -1), 0)
  const { warnings } = await county.person.call(getCase, { params: { organisationId: county.organisationId, caseId } })
  expect(warnings).toMatchObject([{ zh: expect.stringContaining('已结束') }])
  expect(await county.refused(caseId, 'award', decision)).toBe('body.answers.decision')
  await endOn(today, 1)
  await county.take(caseId, 'award', decision)
})

test('a child cannot apply to a programme', async () => {
  const request = applicationRequest(await addProgramme('青年人才'), '小宝', year - 4)
  expect((await applicant.refusal(openMyCase, request)).fields).toMatchObject([{ path: 'body.answers.person' }])
})

test('a voided award frees its place, and leaves the pool as it was before', async () => {
  const [first, second] = [await addProgramme('乡土人才', { places: 2 }), await addProgramme('产业带头人', { places: 1 })]
  const firstId = await applyAndAccept(first, '误甲', 1984)
  await county.take(firstId, 'award', decision)
  const before = await search('误甲')
  for (const name of ['误甲', '误乙']) {
    const id = await applyAndAccept(second, name, name === '误甲' ? 1984 : 1985)
    await county.take(id, 'award', decision)
    expect(await search('产业带头人')).toHaveLength(1)
    expect((await voidOwnStep(county, id)).state).toBe('ELIGIBLE')
  }
  expect([await search('误甲'), await search('误乙')]).toEqual([before, []])
  await voidOwnStep(county, firstId)
  expect(await search('误甲')).toEqual([])
})

test('a voided award leaves the pool entry that it shares with an awarded namesake', async () => {
  const programme = await addProgramme('同名项目')
  await county.take(await applyAndAccept(programme, '张伟', 1986), 'award', decision)
  const request = applicationRequest(programme, '张伟', 1986)
  const digits = '53000019860202001'
  request.body.answers.person.identityNumber = `${digits}${checkCharacter(digits)}`
  const { id } = await applicant.call(openMyCase, request)
  await county.take(id, 'accept')
  await county.take(id, 'award', decision)
  await voidOwnStep(county, id)
  expect(await search('张伟')).toMatchObject([{ awards: '同名项目' }])
})
