/**
 * A county assesses two townships. Tests its scheme from draft to lock, and the scores computed from the branches' records.
 *
 * The tests catch these mutations: counting periods that are not yet due, omitting dissolved branches, accepting a simulation of an older
 * version, not storing the figures, showing a draft to a unit, reading last year's duties as of today, and returning a number for division
 * by zero.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { operations } from '#contract'
import { assessed, listAssessed } from '#contract/appraisal/assessments'
import { facts } from '#contract/appraisal/facts'
import { listNotifications } from '#contract/portal/notifications'
import { putChange, putGoLiveDay } from '#contract/directory/organisations'
import * as contract from '#contract/appraisal/schemes'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person, type TestOrganisation } from '#test-app'
import { listOrganisationsWithStaleDuties } from '#modules/party-life/duties'
import { type Context, onBehalfOf, Scope, setClock, sql, transact } from '#platform'
import { addDays, dayOf } from '#rules'
import { withApproval } from '../../../../test/drivers/approvals.ts'
import { assessDues, collectDues, appointDuesClerks } from '../../../../test/drivers/dues.ts'
import { holdThemeDay } from '../../../../test/drivers/gathering.ts'
import {
  getUnitParams,
  buildSchemeUpdate,
  commentOn,
  draftScheme,
  type SchemeParams,
  publishDraftScheme,
} from '../../../../test/drivers/scheme.ts'
import { openCaseAs, takeStepAs } from '../../../../test/drivers/transfer.ts'
import { classifyUnitFields, measureBurden } from './burden.ts'
import { runJobToEnd } from '../../../../test/harness/passTime.ts'
import { FactReader } from '../facts.ts'
import { findSchemeFaults } from './validate.ts'
import { compileFormula } from './formula.ts'
import { measureUnit } from '../measure.ts'
import { getSession } from '../read.ts'
import { standardScheme } from './defaultScheme.ts'

const schemeWith = (code: string, more: object) => ({
  ...standardScheme,
  indicators: standardScheme.indicators.map((each) => (each.code === code ? { ...each, ...more } : each)),
})

describe('a formula', () => {
  test.for([
    ['themeMet / themeOwed', 0.75],
    ['1 / 2 + min(themeMet, 2, 5) * -1', -1.5],
    ['themeMet / terms', null],
    ['min(1, themeMet / terms)', null],
    ['themeMet / terms > 0 ? 1 : 0', null],
    ['terms == 0 ? 1 : themeMet / terms', 1],
    ['!(terms > 0 && themeMet / terms > 1) ? 2 : 3', 2],
  ] as const)('%s gives %s', ([formula, gives]) => {
    expect(compileFormula(formula, 'number')({ themeMet: 3, themeOwed: 4, terms: 0 })).toBe(gives)
  })

  test.for([
    ['themeMet / »应开展党日«', '数据项“应开展党日”不存在'],
    ['themeMet / »themeOwd«', '是否为 themeOwed'],
    ['themeMet »÷« themeOwed', '改为“/”'],
    ['min»（«1, themeMet)', '改为“(”'],
    ['(themeMet / themeOwed»«', '公式不完整'],
    ['»themeMet > 3«', '应为数值'],
    ['1 + »[1, 2].map(x, [1, 2].map(y, x * y))«', '不支持循环'],
    ['themeMet / »units["乙镇"].themeMet«', '仅可引用被考核单位自身的数据'],
    ['»constructor«', '“constructor”不存在'],
    [`»${'('.repeat(100)}terms${')'.repeat(100)}«`, '过于复杂'],
  ] as const)('%s is rejected with the position of the error', ([marked, says]) => {
    const [from, to] = [marked.indexOf('»'), marked.indexOf('«') - 1]
    expect(findSchemeFaults(schemeWith('1.3', { formula: marked.replaceAll(/[»«]/g, '') }))).toEqual([
      {
        place: 3,
        field: 'formula',
        span: { from, to: Math.max(to, from + 1) },
        says: { zh: expect.stringContaining(says) as string, en: expect.stringMatching(/[a-z]{4}/) as string },
      },
    ])
  })
})

describe('units never re-enter recorded data', () => {
  test('no unit operation accepts a number or file, and the burden meter would count one that did', () => {
    expect([findSchemeFaults(standardScheme), measureBurden(standardScheme).twice]).toEqual([[], 0])
    expect(classifyUnitFields(operations)).toContain(false)
    const body = z.object({ id: z.uuid(), words: z.string(), held: z.array(z.object({ count: z.int() })), fileIds: z.array(z.uuid()) })
    expect(classifyUnitFields([{ ...contract.commentOnScheme, path: `${assessed.path}/report`, body }])).toEqual([false, true, true])
  })

  test.for([
    ['请上传会议照片', 1, '不得要求另报材料'],
    ['不提供学习平台截图的不得分', 1, '不得要求另报材料'],
    ['按党员学习时长评分', 0, '不能作为考核依据'],
    ['看上传下达是否畅通，不用另交材料', 0, undefined],
  ] as const)('an indicator described as %s is checked for material requests and banned criteria', ([about, twice, says]) => {
    const scheme = schemeWith('3.1', { about })
    expect(measureBurden(scheme).twice).toBe(twice)
    expect(findSchemeFaults(scheme).map((fault) => fault.says.zh)).toEqual(says === undefined ? [] : [expect.stringContaining(says)])
  })
})

const county = '532530'
const tree: TestOrganisation[] = [
  { name: '县委', kind: 'LOCAL_COMMITTEE', above: null, county },
  { name: '甲镇', kind: 'GRASSROOTS_COMMITTEE', above: '县委', county, areaCode: `${county}102000` },
  { name: '乙镇', kind: 'GRASSROOTS_COMMITTEE', above: '县委', county, areaCode: `${county}101000` },
  { name: '一支部', kind: 'BRANCH', above: '甲镇', county },
  { name: '二支部', kind: 'BRANCH', above: '乙镇', county },
]
const year = Number(dayOf(new Date()).slice(0, 4)) + 1

let testApp: TestApp
let office: Person
let first: Person
let second: Person
let params: SchemeParams

const idOf = (name: string) => testApp.node(name).id
const readProgress = () => office.call(contract.getScheme, { params })
const save = async (...changes: [Parameters<typeof buildSchemeUpdate>[1]]) =>
  office.call(contract.putScheme, { params, body: buildSchemeUpdate(await readProgress(), ...changes) })
const tasksOf = async (who: Person) =>
  (await who.call(listMyTasks)).items.filter(({ kind }) => kind.startsWith('assessments.')).map(({ act }) => act.zh)
const noticesOf = async (who: Person) => (await who.call(listNotifications)).items.filter(({ kind }) => kind.startsWith('assessments.'))

async function advanceToDay(day: string): Promise<void> {
  setClock(`${day}T10:00:00+08:00`)
  office = await testApp.signIn('ORG_DEPARTMENT', '县委', { name: '王海燕' })
  first = await testApp.signIn('COMMITTEE_ADMIN', '甲镇')
  second = await testApp.signIn('COMMITTEE_ADMIN', '乙镇')
}

const themeDayAt = async (name: string) =>
  holdThemeDay(await testApp.signIn('RECORDER', name), await testApp.signIn('BRANCH_SECRETARY', name), testApp.node(name))

// Both branches start in July and hold July's theme day. Only 一支部 holds August's. In September it merges into 二支部, in the other
// township.
beforeAll(async () => {
  testApp = await createTestApp(tree)
  await advanceToDay(`${year}-07-01`)
  await testApp.addMembers('一支部', 3)
  const [branch, [memberId = '']] = [testApp.node('二支部'), await testApp.addMembers('二支部', 3)]
  for (const name of ['一支部', '二支部']) await themeDayAt(name)
  const clerk = await testApp.signIn('BRANCH_SECRETARY', branch)
  await appointDuesClerks(clerk, branch)
  await assessDues(clerk, branch, memberId, { fen: 300_000 })
  await collectDues(clerk, branch, [memberId])
  const { name } = await testApp.inside((ctx) => ctx.get(sql<{ name: string }>`select name from members.member where id = ${memberId}`))
  const item = (dueOn: string) => ({ year: String(year), problem: '排班晚', measure: '提前', owner: { memberId, name }, dueOn })
  const actor = { who: clerk, at: branch }
  const done = await openCaseAs(actor, 'rectification', item(`${year}-08-01`))
  for (const dueOn of [`${year}-08-01`, `${year}-12-20`]) await openCaseAs(actor, 'rectification', item(dueOn))
  await takeStepAs({ who: await testApp.signIn('RECORDER', branch, { memberId }), at: branch }, done, 'finish', { done: '改了' })
  await takeStepAs(actor, done, 'verify', { verdict: '属实' })
  await advanceToDay(`${year}-08-10`)
  await themeDayAt('一支部')
  await advanceToDay(`${year}-09-10`)
  const change = { kind: 'MERGE', into: branch.id } as const
  const body = { documentNo: '组9号', decidedOn: `${year}-09-10`, effectiveOn: `${year}-09-10`, change }
  const request = { params: { organisationId: idOf('一支部'), changeId: randomUUID() }, body }
  await withApproval(await testApp.signIn('ORG_DEPARTMENT', '县委', { name: '王五' }), () => office.call(putChange, request))
  await testApp.catchUp()
  await advanceToDay(`${year}-10-20`)
})
afterAll(() => testApp.close())

describe('a scheme', () => {
  test('is drafted once a year for the direct child organisations, which cannot see the draft', async () => {
    const at = { organisationId: idOf('县委'), assessmentId: randomUUID() }
    expect(await office.refusal(contract.draftAssessment, { params: at, body: { year, from: 'FORMER' } })).toMatchObject({
      code: 'NO_FORMER',
    })
    params = await draftScheme(office, idOf('县委'), year)
    expect(await office.call(contract.draftAssessment, { params, body: { year, from: 'STANDARD' } })).toMatchObject({
      edition: 1,
      units: [
        { name: '乙镇', isChosen: true },
        { name: '甲镇', isChosen: true },
      ],
      faults: [],
      next: { step: 'SIMULATE' },
    })
    expect(await tasksOf(office)).toEqual(['试算'])
    expect(await office.refusal(contract.draftAssessment, { params: at, body: { year, from: 'STANDARD' } })).toMatchObject({
      code: 'YEAR_TAKEN',
    })
    expect((await first.call(listAssessed, { params: { organisationId: idOf('甲镇') } })).items).toEqual([])
    for (const [name, says] of [
      ['县委', '不含本级'],
      ['一支部', '现有的下级'],
      ['二支部', '已计入乙镇'],
    ] as const) {
      const body = buildSchemeUpdate(await readProgress())
      const { detail } = await office.refusal(contract.putScheme, { params, body: { ...body, unitIds: [...body.unitIds, idOf(name)] } })
      expect(detail).toContain(says)
    }
  })

  test('with weights that sum to 99.9 is saved with a fault and cannot advance', async () => {
    const body = buildSchemeUpdate(await readProgress(), { '1.1': { weight: 1390 } })
    await office.call(contract.putScheme, { params, body })
    const { edition, editions, faults } = await office.call(contract.putScheme, { params, body })
    expect(editions).toMatchObject([{ number: 2, byName: '王海燕', changes: [{ zh: '1.1 支部党员大会：分值 14 → 13.9' }] }, { number: 1 }])
    expect(faults).toMatchObject([{ says: { zh: '分值合计99.9分，应为100分，尚差0.1分。' } }])
    for (const step of [contract.simulateScheme, contract.consultOnScheme, contract.publishScheme])
      expect(await office.refusal(step, { params, body: { edition } })).toMatchObject({ code: 'SCHEME_FAULTY', detail: faults[0]?.says.zh })
    expect(await office.refusal(contract.putScheme, { params, body: { ...body, title: '别的' } })).toMatchObject({ code: 'STALE_VERSION' })
    expect((await office.call(contract.getSchemeEdition, { params, query: { number: 1 } })).scheme).toEqual(standardScheme)
    await save({ '1.1': { weight: 1400 } })
  })

  test('rejects a formula of 10 MB or 501 characters', async () => {
    const before = await readProgress()
    const refusal = (length: number) =>
      office.refusal(contract.putScheme, { params, body: buildSchemeUpdate(before, { '1.1': { formula: '1'.repeat(length) } }) })
    expect(await refusal(10_000_000)).toMatchObject({ code: 'TOO_LARGE' })
    expect(await refusal(501)).toMatchObject({ fields: [{ path: 'body.scheme.indicators.1.formula', message: '公式最多 500 个字符' }] })
  })

  test('can be published only after all comments are answered and the current version is simulated', async () => {
    const publishError = async () =>
      (await office.refusal(contract.publishScheme, { params, body: { edition: (await readProgress()).edition } })).detail
    const body = { edition: 3 }
    await office.call(contract.simulateScheme, { params, body })
    expect(await publishError()).toContain('先征求')
    for (let n = 0; n < 2; n += 1) await office.call(contract.consultOnScheme, { params, body })
    expect([await tasksOf(first), await tasksOf(office), (await noticesOf(first)).length]).toEqual([['查看方案'], [], 1])
    const commentRequest = {
      params: await getUnitParams(first, idOf('甲镇'), params),
      body: { id: randomUUID(), text: '主题党日的分值低了' },
    }
    for (let n = 0; n < 2; n += 1) await first.call(contract.commentOnScheme, commentRequest)
    const otherUnit = await getUnitParams(second, idOf('乙镇'), params)
    expect(await second.refusal(contract.commentOnScheme, { ...commentRequest, params: otherUnit })).toMatchObject({ code: 'ID_TAKEN' })
    expect(
      await second.refusal(contract.listOwnSchemeComments, { params: { ...otherUnit, sessionId: commentRequest.params.sessionId } }),
    ).toMatchObject({ status: 404 })
    expect([await tasksOf(first), await tasksOf(office), await noticesOf(first)]).toEqual([[], ['答复意见'], []])
    expect(await publishError()).toContain('尚有1条意见')
    await office.call(contract.answerSchemeComment, { params, body: { commentId: commentRequest.body.id, answer: '采纳' } })
    expect((await first.call(contract.listOwnSchemeComments, { params: commentRequest.params })).items).toMatchObject([
      { answer: '采纳', answeredBy: '王海燕' },
    ])
    expect(await publishError()).toContain('尚有1个单位未回复')

    await expect(save({ '1.3': { weight: 1600 } }), 'an invalid scheme cannot reach the units').rejects.toThrow('超出2分')
    await save({ '1.3': { weight: 1600 }, '1.1': { weight: 1200 } })
    expect((await noticesOf(second)).map((notice) => notice.body.zh).join()).toContain('1.3 主题党日：分值 14 → 16')
    await advanceToDay(addDays((await readProgress()).commentsUntil ?? '', 1))
    await expect(commentOn(second, idOf('乙镇'), params, '晚了')).rejects.toThrow('征求意见已结束')
    expect(await publishError()).toContain('当前版本尚未试算')
    await office.call(contract.simulateScheme, { params, body: { edition: 4 } })
    expect([await tasksOf(second), await tasksOf(office)]).toEqual([[], ['发布方案']])
    expect(await office.refusal(contract.publishScheme, { params, body })).toMatchObject({ code: 'STALE_VERSION' })
    for (let n = 0; n < 2; n += 1)
      expect(await office.call(contract.publishScheme, { params, body: { edition: 4 } })).toMatchObject({
        assessment: { state: 'PUBLISHED' },
        next: null,
      })
  })

  test('returns to consultation when changed after publication, and can be published early once all units respond', async () => {
    expect(await save({ '4.1': { weight: 300 } })).toMatchObject({
      assessment: { state: 'CONSULTING' },
      units: [{ hasSpoken: false }, { hasSpoken: false }],
    })
    const { assessment, commentsUntil } = await publishDraftScheme(office, params, (id) => (id === idOf('甲镇') ? first : second))
    expect([assessment.state, (commentsUntil ?? '') > dayOf(new Date())]).toEqual(['PUBLISHED', true])
  })
})

describe('the records', () => {
  const readScore = async (who: Person, name: string) =>
    who.call(contract.getUnitStanding, { params: await getUnitParams(who, idOf(name), params) })

  test('of a merged branch count once, for its former parent; duties not yet due are ignored', async () => {
    expect((await readScore(first, '甲镇')).measured).toMatchObject({ themeMet: 2, themeOwed: 2, '1.3': 10_000, branches: 0 })
    const { measured, reckoning } = await readScore(second, '乙镇')
    expect(measured).toMatchObject({ themeMet: 1, themeOwed: 3, '1.3': 3333, lifeOwed: 0, duesCollected: 1, duesMonths: 3 })
    expect(measured).toMatchObject({ rectificationsDone: 1, rectificationsDue: 2 })
    expect(reckoning.lines.find(({ code }) => code === '1.3')?.sentence.zh).toBe('16×33.33%＝5.33')
  })

  test('make an indicator not applicable when its formula divides by zero', async () => {
    const { measured, reckoning } = await readScore(second, '乙镇')
    expect(measured).toMatchObject({ '1.2': null, '1.4': null })
    expect(reckoning.lines.filter(({ code }) => ['1.2', '1.4'].includes(code)).map(({ sentence }) => sentence.zh)).toEqual([
      '不适用，不计入',
      '不适用，不计入',
    ])
  })

  test('are listed page by page, shortcomings first', async () => {
    const at = await getUnitParams(second, idOf('乙镇'), params)
    const one = await second.call(contract.listUnitRows, { params: at, query: { fact: 'themeOwed', limit: 2 } })
    const two = await second.call(contract.listUnitRows, { params: at, query: { fact: 'themeOwed', limit: 2, cursor: one.next ?? '' } })
    expect([one.count, two.next]).toEqual([3, null])
    expect([...one.items, ...two.items].map(({ day, lacks }) => `${day.slice(5)} ${lacks}`)).toEqual([
      '08-31 true',
      '09-30 true',
      '07-01 false',
    ])
    expect(
      await second.refusal(contract.listUnitRows, { params: at, query: { fact: 'admissions' } }),
      'a fact that the scheme does not use',
    ).toMatchObject({
      status: 400,
    })
  })

  test('give the same pages whether duties are stored, partly stored or calculated', async () => {
    await testApp.catchUp()
    await runJobToEnd(testApp.app, 'duties.turnTheDay')
    const read = () =>
      testApp.inside(async (ctx) => {
        const reader = new FactReader(ctx, testApp.node('县委').path, year)
        const pages = await Promise.all([0, 2, 4].map((offset) => reader.list('themeOwed', offset, 2)))
        const gatheringId = pages[2]?.items[0]?.gatheringIds?.[0] ?? ''
        const included = [await reader.includesGathering('themeMet', gatheringId), await reader.includesGathering('lifeMet', gatheringId)]
        return { pages, met: await reader.count('themeMet'), included }
      })
    const stored = await read()
    expect(stored).toMatchObject({ pages: [{ count: 5 }, { count: 5 }, { count: 5 }], met: 3, included: [true, false] })
    for (const name of ['二支部', '一支部']) {
      const { id } = testApp.node(name)
      await testApp.inside(async (ctx) => {
        await ctx.query(sql`update duties.outlook set look_again_on = '2020-01-01' where organisation_id = ${id}`)
        await ctx.query(sql`update duties.duty set state = 'MISSED' where organisation_id = ${id}`)
      })
      expect(await read(), name).toEqual(stored)
    }
    await runJobToEnd(testApp.app, 'duties.turnTheDay')
  })

  test('are the same for office, expert and unit as without row-level security, and contain no member names', async () => {
    const [unit, above] = [testApp.node('乙镇'), testApp.node('县委')]
    const read = (ctx: Context) => Promise.all(facts.map((fact) => new FactReader(ctx, unit.path, year).list(fact, 0, 200)))
    const unscoped = await testApp.inside(read)
    for (const [role, node] of [
      ['ORG_DEPARTMENT', above],
      ['EXPERT', above],
      ['COMMITTEE_ADMIN', unit],
    ] as const) {
      const caller = onBehalfOf({ id: office.accountId }, { id: randomUUID(), role, node, from: '2020-01-01', until: null })
      expect(await transact(testApp.app.services.pool, (ctx) => ctx.as(caller, read)), role).toEqual(unscoped)
    }
    const names = await testApp.inside((ctx) => ctx.query(sql<{ name: string }>`select name from members.member`))
    expect(names.filter(({ name }) => JSON.stringify(unscoped).includes(name))).toEqual([])
  })

  test('are frozen once the assessment has begun, and the scheme is locked', async () => {
    const at = await getUnitParams(second, idOf('乙镇'), params)
    await testApp.inside(async (ctx) => {
      const { assessment, session } = await getSession(ctx, testApp.node('县委'), at.sessionId)
      await ctx.query(
        sql`update assessments.session set measured = ${JSON.stringify(await measureUnit(ctx, assessment, session))}::jsonb where id = ${session.id}`,
      )
      await ctx.query(sql`update assessments.assessment set state = 'BEGUN'`)
    })
    await themeDayAt('二支部')
    const met = await testApp.inside((ctx) => new FactReader(ctx, testApp.node('乙镇').path, year).count('themeMet'))
    expect(met, 'a meeting counts before the projection has read it').toBe(2)
    expect(await readScore(second, '乙镇')).toMatchObject({ isFrozen: true, measured: { themeMet: 1, themeOwed: 3, '1.3': 3333 } })
    expect(await second.call(contract.listUnitRows, { params: at, query: { fact: 'themeMet' } })).toMatchObject({ count: 2 })
    await expect(save({ '4.1': { weight: 100 } })).rejects.toThrow('SCHEME_LOCKED')
  })

  test('of last year are used to compare the new scheme with the old, by area, even after the stored duties have expired', async () => {
    await advanceToDay(`${year + 1}-12-10`)
    expect(await tasksOf(office)).toContain('去起草')
    params = await draftScheme(office, idOf('县委'), year + 1, 'FORMER')
    expect(await tasksOf(office)).not.toContain('去起草')
    const { edition, assessment } = await save({ '1.3': { formula: 'min(1, 2 * themeMet / themeOwed)' } })
    expect(assessment.title).toBe(`${year + 1}年度基层党建考核`)
    const { simulation } = await office.call(contract.simulateScheme, { params, body: { edition } })
    const [worse, better] = simulation?.units ?? []
    expect([worse, better]).toMatchObject([
      { name: '乙镇', measured: { themeMet: 2, themeOwed: 6, '1.3': 6667 } },
      { name: '甲镇', former: { total: better?.reckoning.total } },
    ])
    expect(worse?.reckoning.total).toBeGreaterThan(worse?.former?.total ?? Infinity)
    const at = { ...params, sessionId: worse?.sessionId ?? '' }
    expect(await office.call(contract.listSimulatedRows, { params: at, query: { fact: 'themeOwed' } })).toMatchObject({ count: 6 })
  })

  test('of last year are stored by the monthly recomputation, equal the calculated ones, and follow a late change', async () => {
    const [unit, scope] = [testApp.node('乙镇'), new Scope(testApp.node('县委').path)]
    const listStale = () => testApp.inside((ctx) => listOrganisationsWithStaleDuties(ctx, scope, year))
    const read = () =>
      testApp.inside((ctx) =>
        Promise.all(
          (['themeOwed', 'themeMet', 'generalOwed'] as const).map((fact) => new FactReader(ctx, unit.path, year).list(fact, 0, 50)),
        ),
      )
    await testApp.inside((ctx) => ctx.query(sql`delete from duties.last_year`))
    expect(await listStale()).toContain(testApp.node('二支部').id)
    const calculated = await read()
    expect(calculated.map(({ count }) => count).slice(0, 2)).toEqual([6, 2])
    await testApp.catchUp()
    await testApp.inside((ctx) => ctx.query(sql`update duties.outlook set look_again_on = '2020-01-01'`))
    await runJobToEnd(testApp.app, 'duties.turnTheDay')
    expect([await listStale(), await read()]).toEqual([[], calculated])

    const setGoLiveDay = async (day: string) => {
      const top = await testApp.signIn('ORG_DEPARTMENT', '县委')
      await top.call(putGoLiveDay, { params: { organisationId: idOf('县委') }, body: { day } })
      await testApp.catchUp()
    }
    await setGoLiveDay(`${year + 1}-01-01`)
    expect([await listStale(), (await read())[0]?.items.filter(({ lacks }) => lacks)]).toEqual([[], []])
    await setGoLiveDay(`${year}-01-01`)
  })

  test.for([
    ['1.3', 'themeMet / themeOwed * 100', '乙镇的结果是33.3333'],
    ['1.3', 'floatingTookPart / floatingOut * 100', '各数据项均为1时的结果是100'],
    ['4.1', 'themeMet - themeOwed', '乙镇的结果是-4'],
  ] as const)('that put %s = %s out of range make the simulation name the formula as faulty', async ([code, formula, says]) => {
    const { edition } = await save({ '1.3': { formula: 'themeMet / themeOwed' }, [code]: { formula } })
    const { faults, next } = await office.call(contract.simulateScheme, { params, body: { edition } })
    expect(faults.map((fault) => fault.says.zh)).toEqual([expect.stringContaining(says)])
    expect(next?.says.zh).toContain(code)
    expect(await office.refusal(contract.publishScheme, { params, body: { edition } })).toMatchObject({ code: 'SCHEME_FAULTY' })
  })
})
