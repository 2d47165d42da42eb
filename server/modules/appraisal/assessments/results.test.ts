/**
 * A county assesses three units, from settled scores to the archive. The tests run in order and share state.
 *
 * Only the recount test catches this mutation: rounding a panel's mean down.
 */
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { z } from 'zod'
import type { Scheme } from '#contract/appraisal/assessments'
import { getCase, listOpenable, openCase, takeStep } from '#contract/core/cases'
import { listNotifications } from '#contract/portal/notifications'
import * as contract from '#contract/appraisal/results'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { listPostHolders, onBehalfOf, insert, setClock, sql, transact } from '#platform'
import { insertTestAssessment, listVisibleTables } from '../../../test/drivers/assessment.ts'
import { holdThemeDay } from '../../../test/drivers/gathering.ts'
import { readPdf } from '../../../test/readers/pdf.ts'
import { recalculateResults } from '../../../test/readers/recount.ts'
import {
  acceptResult,
  submitAppeal,
  appealRequest,
  closeAndArchive,
  takeResultStep,
  findArchiveFaults,
  makeFinding,
  sendAllResults,
} from '../../../test/drivers/results.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

const rubric = [
  { from: 0, words: '作用不明显' },
  { from: 7000, words: '多数党员能带头' },
  { from: 9000, words: '急难任务都有党员在前' },
]
const scheme: z.output<typeof Scheme> = {
  indicators: [
    { code: '1', parent: null, name: '基础工作', kind: 'GROUP', weight: 0 },
    { code: '1.1', parent: '1', name: '主题党日', kind: 'RECORDS', weight: 2500, formula: 'gatherings' },
    { code: '1.2', parent: '1', name: '党费收缴', kind: 'RECORDS', weight: 1500, formula: 'duesCollected / duesMonths' },
    { code: '2', parent: null, name: '作用发挥', kind: 'RUBRIC', weight: 6000, rubric },
    { code: '3', parent: null, name: '被通报', kind: 'DEDUCTION', weight: 500 },
    { code: '4', parent: null, name: '受表彰', kind: 'BONUS', weight: 300 },
    { code: '5', parent: null, name: '重大事故', kind: 'VETO', weight: 0, atMost: 'AVERAGE' },
  ],
  bands: { GOOD: 9000, FAIRLY_GOOD: 8000, AVERAGE: 6000 },
  caps: { deductions: 1000, bonus: 200 },
}

let testApp: TestApp
/** County staff: one records findings, one releases results, one sat on the panel, one belongs to the first unit, one is uninvolved. */
let findingAuthor: Person, releaser: Person, panelist: Person, unitMember: Person, uninvolved: Person
let secretary: Person, recorder: Person, second: Person, town: Person, expert: Person
let experts: string[]
let office: { organisationId: string; assessmentId: string }
const sessions = { first: '', second: '', third: '' }
const units = { first: '甲村党支部', second: '乙村党支部', third: '甲镇党委' }
type Unit = keyof typeof units
const atOffice = (unit: Unit) => ({ organisationId: office.organisationId, sessionId: sessions[unit] })
const atUnit = (unit: Unit) => ({ organisationId: testApp.node(units[unit]).id, sessionId: sessions[unit] })
const readOwnResult = () => secretary.call(contract.getOwnResult, { params: atUnit('first') })
const tasksOf = async (who: Person, kind: string) => (await who.call(listMyTasks)).items.filter((task) => task.kind.startsWith(kind))
const titlesOf = async (who: Person, kind: string) => (await tasksOf(who, kind)).map(({ title }) => title.zh)
const setState = (unit: Unit, state: string) =>
  testApp.inside((ctx) => ctx.query(sql`update assessments.session set state = ${state} where id = ${sessions[unit]}`))

async function insertSession(assessmentId: string, unit: Unit, areaCode: string): Promise<string> {
  const [{ county }, { id: unitId, name: unitName, path }, id] = [testApp.node('甲县委'), testApp.node(units[unit]), randomUUID()]
  const seats = experts.map((accountId, n) => ({ county, sessionId: id, accountId, path, name: `专家${n + 1}`, chairs: n === 0 }))
  await testApp.inside(async (ctx) => {
    await ctx.query(insert('assessments.session', { county, id, assessmentId, unitId, unitName, areaCode, path }))
    await ctx.query(insert('assessments.seat', seats))
  })
  return id
}

async function settle(unit: Unit, measured: object, marks: readonly number[]): Promise<void> {
  const { county, path } = testApp.node('甲县委')
  const of = { county, sessionId: sessions[unit], path, turn: 1, reasons: { 2: '只给专家组看的话' } }
  const scores = marks.map((mark, n) => ({ ...of, id: randomUUID(), accountId: experts[n], marks: { 2: mark } }))
  await testApp.inside(async (ctx) => {
    await ctx.query(insert('assessments.score', scores))
    await ctx.query(
      sql`update assessments.session set state = 'SETTLED', measured = ${JSON.stringify(measured)} where id = ${sessions[unit]}`,
    )
  })
}

beforeAll(async () => {
  // A Monday, with no holiday for a month.
  setClock('2026-03-02T10:00:00+08:00')
  testApp = await createTestApp()
  const [head = '', keeper = '', member = '', specialist = ''] = await testApp.addMembers(units.first, 4)
  const inOffice = (name: string, more = {}) => testApp.signIn('ORG_DEPARTMENT', '甲县委', { name, ...more })
  ;[findingAuthor, releaser, panelist, uninvolved] = [
    await inOffice('何认定'),
    await inOffice('范反馈'),
    await inOffice('平评分'),
    await inOffice('傅复核'),
  ]
  unitMember = await inOffice('本单位', { memberId: member })
  secretary = await testApp.signIn('BRANCH_SECRETARY', units.first, { name: '李阿普', memberId: head })
  recorder = await testApp.signIn('RECORDER', units.first, { name: '白云芬', memberId: keeper })
  second = await testApp.signIn('BRANCH_SECRETARY', units.second, { name: '罗志明' })
  town = await testApp.signIn('COMMITTEE_ADMIN', units.third, { name: '周丽萍' })
  expert = await testApp.signIn('EXPERT', '甲县委', { name: '专家1', memberId: specialist })
  experts = [expert.accountId, panelist.accountId, randomUUID(), randomUUID(), randomUUID()]
  const planted = await testApp.inside(async (ctx) => {
    const first = await insertTestAssessment(ctx, testApp.node('甲县委'), testApp.node(units.first), experts, scheme)
    await ctx.query(sql`update assessments.assessment set state = 'BEGUN', title = '2025年度考核'`)
    await ctx.query(sql`update assessments.expert set post_id = ${expert.postId} where account_id = ${expert.accountId}`)
    return first
  })
  office = { organisationId: testApp.node('甲县委').id, assessmentId: planted.assessmentId }
  sessions.first = planted.sessionId
  sessions.second = await insertSession(office.assessmentId, 'second', '532530101000')
  sessions.third = await insertSession(office.assessmentId, 'third', '532530102000')
  await settle('first', { '1.1': 9166, '1.2': 10_000, gatherings: 11 }, [7013, 8022, 8531, 9100, 9917])
  await settle('second', { '1.1': 10_000, '1.2': null }, [9600, 9700, 9801, 9801])
})
afterAll(() => testApp.close())

describe('findings', () => {
  const findingRequest = (code: string, value: number, findingId = randomUUID()) => ({
    params: { ...atOffice('first'), findingId },
    body: { code, value, reason: '7月因台账不实被通报' },
  })

  test('are rejected for formula or rubric indicators, above the weight, or from a member of the unit @main', async () => {
    for (const [code, value, path] of [
      ['1.1', 100, 'body.code'],
      ['2', 100, 'body.code'],
      ['9', 100, 'body.code'],
      ['3', 501, 'body.value'],
      ['5', 2, 'body.value'],
    ] as const)
      expect(await findingAuthor.refusal(contract.putFinding, findingRequest(code, value))).toMatchObject({
        status: 400,
        fields: [{ path }],
      })
    expect(await unitMember.refusal(contract.putFinding, findingRequest('4', 300))).toMatchObject({ code: 'SAME_PERSON' })
  })

  test('count once when sent twice @main', async () => {
    const once = findingRequest('3', 400)
    await Promise.all([findingAuthor.call(contract.putFinding, once), findingAuthor.call(contract.putFinding, once)])
    expect(await findingAuthor.refusal(contract.putFinding, findingRequest('3', 300, once.params.findingId))).toMatchObject({
      code: 'ID_TAKEN',
    })
    expect((await releaser.call(contract.getResult, { params: atOffice('first') })).findings).toMatchObject([
      { value: 400, byName: '何认定' },
    ])
  })
})

describe('releasing results', () => {
  test('is a task for the office, which sees totals and bands by area; the unit sees nothing yet @main', async () => {
    expect(await tasksOf(releaser, 'assessments.tell')).toMatchObject([{ note: { zh: '甲村党支部、乙村党支部' } }])
    const { items } = await releaser.call(contract.listResults, { params: office })
    expect(items.map(({ unitName, state, band }) => [unitName, state, band])).toEqual([
      ['甲村党支部', 'READY', 'FAIRLY_GOOD'],
      ['乙村党支部', 'READY', 'GOOD'],
      ['甲镇党委', 'UNSETTLED', null],
    ])
    expect(items.map(({ total }) => total)).toEqual([8523, 9807, null])
    expect(await readOwnResult()).toMatchObject({ versions: [], mending: [] })
    expect(await secretary.refusal(contract.getOwnResultPaper, { params: atUnit('first') })).toMatchObject({ code: 'WRONG_STATE' })
  })

  test('is rejected before scores are settled, or if the result changed after the office read it @main', async () => {
    const only = (unit: Unit, seen: number) => ({ params: office, body: { units: [{ sessionId: sessions[unit], seen }] } })
    expect((await releaser.refusal(contract.tellResults, only('third', 0))).detail).toContain('甲镇党委的评分尚未确认')
    const { seen } = await releaser.call(contract.getResult, { params: atOffice('second') })
    await makeFinding(findingAuthor, atOffice('second'), '5', 1, '9月发生重大责任事故')
    expect(await releaser.refusal(contract.tellResults, only('second', seen))).toMatchObject({ code: 'STALE_VERSION' })
  })

  test('proposes no rectification for an item that the panel marked fairly good @main', async () => {
    const { draft } = await releaser.call(contract.getResult, { params: atOffice('first') })
    expect(draft?.lines.filter(({ toMend }) => toMend).map(({ code }) => code)).toEqual(['1.1', '3'])
  })

  test('gives the unit one version with a generated explanation for each line @main', async () => {
    const params = atOffice('first')
    const { draft, seen } = await releaser.call(contract.getResult, { params })
    expect(draft).toMatchObject({
      strengths: '党费收缴、作用发挥成效较好。',
      help: expect.stringContaining('作用发挥：力争做到“急难任务都有党员在前”'),
    })
    const body = { seen, strengths: '党费月月按时。', help: draft?.help ?? '', toMend: ['1.1', '2', '3'] }
    expect(await releaser.refusal(contract.tellResult, { params, body: { ...body, toMend: ['1.2'] } })).toMatchObject({ status: 400 })
    expect(await unitMember.refusal(contract.tellResult, { params, body })).toMatchObject({ code: 'SAME_PERSON' })
    await Promise.all([releaser.call(contract.tellResult, { params, body }), releaser.call(contract.tellResult, { params, body })])
    expect(await sendAllResults(releaser, office)).toBe(1)
    const { versions, state, appealUntil } = await readOwnResult()
    expect([state, appealUntil]).toEqual(['TOLD', '2026-03-09'])
    expect(versions).toMatchObject([{ number: 1, total: 8523, band: 'FAIRLY_GOOD', strengths: '党费月月按时。', byName: '范反馈' }])
    expect(versions[0]?.lines.map(({ sentence, reason }) => reason ?? sentence.zh)).toEqual([
      '25×91.66%＝22.92',
      '15×100%＝15',
      '5位专家，去掉最高分和最低分，平均51.31分（满分60分）',
      '7月因台账不实被通报',
      '无',
      '无',
    ])
    expect(await tasksOf(releaser, 'assessments.tell')).toEqual([])
    expect(await tasksOf(secretary, 'assessments.read')).toMatchObject([{ due: '2026-03-09', href: `/assessed/${sessions.first}` }])
    expect((await recorder.call(listNotifications)).items.map(({ title }) => title.zh)).toContain('2025年度考核的结果已反馈')
  })

  test('keeps the released total in the list, and names the level not reached as the problem', async () => {
    expect((await releaser.call(contract.listResults, { params: office })).items[0]).toMatchObject({ state: 'TOLD', total: 8523 })
    const [ofRecords, ofPanel] = (await readOwnResult()).mending.map(({ problem }) => problem.zh)
    expect(ofRecords).toBe('主题党日未达标，完成率为91.66%（已确认的会议和活动：11）')
    expect(ofPanel).toBe('5位专家，去掉最高分和最低分，平均51.31分（满分60分）。尚未做到“急难任务都有党员在前”')
  })

  test('reveals no individual mark in the API or PDF, and nothing to other units, including the parent', async () => {
    const { text } = readPdf((await secretary.call(contract.getOwnResultPaper, { params: atUnit('first') })) as Buffer)
    expect(text).toMatch(/甲村党支部：你单位的考核等次为“较好”，总分85\.23分.*党费月月按时.*2026年3月9日前.*7月因台账不实被通报/)
    expect(`${text}${JSON.stringify(await readOwnResult())}`).not.toMatch(
      /42\.08|48\.13|51\.19|70\.13|80\.22|85\.31|99\.17|\b(7013|8022|8531|9917)\b(?!-)|只给专家组|专家\d/,
    )
    for (const [who, organisationId] of [
      [second, atUnit('second').organisationId],
      [town, atUnit('third').organisationId],
      [town, atUnit('first').organisationId],
    ] as const)
      for (const operation of [contract.getOwnResult, contract.getOwnResultPaper, contract.getResult])
        expect([403, 404]).toContain((await who.ask(operation, { params: { organisationId, sessionId: sessions.first } })).status)
  })

  test("a request's transaction cannot update a result or delete a finding", async () => {
    const post = { id: releaser.postId, role: 'ORG_DEPARTMENT' as const, node: testApp.node('甲县委'), from: '2026-01-01', until: null }
    const changed = await transact(testApp.app.pool, (outer) =>
      outer.as(onBehalfOf({ id: releaser.accountId }, post), async (ctx) => [
        (await ctx.query(sql`select from assessments.result`)).length,
        (await ctx.query(sql`update assessments.result set by_name = '' returning 1`)).length,
        (await ctx.query(sql`delete from assessments.finding returning 1`)).length,
      ]),
    )
    expect(changed).toEqual([2, 0, 0])
  })
})

describe('an appeal', () => {
  let caseId = ''

  test('is allowed once per line that lost points, and is not listed among the procedures to open', async () => {
    const against = (code: string, number = 1, unit: Unit = 'first') =>
      appealRequest({ ...atUnit('first'), sessionId: sessions[unit] }, number, code, '不对')
    expect((await secretary.refusal(openCase, against('1.2'))).detail).toContain('未失分')
    expect(await secretary.refusal(openCase, against('3', 2))).toMatchObject({ code: 'STALE_VERSION' })
    expect(await secretary.refusal(openCase, against('5', 1, 'second'))).toMatchObject({ status: 404 })
    ;({ id: caseId } = await submitAppeal(secretary, atUnit('first'), '3', '通报的是另一个支部'))
    expect((await recorder.refusal(openCase, against('3'))).detail).toContain('本项已申诉')
    expect(await readOwnResult()).toMatchObject({ state: 'APPEALED', appeals: [{ code: '3', state: 'ASKED', dueOn: '2026-03-16' }] })
    const { codes } = await releaser.call(listOpenable, { params: { organisationId: office.organisationId } })
    expect(codes.filter((code) => code.startsWith('assessment'))).toEqual([])
  })

  test('cannot be decided by a user who scored, made a finding, released the result or belongs to the unit', async () => {
    expect(await titlesOf(uninvolved, 'cases.handle')).toEqual(['考核申诉：待复核'])
    const params = { organisationId: office.organisationId, caseId, entryId: randomUUID() }
    const step = { params, body: { step: 'reject', answers: { reason: '不同意' }, seen: 1 } }
    for (const who of [findingAuthor, releaser, panelist, unitMember]) {
      expect(await titlesOf(who, 'cases.handle')).toEqual([])
      expect(await who.refusal(takeStep, step)).toMatchObject({ status: 404 })
    }
    const late = await testApp.signIn('ORG_DEPARTMENT', '甲县委', { name: '后来人' })
    await makeFinding(late, atOffice('first'), '4', 0, '查无表彰')
    expect(await late.refusal(takeStep, step)).toMatchObject({ code: 'SAME_PERSON' })
  })

  test('when upheld, can only improve the line, and the new version lists the changes and reasons', async () => {
    const uphold = (corrected: number) =>
      takeResultStep(uninvolved, office.organisationId, caseId, 'uphold', { corrected, reason: '通报的确是别的支部' })
    await expect(uphold(5)).rejects.toThrow('原扣分（4分）')
    await uphold(0)
    await expect(makeFinding(findingAuthor, atOffice('first'), '3', 400, '还是要扣')).rejects.toThrow('已经申诉复核')
    expect(await readOwnResult()).toMatchObject({ state: 'CHANGED', appeals: [{ state: 'UPHELD', reason: '通报的确是别的支部' }] })
    expect(await tasksOf(releaser, 'assessments.tellAgain')).toMatchObject([{ href: expect.stringContaining(`&unit=${sessions.first}`) }])
    await sendAllResults(releaser, office)
    const { versions, mending } = await readOwnResult()
    expect(versions).toMatchObject([{ number: 2, total: 8923, strengths: '党费月月按时。' }, { total: 8523 }])
    expect([...(versions[0]?.causes ?? []), ...(versions[0]?.changes ?? [])].map(({ zh }) => zh)).toEqual([
      '“受表彰”已重新认定：查无表彰',
      '对“被通报”的申诉成立：通报的确是别的支部',
      '被通报：-4分 → 0分',
      '总分：85.23分 → 89.23分',
    ])
    expect(mending.map(({ code }) => code)).toEqual(['1.1', '2'])
    expect(await titlesOf(secretary, 'cases.handle')).toEqual(['考核整改：整改中'])
  })

  test('goes to the superior when all office staff were involved, and the superior can lift a veto', async () => {
    const above = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '省里人' })
    const holders = await testApp.inside((ctx) => listPostHolders(ctx, office.organisationId, ['ORG_DEPARTMENT']))
    const { county } = testApp.node('甲县委')
    const seat = { county, sessionId: sessions.second, path: testApp.node(units.second).path, name: '专家' }
    const seats = holders.filter((id) => !experts.includes(id)).map((accountId) => ({ ...seat, accountId }))
    await testApp.inside((ctx) => ctx.query(insert('assessments.seat', seats)))
    const { id, waitsFor } = await submitAppeal(second, atUnit('second'), '5', '事故与本单位无关')
    expect(waitsFor).toMatchObject([{ name: { zh: '省委' } }])
    await takeResultStep(above, testApp.node('省委').id, id, 'lift', { reason: '调查报告认定无责任' })
    await sendAllResults(releaser, office)
    const { versions } = await second.call(contract.getOwnResult, { params: atUnit('second') })
    expect(versions.map(({ band }) => band)).toEqual(['GOOD', 'AVERAGE'])
  })
})

describe('a recusal after the result was released', () => {
  test('reopens the result; the new release restarts the appeal period', async () => {
    await acceptResult(secretary, atUnit('first'))
    expect(await readOwnResult()).toMatchObject({ state: 'FINAL', appealUntil: null })
    expect(await tasksOf(secretary, 'assessments.read')).toEqual([])
    await expect(submitAppeal(secretary, atUnit('first'), '2', '再想想')).rejects.toThrow('申诉期已结束')
    setClock('2026-03-04T10:00:00+08:00')
    await testApp.inside((ctx) =>
      ctx.query(
        sql`update assessments.seat set recused_at = ${ctx.now} where session_id = ${sessions.first} and account_id = ${experts[4]}`,
      ),
    )
    await setState('first', 'CALIBRATING')
    expect([(await readOwnResult()).state, await sendAllResults(releaser, office)]).toEqual(['REOPENED', 0])
    const readLetter = async (number: number) =>
      readPdf((await releaser.call(contract.getResultPaper, { params: atOffice('first'), query: { number } })) as Buffer).text
    expect(await readLetter(2)).toContain('结果正在重新核定')
    await setState('first', 'SETTLED')
    expect(await titlesOf(releaser, 'assessments.tell')).toEqual(['考核结果已变更，请重新反馈'])
    await sendAllResults(releaser, office)
    const { versions, appealUntil } = await readOwnResult()
    expect(appealUntil).toBe('2026-03-11')
    expect(versions[0]).toMatchObject({ number: 3, total: 8692, causes: [{ zh: '有专家回避，其评分不再计入，专家组重新合议。' }] })
    expect(await readLetter(1)).toContain('本版已作废，以第3版为准')
    expect(await readLetter(3)).not.toMatch(/作废|重新核定/)
    expect(await titlesOf(secretary, 'assessments.read')).toEqual(['2025年度考核：结果已更正'])
  })
})

describe('rectification', () => {
  const mending = async () => (await readOwnResult()).mending.map(({ code, state, stands }) => [code, state, stands?.zh])

  test('is verified from records for a formula indicator, and by a short report for the others', async () => {
    expect(await mending()).toEqual([
      ['1.1', 'OPEN', '根据2026年记录，完成率为0%。'],
      ['2', 'OPEN', undefined],
    ])
    await holdThemeDay(recorder, secretary, testApp.node(units.first))
    const caseId = (await readOwnResult()).mending[1]?.caseId ?? ''
    const { organisationId } = atUnit('first')
    const { entries } = await secretary.call(getCase, { params: { organisationId, caseId } })
    expect(JSON.stringify(entries)).toContain('尚未做到“急难任务都有党员在前”')
    await takeResultStep(secretary, organisationId, caseId, 'finish', { done: '成立了党员抢险队' })
    await expect(takeResultStep(unitMember, office.organisationId, caseId, 'verify')).rejects.toThrow('SAME_PERSON')
    await takeResultStep(releaser, office.organisationId, caseId, 'verify')
    expect(await mending()).toEqual([
      ['1.1', 'VERIFIED', '根据2026年记录，完成率为100%。'],
      ['2', 'VERIFIED', '成立了党员抢险队'],
    ])
  })

  test('is seen next year by the unit, the office and the panel', async () => {
    const id = randomUUID()
    await testApp.inside((ctx) =>
      ctx.query(sql`
        insert into assessments.assessment (county, id, organisation_id, organisation_name, path, year, title, state, scheme)
        select county, ${id}, organisation_id, organisation_name, path, 2026, '2026年度考核', 'PUBLISHED', scheme from assessments.assessment`),
    )
    const sessionId = await insertSession(id, 'first', '532530000000')
    const items = (await readOwnResult()).mending
    expect((await secretary.call(contract.getOwnResult, { params: { ...atUnit('first'), sessionId } })).lastYear).toEqual(items)
    expect((await releaser.call(contract.getResult, { params: { ...atOffice('first'), sessionId } })).lastYear).toEqual(items)
    expect(await expert.call(contract.listLastYear, { params: { ...atOffice('first'), sessionId } })).toEqual({ items })
    await testApp.inside(async (ctx) => {
      await ctx.query(sql`delete from assessments.session where assessment_id = ${id}`)
      await ctx.query(sql`delete from assessments.assessment where id = ${id}`)
    })
  })
})

describe('closing', () => {
  test('a finding does not supersede a newer one that its author has not seen', async () => {
    const params = atOffice('third')
    await expectNoLostUpdate({
      readVersion: async () =>
        (await releaser.call(contract.getResult, { params })).findings.findLast(({ code }) => code === '3')?.version ?? 0,
      save: (which, version) =>
        findingAuthor.ask(contract.putFinding, {
          params: { ...params, findingId: randomUUID() },
          body: { code: '3', value: which * 100, reason: '台账复核', version },
        }),
    })
  })

  let files: Map<string, Buffer>

  test('is rejected until the appeal period ends; an appeal on the last day can correct a panel mark', async () => {
    await settle('third', { '1.1': 3333, '1.2': 6667 }, [5001, 6000, 7000])
    await makeFinding(findingAuthor, atOffice('third'), '4', 300, '获省级表彰')
    await sendAllResults(releaser, office)
    setClock('2026-03-11T23:50:00+08:00')
    expect((await releaser.refusal(contract.closeAssessment, { params: office, body: {} })).detail).toContain('2个已反馈（申诉期内）')
    expect(await releaser.refusal(contract.getAssessmentArchive, { params: office })).toMatchObject({ code: 'WRONG_STATE' })
    const { id } = await submitAppeal(town, atUnit('third'), '2', '连线中断，没有看到现场')
    await takeResultStep(uninvolved, office.organisationId, id, 'uphold', { corrected: 41.11, reason: '补看了现场' })
    await sendAllResults(releaser, office)
    const { versions } = await town.call(contract.getOwnResult, { params: atUnit('third') })
    expect(versions[0]?.lines[2]).toMatchObject({ points: 4111, byAppeal: true })
    await acceptResult(town, atUnit('third'))
    setClock('2026-03-12T00:10:00+08:00')
    await expect(submitAppeal(secretary, atUnit('first'), '2', '晚了')).rejects.toThrow('申诉期已结束（截至2026年3月11日')
    expect(await titlesOf(releaser, 'assessments.close')).toHaveLength(1)
  })

  test("ends the experts' posts and blocks further changes", async () => {
    files = await closeAndArchive(releaser, office)
    // The archive shows which expert gave each mark.
    expect(await unitMember.refusal(contract.getAssessmentArchive, { params: office })).toMatchObject({ code: 'SAME_PERSON' })
    await releaser.call(contract.closeAssessment, { params: office, body: {} })
    expect(await testApp.inside((ctx) => listPostHolders(ctx, office.organisationId, ['EXPERT']))).toEqual([])
    await expect(makeFinding(findingAuthor, atOffice('first'), '4', 100, '补一个')).rejects.toThrow('考核已结束')
    expect(await tasksOf(releaser, 'assessments.')).toEqual([])
  })

  test('every released version matches an independent recount from the raw rows', async () => {
    const all = await testApp.inside((ctx) => recalculateResults(ctx))
    expect(all).toHaveLength(7)
    for (const { told, counted } of all) expect(told).toEqual(counted)
  })

  test('row-level security shows a unit its result rows but no scores, and shows other units nothing', async () => {
    const visibleTables = async (name: string) => (await listVisibleTables(testApp, testApp.node(name).path)).join(' ')
    expect([await visibleTables(units.first), await visibleTables('丙村党支部')]).toEqual([
      'acceptance appeal finding mending result seat session',
      '',
    ])
  })

  test('the archive contains all results, scores, appeals and letters, ordered by area', () => {
    const rows = (name: string) => JSON.parse(String(files.get(name))) as Record<string, unknown>[]
    expect(rows('6_结果/各版结果.json').map((row) => `${String(row['unit_name'])}${String(row['number'])}`)).toEqual(
      '甲村党支部1 甲村党支部2 甲村党支部3 乙村党支部1 乙村党支部2 甲镇党委1 甲镇党委2'.split(' '),
    )
    expect([rows('5_评分/评分和理由.json').length, rows('7_申诉和整改/申诉.json').length]).toEqual([12, 3])
    expect([...files.keys()].filter((name) => name.endsWith('.pdf'))).toHaveLength(7)
  })

  test('verification detects one changed byte in any archive file, and a signature by another key', () => {
    const { signers } = testApp.app.services.secrets
    expect(findArchiveFaults(files, signers)).toEqual([])
    for (const [name, content] of files) {
      const changed = Buffer.from(content)
      changed[content.length >> 1] = (content[content.length >> 1] ?? 0) ^ 1
      expect(findArchiveFaults(new Map(files).set(name, changed), signers)).toEqual([name.replace('.sig', '.txt')])
    }
    const { publicKey, privateKey } = generateKeyPairSync('ed25519')
    const forged = new Map(files)
      .set('signer.pem', Buffer.from(publicKey.export({ type: 'spki', format: 'pem' })))
      .set('SHA256SUMS.sig', sign(null, files.get('SHA256SUMS.txt') ?? Buffer.alloc(0), privateKey))
    expect(findArchiveFaults(forged, signers)).toEqual(['signer.pem'])
  })
})
