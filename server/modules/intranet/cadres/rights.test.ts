/** Tests access control for files: purposes, own and relatives' files, sealed sections, approvals and the head's access log. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as cadres from '#contract/intranet/cadres'
import type { BodyIn } from '#contract/operation'
import type { Purpose } from '#contract/intranet/personnel'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { catchUp, setClock, sql } from '#platform'
import { createBureau } from '../../../test/drivers/appointments.ts'
import { createCadreFile, addCadreFact } from '../../../test/drivers/cadres.ts'

let testApp: TestApp
let officer: Person
let head: Person
let office: { organisationId: string }

beforeAll(async () => {
  testApp = await createTestApp(undefined, { zone: 'intranet' })
  officer = await testApp.signIn('PERSONNEL_OFFICER', '甲县委', { name: '陈思远' })
  head = await testApp.signIn('PERSONNEL_HEAD', '甲县委', { name: '罗文英' })
  office = { organisationId: testApp.node('甲县委').id }
})
afterAll(() => testApp.close())

const from = '2020-01-01'
const particulars = { kind: 'PARTICULARS', from, answers: { bornOn: '1980-03-02', ethnicity: '01', health: '高血压' } } as const
const letter = { kind: 'LETTER', from, answers: { what: 'INQUIRY', about: '反映违规经商' } } as const
const read = (who: Person, params: { organisationId: string; cadreId: string }, purpose: Purpose = 'KEEPING') =>
  who.call(cadres.getCadre, { params, query: { purpose } })
const createFile = (name: string) => createCadreFile(officer, testApp.node('甲县委'), name)

test('a purpose shows only its sections and fields, and the head can find each access by its watermark', async () => {
  const file = await createFile('李明')
  await addCadreFact(officer, file, particulars)
  await addCadreFact(officer, file, { kind: 'KIN', from, answers: { relation: '妻子', name: '王芳' } })
  expect(JSON.stringify(await read(officer, file))).toMatch(/(?=.*高血压)(?=.*王芳)/)
  const seen = await read(officer, file, 'GRADE')
  expect(JSON.stringify(seen)).not.toMatch(/高血压|王芳/)
  expect(seen.closed).toContain('FAMILY')
  const { items } = await head.call(cadres.listFileLooks, { params: office, query: { q: seen.watermark.slice(-8).toLowerCase() } })
  expect(items).toMatchObject([{ byName: '陈思远', name: '李明', purpose: 'GRADE', paper: null }])
  expect(await officer.refusal(cadres.listFileLooks, { params: office, query: {} })).toMatchObject({ status: 403 })
})

test('a file cannot be read by its subject, their relatives or a higher office', async () => {
  const [own, son, brother] = [
    await createCadreFile(head, testApp.node('甲县委'), '陈思远'),
    await createFile('陈小军'),
    await createFile('陈思齐'),
  ]
  await addCadreFact(head, son, { kind: 'KIN', from, answers: { relation: '父亲', name: '陈思远' } })
  await addCadreFact(head, own, { kind: 'KIN', from, answers: { relation: '弟弟', name: '陈思齐' } })
  for (const params of [own, son, brother]) {
    expect(await officer.refusal(cadres.getCadre, { params, query: { purpose: 'KEEPING' } })).toMatchObject({ code: 'OWN_FILE' })
    expect(await officer.refusal(cadres.putCadre, { params, body: { name: '别人', sex: 'MALE', version: 1 } })).toMatchObject({
      code: 'OWN_FILE',
    })
  }
  const above = await testApp.signIn('PERSONNEL_HEAD', '省委')
  const asked = (organisationId: string) =>
    above.refusal(cadres.getCadre, { params: { ...son, organisationId }, query: { purpose: 'KEEPING' } })
  expect([(await asked(son.organisationId)).status, (await asked(testApp.node('省委').id)).status]).toEqual([403, 404])
})

test('a correction saves the previous version and is idempotent', async () => {
  const params = await addCadreFact(officer, await createFile('赵强'), particulars)
  const body = { ...particulars, answers: { ...particulars.answers, bornOn: '1979-03-02' }, version: 1 }
  for (const _ of [1, 2]) expect(await officer.call(cadres.putFact, { params, body })).toMatchObject({ version: 2 })
  await officer.call(cadres.strikeFact, { params })
  const kept = sql`select was -> 'answers' ->> 'bornOn' as born from cadres.wording where fact_id = ${params.factId} order by 1`
  expect(await testApp.inside((ctx) => ctx.query(kept))).toEqual([{ born: '1979-03-02' }, { born: '1980-03-02' }])
})

test('the sealed section needs approval, opens only to the requester, and is not stored in plaintext', async () => {
  const file = await createFile('孙伟')
  const fact = await addCadreFact(officer, file, letter)
  for (const who of [officer, head]) expect((await read(who, file)).facts).toEqual([])
  expect(await officer.refusal(cadres.strikeFact, { params: fact })).toMatchObject({ code: 'SEALED' })
  const asking = { params: { ...file, openingId: randomUUID() }, body: { kind: 'AGREED', reason: '考察需要' } } as const
  expect(await officer.refusal(cadres.openSealed, asking)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  const [request] = (await head.call(listAgreements, {})).others
  await head.call(decideAgreement, { params: { agreementId: request?.id ?? '' }, body: { agreed: true, reason: '' } })
  expect((await read(officer, file)).facts).toMatchObject([{ answers: letter.answers }])
  expect((await read(head, file)).facts).toEqual([])
  expect(await testApp.inside((ctx) => ctx.query(sql`select from cadres.fact f where f::text like '%违规经商%'`))).toEqual([])
})

test('kinship counts from either file, by name or link, and a related head is not asked to approve unsealing', async () => {
  const [own, sister, linked] = [await createFile('韩立新'), await createFile('韩立华'), await createFile('韩小雨')]
  await addCadreFact(officer, own, { kind: 'KIN', from, answers: { relation: '妹妹', name: '韩立华' } })
  await addCadreFact(officer, linked, {
    kind: 'KIN',
    from,
    kinId: own.cadreId,
    answers: { relation: '父亲', name: '韩立新（曾用名韩兵）' },
  })
  const near = await testApp.signIn('PERSONNEL_HEAD', '甲县委', { name: '韩立新' })
  expect.soft((await near.ask(cadres.getCadre, { params: linked, query: { purpose: 'KEEPING' } })).status).not.toBe(200)
  await officer.refusal(cadres.openSealed, { params: { ...sister, openingId: randomUUID() }, body: { kind: 'AGREED', reason: '核查举报' } })
  expect(JSON.stringify(await near.call(listAgreements, {}))).not.toContain('韩立华')
})

test('emergency access needs no approval, lasts 30 minutes, and cannot be repeated until a head acknowledges it', async () => {
  const file = await createFile('周涛')
  await addCadreFact(officer, file, letter)
  const emergencyRequest = (openingId: string) =>
    ({ params: { ...file, openingId }, body: { kind: 'EMERGENCY', reason: '今晚上会' } }) as const
  const openingId = randomUUID()
  await officer.call(cadres.openSealed, emergencyRequest(openingId))
  expect((await read(officer, file)).facts).toHaveLength(1)
  setClock(new Date(Date.now() + 31 * 60_000))
  expect((await read(officer, file)).facts).toEqual([])
  officer = await officer.elsewhere(testApp.app)
  await officer.call(cadres.endOpening, { params: { ...office, openingId }, body: {} })
  expect(await officer.refusal(cadres.openSealed, emergencyRequest(randomUUID()))).toMatchObject({ code: 'NOT_NOTED' })
  const kinds = async () => (await head.call(listMyTasks, {})).items.map(({ kind }) => kind)
  expect(await kinds()).toContain('cadres.note')
  await head.call(cadres.endOpening, { params: { ...office, openingId }, body: {} })
  expect(await kinds()).not.toContain('cadres.note')
  await officer.call(cadres.openSealed, emergencyRequest(randomUUID()))
})

test('an officer can correct a critical fact alone on the same day, and later needs a head of the same office', async () => {
  const file = await createFile('吴刚')
  const sanction = { kind: 'SANCTION', from, answers: { sanction: 'DEMERIT', by: '县监委' } } as const
  const [slip, settled, born] = [
    await addCadreFact(officer, file, sanction),
    await addCadreFact(officer, file, sanction),
    await addCadreFact(officer, file, particulars),
  ]
  await addCadreFact(officer, file, { kind: 'OFFICE', from, answers: { title: '科员', level: 'STAFF' } })
  await officer.call(cadres.strikeFact, { params: slip })
  setClock(new Date(Date.now() + 86_400_000))
  officer = await testApp.signIn('PERSONNEL_OFFICER', '甲县委', { name: '陈思远' })
  head = await testApp.signIn('PERSONNEL_HEAD', '甲县委', { name: '罗文英' })
  const answering = (answers: object) => ({ ...particulars, answers: { ...particulars.answers, ...answers } })
  await officer.call(cadres.putFact, { params: born, body: { ...answering({ health: '健康' }), version: 1 } })
  const newFactParams = () => ({ ...file, factId: randomUUID() })
  const refusals = [
    await officer.refusal(cadres.strikeFact, { params: settled }),
    await officer.refusal(cadres.putFact, { params: born, body: { ...answering({ bornOn: '1982-03-02' }), version: 2 } }),
    await officer.refusal(cadres.putFact, { params: newFactParams(), body: answering({ bornOn: '1983-03-02' }) }),
    await officer.refusal(cadres.putFact, {
      params: newFactParams(),
      body: { kind: 'OFFICE', from, answers: { title: '局长', level: 'TOWNSHIP_CHIEF' } },
    }),
  ]
  expect(refusals.map(({ code }) => code)).toEqual(Array.from({ length: 4 }, () => 'AGREEMENT_NEEDED'))
  const above = await testApp.signIn('PERSONNEL_HEAD', '省委')
  expect(JSON.stringify(await above.call(listAgreements, {}))).not.toContain('吴刚')
  const request = (await head.call(listAgreements, {})).others.find(({ about }) => about.zh.includes('记过'))
  expect(request?.about.zh).toBe('修改吴刚的档案：处分 2020-01-01– 记过 县监委 → （无）')
  await head.call(decideAgreement, { params: { agreementId: request?.id ?? '' }, body: { agreed: true, reason: '' } })
  expect((await read(officer, file)).facts.map(({ kind }) => kind).toSorted()).toEqual(['OFFICE', 'PARTICULARS'])
})

test("adding the head as a relative does not hide access from the head's log", async () => {
  const file = await createFile('钱进')
  await addCadreFact(head, file, { kind: 'KIN', from, answers: { relation: '表姐', name: '罗文英' } })
  await read(officer, file)
  expect((await head.call(cadres.listFileLooks, { params: office, query: { q: '钱进' } })).items).toHaveLength(1)
})

const approvalNeeded = { code: 'AGREEMENT_NEEDED' }
type FileParams = Awaited<ReturnType<typeof createFile>>
/** Adds a fact as the officer. Returns 'alone' if it succeeds, and 'two' if it needs a second person. */
const tryAddFact = async (file: FileParams, body: BodyIn<typeof cadres.putFact>) =>
  (await officer.ask(cadres.putFact, { params: { ...file, factId: randomUUID() }, body })).status === 200 ? 'alone' : 'two'

test('renaming a settled file or making a head its relative needs approval, because either could exclude the head', async () => {
  const [fresh, kept, heads] = [await createFile('郑杰'), await createFile('郑斌'), await createFile('罗文英')]
  await addCadreFact(head, kept, particulars)
  const naming = (params: FileParams, name: string, version = 1) => ({ params, body: { name, sex: 'MALE', version } }) as const
  const kin = (name: string, kinId: string | null = null) => ({ kind: 'KIN', from, kinId, answers: { relation: '表亲', name } }) as const
  expect
    .soft([await tryAddFact(kept, kin('罗文英')), await tryAddFact(kept, kin('罗姐', heads.cadreId)), await tryAddFact(heads, kin('郑斌'))])
    .toEqual(['two', 'two', 'two'])
  expect(await tryAddFact(heads, kin('罗小山'))).toBe('alone')
  await officer.call(cadres.putCadre, naming(fresh, '郑捷'))
  expect(await officer.refusal(cadres.putCadre, naming(fresh, '罗文英', 2))).toMatchObject(approvalNeeded)
  expect((await officer.refusal(cadres.putCadre, naming(kept, '郑彬'))).detail).toContain('郑斌，男 → 郑彬，男')
})

test('adding seniority, an office, a grade or 优秀 to a settled file needs approval', async () => {
  const [cadre, recruit] = [await createFile('冯岩'), await createFile('冯雪')]
  const officeFact = (level: string, until: string | null) =>
    ({ kind: 'OFFICE', from: '2010-01-01', until, answers: { title: '某职', level } }) as const
  const assessed = (year: string, outcome: string) => ({ kind: 'ASSESSMENT', from, answers: { of: 'YEAR', year, outcome } }) as const
  await addCadreFact(head, cadre, { ...officeFact('TOWNSHIP_DEPUTY', null), from })
  await addCadreFact(head, recruit, { kind: 'REGISTRATION', from, answers: { way: 'RECRUITED' } })
  expect([
    await tryAddFact(cadre, officeFact('TOWNSHIP_DEPUTY', '2019-12-31')),
    await tryAddFact(cadre, assessed('2024', 'EXCELLENT')),
    await tryAddFact(recruit, { kind: 'GRADE', from, answers: { grade: 'CLERK_1' } }),
    await tryAddFact(recruit, officeFact('TOWNSHIP_CHIEF', null)),
  ]).toEqual(['two', 'two', 'two', 'two'])
  expect([
    await tryAddFact(cadre, officeFact('STAFF', '2019-12-31')),
    await tryAddFact(cadre, assessed('2024', 'COMPETENT')),
    await tryAddFact(recruit, officeFact('STAFF', null)),
  ]).toEqual(['alone', 'alone', 'alone'])
})

test("editing a colleague's fact does not make it one's own, and changing the native place needs approval", async () => {
  const answers = { ...particulars.answers, nativePlace: '金平' }
  const params = await addCadreFact(head, await createFile('何平'), { ...particulars, answers })
  const correction = (more: object, version: number) => ({ params, body: { ...particulars, answers: { ...answers, ...more }, version } })
  await officer.call(cadres.putFact, correction({ health: '健康' }, 1))
  for (const more of [{ bornOn: '1985-03-02' }, { nativePlace: '昆明' }])
    expect(await officer.refusal(cadres.putFact, correction(more, 2))).toMatchObject(approvalNeeded)
})

test('an approval request describes the whole change, and showing the old value to the officer is logged', async () => {
  const [file, other] = [await createFile('曹军'), await createFile('曹丽')]
  const wife = { kind: 'KIN', from, answers: { relation: '妻子', name: '王芳' } } as const
  const params = await addCadreFact(head, file, wife)
  const { detail } = await officer.refusal(cadres.putFact, { params, body: { ...wife, kinId: other.cadreId, version: 1 } })
  expect.soft(detail).toContain('曹丽')
  await officer.refusal(cadres.strikeFact, { params })
  const { items } = await head.call(cadres.listFileLooks, { params: office, query: { q: '曹军' } })
  expect.soft(items.map(({ parts }) => parts)).toEqual([['FAMILY'], ['FAMILY']])
  const { unitId } = await createBureau(officer, testApp.node('甲县委'), '林业局')
  const body = { name: '林业局', kind: 'INSTITUTION', level: 'TOWNSHIP_CHIEF', establishment: 10, areaCode: null, version: 1 } as const
  expect((await officer.refusal(cadres.putUnit, { params: { ...office, unitId }, body })).detail).toContain('事业单位')
})

test("a second unit or position with the same name needs a head's approval", async () => {
  const { unitId } = await createBureau(officer, testApp.node('甲县委'), '水务局')
  const unit = { name: '水务局', kind: 'GOVERNMENT', level: 'TOWNSHIP_CHIEF', establishment: 99, areaCode: null } as const
  expect(await officer.refusal(cadres.putUnit, { params: { ...office, unitId: randomUUID() }, body: unit })).toMatchObject(approvalNeeded)
  const twin = {
    params: { ...office, unitId, positionId: randomUUID() },
    body: { name: '局长', level: 'TOWNSHIP_CHIEF', places: 1, reportsTo: null, leads: false, guarded: false },
  } as const
  expect(await officer.refusal(cadres.putPosition, twin)).toMatchObject(approvalNeeded)
  const request = (await head.call(listAgreements, {})).others.find(({ about }) => about.zh.includes('水务局局长'))
  await head.call(decideAgreement, { params: { agreementId: request?.id ?? '' }, body: { agreed: true, reason: '' } })
  await officer.call(cadres.putPosition, twin)
})

test('an approval request is logged once when read, is hidden from notifications and later-joining relatives, and links to the file', async () => {
  const file = await createFile('许平')
  const params = await addCadreFact(head, file, { kind: 'SANCTION', from, answers: { sanction: 'DEMERIT', by: '县监委', reason: '酒驾' } })
  await addCadreFact(head, file, { kind: 'KIN', from, answers: { relation: '哥哥', name: '许安' } })
  await officer.refusal(cadres.strikeFact, { params })
  const noticesOf = async ({ accountId }: Person) => {
    await catchUp(testApp.app.jobsPool, testApp.app.projections)
    return JSON.stringify(
      await testApp.inside((ctx) => ctx.query(sql`select * from platform.notification where account_id = ${accountId}`)),
    )
  }
  expect.soft(await noticesOf(head)).not.toContain('酒驾')
  await head.call(listAgreements, {})
  const request = (await head.call(listAgreements, {})).others.find(({ about }) => about.zh.includes('酒驾'))
  const { items } = await head.call(cadres.listFileLooks, { params: office, query: { q: '许平' } })
  expect.soft(items.map(({ byName, parts }) => `${byName} ${parts.join()}`)).toEqual(['罗文英 CONDUCT', '陈思远 CONDUCT'])
  const brother = await testApp.signIn('PERSONNEL_HEAD', '甲县委', { name: '许安' })
  expect.soft(JSON.stringify(await brother.call(listAgreements, {}))).not.toContain('酒驾')
  const agreeing = { params: { agreementId: request?.id ?? '' }, body: { agreed: true, reason: '' } }
  expect.soft((await brother.ask(decideAgreement, agreeing)).status).not.toBe(200)
  await head.ask(decideAgreement, agreeing)
  expect(await noticesOf(officer)).toContain(`/console/files?purpose=KEEPING&cadre=${file.cadreId}`)
})

test('spaces and invisible characters in a name do not bypass the own-file and relative checks', async () => {
  const own = { params: { ...office, cadreId: randomUUID() }, body: { name: '和\u200B春 梅', sex: 'FEMALE' } } as const
  const herself = await testApp.signIn('PERSONNEL_OFFICER', '甲县委', { name: '和春梅' })
  expect.soft((await herself.ask(cadres.putCadre, own)).body).toMatchObject({ code: 'OWN_FILE' })
  const file = await createFile('石磊')
  await addCadreFact(officer, file, { kind: 'KIN', from, answers: { relation: '妻子', name: '和 春梅' } })
  expect((await herself.ask(cadres.getCadre, { params: file, query: { purpose: 'KEEPING' } })).body).toMatchObject({ code: 'OWN_FILE' })
})
