/** Tests study packs and their downloads, credit for collective study, and members' questions. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { putFile } from '#contract/portal/files'
import * as recording from '#contract/party-life/record'
import * as attendance from '#contract/party-life/attendance'
import * as members from '#contract/directory/members'
import type { BodyIn } from '#contract/operation'
import * as study from '#contract/party-life/study'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { rebuildProjection, setClock } from '#platform'
import { beginThemeDay, holdThemeDay } from '../../../test/drivers/gathering.ts'
import { createWavTone } from '../../../test/fixtures/audio.ts'
import { approvePack } from '../../../test/drivers/studyPack.ts'
import { studyCreditsProjection } from './credits.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let testApp: TestApp
let town: Person
let secretary: Person
let recorder: Person
let member: Person
let memberIds: string[]
const branch = () => testApp.node('甲村党支部')
const branchParams = () => ({ organisationId: branch().id })

beforeAll(async () => {
  setClock('2026-05-20T18:00:00+08:00')
  testApp = await createTestApp()
  memberIds = await testApp.addMembers('甲村党支部', 5)
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  recorder = await testApp.signIn('RECORDER', '甲村党支部')
  member = await testApp.signIn('MEMBER', '甲村党支部', { memberId: memberIds[0] ?? '' })
})

afterAll(() => testApp.close())

const article = (text = '第一段。') => ({ id: randomUUID(), kind: 'ARTICLE' as const, title: '读一读', text })
const sound = createWavTone(5000)

const reviewers = new Map<string, Person[]>()

/** Submits a pack and has it approved. */
async function publish(body: Partial<BodyIn<typeof study.putPack>> = {}, by = town, organisation = '甲镇党委') {
  const params = { organisationId: testApp.node(organisation).id, packId: randomUUID() }
  await by.call(study.putPack, { params, body: { title: '守边护林', minutes: 30, parts: [article()], ...body } })
  const signIn = (name: string) => testApp.signIn(by === town ? 'COMMITTEE_ADMIN' : 'ORG_DEPARTMENT', organisation, { name })
  if (!reviewers.has(organisation)) reviewers.set(organisation, [await signIn('赵初审'), await signIn('钱复审'), await signIn('孙终审')])
  await approvePack(params.packId, reviewers.get(organisation) ?? [])
  return by.call(study.getPack, { params: { packId: params.packId } })
}

async function upload(by = town): Promise<string> {
  const fileId = randomUUID()
  await by.call(putFile, { params: { fileId }, query: { name: '听.wav' }, body: sound })
  return fileId
}

const offeredTitles = async (to: Person) => (await to.call(study.listPacks, {})).items.map(({ title }) => title)

describe('a pack', () => {
  test('reports its size and is offered only to organisations below the publisher @main', async () => {
    const pack = await publish({ title: '只给甲镇', parts: [article('一二三')] })
    expect(pack).toMatchObject({ bytes: 9, kinds: ['ARTICLE'], organisationName: '甲镇党委' })
    expect(await offeredTitles(member)).toContain('只给甲镇')
    expect(await offeredTitles(await testApp.signIn('MEMBER', '丙村党支部'))).not.toContain('只给甲镇')
    const elsewhere = await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委')
    expect(await elsewhere.refusal(study.getPack, { params: { packId: pack.id } })).toMatchObject({ status: 404 })
    expect(await (await testApp.signIn('SYSTEM_ADMIN', '甲镇党委')).call(study.listPacks, {})).toEqual({
      items: [],
      next: null,
      topics: [],
    })
  })

  test('cannot be published by a town under the id of a provincial pack', async () => {
    const { id: packId } = await publish({ title: '全省学' }, await testApp.signIn('ORG_DEPARTMENT', '省委'), '省委')
    const over = {
      params: { organisationId: testApp.node('甲镇党委').id, packId },
      body: { title: '镇里的', minutes: 30, parts: [article()] },
    }
    expect(await town.refusal(study.putPack, over)).toMatchObject({ status: 409, code: 'ID_TAKEN' })
    expect(await member.call(study.getPack, { params: { packId } })).toMatchObject({ title: '全省学' })
  })

  test('is submitted idempotently and can be updated only with the current version', async () => {
    const params = { organisationId: testApp.node('甲镇党委').id, packId: randomUUID() }
    const body = { title: '开好会', minutes: 30, parts: [article()] }
    expect((await town.call(study.putPack, { params, body })).version).toBe(1)
    expect((await town.call(study.putPack, { params, body })).version).toBe(1)
    expect(await town.refusal(study.putPack, { params, body: { ...body, title: '改名', version: 7 } })).toMatchObject({
      code: 'STALE_VERSION',
    })
    expect(await town.call(study.putPack, { params, body: { ...body, title: '改名', version: 1 } })).toMatchObject({
      title: '改名',
      version: 2,
    })
  })

  test('is visible only to its publisher after it expires or is withdrawn', async () => {
    const expired = await publish({ title: '过期的', expiresOn: '2020-01-01' })
    const gone = await publish({ title: '撤回的' })
    await town.call(study.withdrawPack, { params: { organisationId: gone.organisationId, packId: gone.id }, body: { reason: '有错字' } })
    expect(await offeredTitles(member)).not.toEqual(expect.arrayContaining(['过期的']))
    expect(await offeredTitles(member)).not.toEqual(expect.arrayContaining(['撤回的']))
    for (const packId of [expired.id, gone.id]) expect((await member.refusal(study.getPack, { params: { packId } })).status).toBe(404)
    const { items, reach } = await town.call(study.listPublished, { params: { organisationId: gone.organisationId } })
    expect(items.find(({ id }) => id === gone.id)).toMatchObject({ withdrawReason: '有错字' })
    expect(reach).toEqual({ branches: 2, members: 5 })
  })

  test("rejects another user's file, a wrong media type or empty text, and names the part", async () => {
    const fileId = await upload(recorder)
    const wrong = [
      [{ id: randomUUID(), kind: 'AUDIO' as const, title: '别人的', fileId }, 'body.parts.0.fileId'],
      [{ id: randomUUID(), kind: 'VIDEO' as const, title: '不是视频', fileId: await upload() }, 'body.parts.0.fileId'],
      [{ ...article(' '), text: ' ' }, 'body.parts.0.text'],
    ] as const
    for (const [part, path] of wrong) {
      const params = { organisationId: testApp.node('甲镇党委').id, packId: randomUUID() }
      expect(await town.refusal(study.putPack, { params, body: { title: '错', minutes: 1, parts: [part] } })).toMatchObject({
        status: 400,
        fields: [{ path }],
      })
    }
  })

  test('supports range requests, so that a download can resume', async () => {
    const part = { id: randomUUID(), kind: 'AUDIO' as const, title: '听', fileId: await upload() }
    const pack = await publish({ parts: [part] })
    const fetch = (headers: Record<string, string>) =>
      testApp.app.http.inject({
        method: 'GET',
        url: `/api/study/packs/${pack.id}/parts/${part.id}/content`,
        headers: { ...member.headers, ...headers },
      })
    const fullResponse = await fetch({})
    expect([fullResponse.statusCode, fullResponse.headers['accept-ranges'], fullResponse.headers['content-type']]).toEqual([
      200,
      'bytes',
      'audio/wav',
    ])
    expect(fullResponse.rawPayload.equals(sound)).toBe(true)
    const rest = await fetch({ range: 'bytes=1000-', 'if-range': String(fullResponse.headers['etag']) })
    expect([rest.statusCode, rest.headers['content-range']]).toEqual([206, `bytes 1000-${sound.length - 1}/${sound.length}`])
    expect(rest.rawPayload.equals(sound.subarray(1000))).toBe(true)
    expect((await fetch({ range: 'bytes=0-9' })).rawPayload.equals(sound.subarray(0, 10))).toBe(true)
    expect((await fetch({ range: 'bytes=-5' })).rawPayload.equals(sound.subarray(-5))).toBe(true)
    expect((await fetch({ range: 'bytes=9-', 'if-range': '"another"' })).statusCode).toBe(200)
    expect((await fetch({ range: 'bytes=0-1,4-5' })).statusCode).toBe(200)
    const beyond = await fetch({ range: `bytes=${sound.length}-` })
    expect([beyond.statusCode, beyond.headers['content-range']]).toEqual([416, `bytes */${sound.length}`])
  })
})

const item = (minutes: number, form: 'COLLECTIVE' | 'TRAINING' = 'COLLECTIVE') => ({
  id: randomUUID(),
  packId: null,
  title: '学习党章',
  minutes,
  form,
})

describe('collective study', () => {
  test('is credited to attendees after confirmation, up to the duration of the gathering @main', async () => {
    const { params, gathering, at } = await beginThemeDay(recorder, branch())
    const plan = await recorder.call(study.putStudyPlan, { params, body: { items: [item(20), item(25)], version: 0 } })
    expect(plan).toMatchObject({ minutes: 45, counted: null, version: 1 })
    await testApp.catchUp()
    expect((await member.call(study.getMyLedger, {})).items).toEqual([])
    // Three of the five members attend, and the gathering lasts half an hour.
    const rows = gathering.roster.map(({ memberId }) => ({
      memberId,
      state: memberIds.indexOf(memberId) < 3 ? ('PRESENT_ONLINE' as const) : ('ABSENT' as const),
      deviceAt: at,
    }))
    const called = await recorder.call(attendance.putAttendance, { params, body: { rows } })
    const actualEnd = new Date(Date.parse(at) + 1_800_000).toISOString()
    const record = { actualStart: at, actualEnd, hostId: memberIds[0] ?? '', agenda: [], minutes: '学习。', version: called.version }
    const { version } = await recorder.call(recording.putRecord, { params, body: record })
    await secretary.call(recording.confirmGathering, { params, body: { version } })
    await testApp.catchUp()
    const ledger = await member.call(study.getMyLedger, {})
    expect(ledger.items).toMatchObject([
      { gatheringId: params.gatheringId, minutes: 30, kinds: ['THEME_DAY'], studied: ['学习党章', '学习党章'] },
    ])
    expect(ledger.learning).toMatchObject({ tenths: 5, requiredTenths: 320, missingTenths: 315 })
    expect(ledger.learning.sentence.zh).toContain('尚缺31.5学时')
    const { items } = await secretary.call(study.listLedgers, { params: branchParams() })
    expect(Object.fromEntries(items.map(({ memberId, learning }) => [memberId, learning.tenths]))).toEqual(
      Object.fromEntries(memberIds.map((id, n) => [id, n < 3 ? 5 : 0])),
    )
    // The list is in roster order, not ranked by hours.
    const roster = await secretary.call(members.listMembers, { params: branchParams() })
    expect(items.map(({ memberId }) => memberId)).toEqual(roster.items.map(({ id }) => id))
    await rebuildProjection(testApp.app.jobsPool, studyCreditsProjection)
    expect((await member.call(study.getMyLedger, {})).items).toEqual(ledger.items)
  })

  test('can be added after confirmation only by the secretary, and is marked as added later', async () => {
    const anHourAgo = new Date(Date.now() - 3_600_000).toISOString()
    const params = await holdThemeDay(recorder, secretary, branch(), 0, anHourAgo)
    const before = (await member.call(study.getMyLedger, {})).items.length
    expect(await recorder.refusal(study.putStudyPlan, { params, body: { items: [item(20)], version: 0 } })).toMatchObject({
      code: 'WRONG_STATE',
    })
    expect(await secretary.refusal(study.putStudyPlan, { params, body: { items: [item(31)], version: 0 } })).toMatchObject({
      code: 'TIMES_IMPOSSIBLE',
    })
    const body = { items: [item(30, 'TRAINING')], version: 0 }
    const plan = await secretary.call(study.putStudyPlan, { params, body })
    expect(plan).toMatchObject({ addedLater: true, counted: 30, version: 1 })
    expect(await secretary.call(study.putStudyPlan, { params, body })).toEqual(plan)
    await testApp.catchUp()
    const { items } = await member.call(study.getMyLedger, {})
    expect(items).toHaveLength(before + 1)
    expect(items.find(({ gatheringId }) => gatheringId === params.gatheringId)).toMatchObject({ training: true })
  })

  test('counts once when two gatherings take place at the same time', async () => {
    const totals = async () => [
      (await member.call(study.getMyLedger, {})).learning.tenths,
      (await secretary.call(study.listLedgers, { params: branchParams() })).items.find(({ memberId }) => memberId === memberIds[0])
        ?.learning.tenths,
    ]
    const [before = 0] = await totals()
    const start = new Date(Date.now() - 3 * 3_600_000).toISOString()
    for (let n = 0; n < 2; n += 1) {
      const params = await holdThemeDay(recorder, secretary, branch(), 0, start)
      await secretary.call(study.putStudyPlan, { params, body: { items: [item(30)], version: 0 } })
    }
    await testApp.catchUp()
    expect(await totals()).toEqual([before + 5, before + 5])
  })

  test('is available to the member as a PDF, and the branch list is closed to superiors, recorders and members', async () => {
    const { status, body } = await member.ask(study.getMyLedgerPaper, {})
    expect(status).toBe(200)
    expect((body as Buffer).subarray(0, 5).toString()).toBe('%PDF-')
    for (const other of [town, recorder, member])
      expect((await other.refusal(study.listLedgers, { params: branchParams() })).status).toBe(403)
  })

  test('can refer only to a pack offered to the branch', async () => {
    const { params } = await beginThemeDay(recorder, branch())
    const foreign = await publish({}, await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委'), '乙镇党委')
    const own = await publish({ title: '真名' })
    const wrong = { ...item(10), packId: foreign.id }
    expect(await recorder.refusal(study.putStudyPlan, { params, body: { items: [wrong], version: 0 } })).toMatchObject({
      fields: [{ path: 'body.items.0.packId' }],
    })
    const plan = await recorder.call(study.putStudyPlan, {
      params,
      body: { items: [{ ...item(10), packId: own.id, title: '随手写的' }], version: 0 },
    })
    expect(plan.items).toMatchObject([{ title: '真名' }])
  })
})

describe('a question', () => {
  test('is stored once, answered by the branch, and hidden from other members', async () => {
    const params = { ...branchParams(), questionId: randomUUID() }
    const pack = await publish({ title: '开好会' })
    const body = { packId: pack.id, text: '预备党员能表决吗？' }
    const asked = await member.call(study.askQuestion, { params, body })
    expect(asked).toMatchObject({ about: '开好会', answer: '' })
    expect(await member.call(study.askQuestion, { params, body })).toEqual(asked)
    expect(await member.refusal(study.askQuestion, { params, body: { text: '别的' } })).toMatchObject({ code: 'ID_TAKEN' })
    await recorder.call(study.answerQuestion, { params, body: { text: '不能，可以参加讨论。' } })
    expect((await member.call(study.listMyQuestions, {})).items).toMatchObject([{ text: body.text, answer: '不能，可以参加讨论。' }])
    expect((await secretary.call(study.listQuestions, { params: branchParams() })).items).toHaveLength(1)
    const another = await testApp.signIn('MEMBER', '甲村党支部', { memberId: memberIds[1] ?? '' })
    expect((await another.call(study.listMyQuestions, {})).items).toEqual([])
    expect((await another.refusal(study.listQuestions, { params: branchParams() })).status).toBe(403)
  })

  test("keeps an officer's answer when a colleague answers too", async () => {
    const params = { ...branchParams(), questionId: randomUUID() }
    await member.call(study.askQuestion, { params, body: { text: '党费怎么交？' } })
    await expectNoLostUpdate({
      readVersion: async () =>
        (await secretary.call(study.listQuestions, { params: branchParams() })).items.find(({ id }) => id === params.questionId)?.version,
      save: (which, version) => recorder.ask(study.answerQuestion, { params, body: { text: `答复${which}`, version } }),
    })
  })
})
