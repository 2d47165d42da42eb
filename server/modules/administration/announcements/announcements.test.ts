import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as api from '#contract/administration/announcements'
import type { BodyIn } from '#contract/operation'
import { putFile } from '#contract/portal/files'
import { listNotifications } from '#contract/portal/notifications'
import { getShelf } from '#contract/portal/sync'
import { listMyTasks } from '#contract/portal/tasks'
import { setClock, sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { smallTree } from '../../../test/harness/tree.ts'

type Input = BodyIn<typeof api.putAnnouncement>
type Params = { announcementId: string }

let app: TestApp
let county: Person, town: Person, secretary: Person, recorder: Person, member: Person, outsider: Person

beforeAll(async () => {
  const many = Array.from({ length: 520 }, (_, n) => ({
    name: `第${n}党支部`,
    kind: 'BRANCH' as const,
    above: '乙镇党委',
    county: '530602',
  }))
  app = await createTestApp([...smallTree, ...many], { spoilt: true })
  county = await app.signIn('ORG_DEPARTMENT', '甲县委')
  town = await app.signIn('COMMITTEE_ADMIN', '甲镇党委')
  secretary = await app.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李书记' })
  recorder = await app.signIn('RECORDER', '甲村党支部')
  member = await app.signIn('MEMBER', '甲村党支部')
  outsider = await app.signIn('COMMITTEE_ADMIN', '乙镇党委')
})
afterAll(() => app.close())

const officers = { roles: [...api.signingRoles] }
const content = { title: '换届通知', text: '请按期换届。' }
const input: Input = { ...content, audience: officers }
const atBranch = (params: Params) => ({ params: { ...params, organisationId: app.node('甲村党支部').id } })
const deliver = () => runJobToEnd(app.app, 'announcements.deliver')
const inHours = (hours: number) => new Date(Date.now() + hours * 3_600_000)
const withdraw = (by: Person, params: Params) => by.call(api.withdrawAnnouncement, { params, body: { reason: '误发' } })
const inboxOf = async (person: Person, { announcementId }: Params) =>
  (await person.call(listNotifications)).items.filter(({ href }) => href.includes(announcementId)).map(({ title }) => title.zh)
const tasksOf = async (person: Person, { announcementId }: Params) =>
  (await person.call(listMyTasks)).items.filter(({ key }) => key.includes(announcementId)).map(({ act }) => act.zh)

async function send(changes: Partial<Input> = {}, by = county): Promise<Params> {
  const params = { announcementId: randomUUID() }
  await by.call(api.putAnnouncement, { params, body: { ...input, ...changes } })
  return params
}

async function forward(by: Person, params: Params, audience: Input['audience'] = officers): Promise<Params> {
  const request = { params: { ...params, forwardId: randomUUID() }, body: { audience, note: '请落实' } }
  await by.call(api.forwardAnnouncement, request)
  return { announcementId: (await by.call(api.forwardAnnouncement, request)).id }
}

async function upload(by: Person): Promise<string> {
  return (await by.call(putFile, { params: { fileId: randomUUID() }, query: { name: '附件.pdf' }, body: Buffer.from('%PDF-1.4') })).id
}

test('the count before sending follows tree, kind and post, and equals the delivery', async () => {
  const organisationIds = [app.node('甲镇党委').id]
  const cases: [Input['audience'], number[]][] = [
    [officers, [3, 3, 1]],
    [{ ...officers, includesBelow: false }, [1, 1, 0]],
    [{ ...officers, organisationIds, includesBelow: false }, [1, 1, 0]],
    [{ ...officers, organisationIds, kinds: ['BRANCH'] }, [2, 2, 1]],
    [{ roles: ['BRANCH_SECRETARY'] }, [2, 2, 1]],
    [{ roles: ['COMMITTEE_ADMIN', 'MEMBER'] }, [3, 1, 0]],
  ]
  for (const [audience, [organisations, signing, unstaffed]] of cases) {
    expect(await county.call(api.countAnnouncementAudience, { body: { audience } })).toEqual({ organisations, signing, unstaffed })
    const sent = await county.call(api.getSentAnnouncement, { params: await send({ audience }) })
    expect(sent).toMatchObject({ reached: organisations, totals: { total: signing, unstaffed } })
  }
})

test('an organisation that gets a notice both ways signs once, which ends the task of every officer @main', async () => {
  const params = await send()
  await county.call(api.putAnnouncement, { params, body: input })
  const forwarded = await forward(town, params)
  expect(await inboxOf(recorder, params)).toEqual(['换届通知'])
  expect(await tasksOf(recorder, params)).toEqual(['签收通知'])
  for (const person of [secretary, recorder]) await person.call(api.signAnnouncement, atBranch(params))
  expect(await tasksOf(recorder, params)).toEqual([])
  expect((await county.call(api.listSentAnnouncements)).items[0]?.totals).toEqual({ total: 3, signed: 2, pending: 0, unstaffed: 1 })
  const signed = await town.call(api.listAnnouncementReceipts, { params: forwarded, query: { state: 'SIGNED' } })
  expect(signed.items).toMatchObject([{ name: '甲村党支部', signedBy: '李书记' }])
  const unsigned = await county.call(api.listAnnouncementReceipts, { params, query: { state: 'UNSIGNED' } })
  expect(unsigned.items).toMatchObject([{ name: '乙村党支部', state: 'UNSTAFFED' }])
})

test('a member reads a notice and its file without an inbox entry, event or audit row, and cannot sign', async () => {
  const fileId = await upload(county)
  const params = await send({ fileIds: [fileId] })
  const download = async (by: Person) => (await by.ask(api.getAnnouncementFile, { params: { ...params, fileId } })).status
  expect(await Promise.all([county, secretary, member, outsider].map(download))).toEqual([200, 200, 404, 404])
  expect((await member.ask(api.getReceivedAnnouncement, atBranch(params))).status).toBe(404)
  await forward(secretary, params, { roles: ['MEMBER'] })
  expect(await tasksOf(member, params)).toEqual(['查看通知'])
  expect(await member.call(api.getReceivedAnnouncement, atBranch(params))).toMatchObject({ ...content, postId: null })
  expect(await download(member)).toBe(200)
  for (const table of ['platform.audit', 'platform.event', 'platform.notification'])
    expect(await app.inside((ctx) => ctx.query(sql`select from ${sql.table(table)} where account_id = ${member.accountId}`))).toEqual([])
  expect((await member.refusal(api.signAnnouncement, atBranch(params))).code).toBe('NOT_ALLOWED')
  await withdraw(county, params)
  expect(await Promise.all([county, secretary, member].map(download))).toEqual([200, 404, 404])
})

test('a correction and a withdrawal carry on to forwards and to the offline copy', async () => {
  const params = await send({ audience: { roles: ['COMMITTEE_ADMIN'] } })
  const forwarded = await forward(town, params)
  const { cursor } = await secretary.call(getShelf)
  const body = { ...content, text: '改为下月。', note: '时间有变', version: 1 }
  expect((await town.refusal(api.correctAnnouncement, { params: forwarded, body })).code).toBe('WRONG_STATE')
  for (let attempt = 0; attempt < 2; attempt += 1) await county.call(api.correctAnnouncement, { params, body })
  expect(await inboxOf(secretary, params)).toEqual(['已更正：换届通知'])
  const { entries } = await secretary.call(getShelf, { query: { since: cursor } })
  expect(entries.filter(({ operation }) => operation === api.getReceivedAnnouncement.id)).toMatchObject([
    { answer: { text: '改为下月。', corrections: [{ note: '时间有变' }] } },
  ])
  await withdraw(county, params)
  expect(await inboxOf(secretary, params)).toEqual(['已撤回：换届通知'])
  expect(await tasksOf(secretary, params)).toEqual([])
  expect(await secretary.call(api.getReceivedAnnouncement, atBranch(params))).toMatchObject({ text: '', withdrawalReason: '误发' })
  expect(await town.call(api.getSentAnnouncement, { params: forwarded })).toMatchObject({ text: '', state: 'WITHDRAWN' })
  expect((await secretary.refusal(api.signAnnouncement, atBranch(params))).code).toBe('WRONG_STATE')
})

test.each([true, false])('withdrawing a forward spares a branch only if it also has the notice directly (%s)', async (includesBelow) => {
  const params = await send({ audience: { ...officers, includesBelow } })
  const forwarded = await forward(town, params)
  await forward(secretary, params, { roles: ['MEMBER'] })
  await withdraw(town, forwarded)
  expect((await member.call(api.getReceivedAnnouncement, atBranch(params))).text).toBe(includesBelow ? content.text : '')
  expect(await inboxOf(secretary, params)).toEqual([includesBelow ? '换届通知' : '已撤回：换届通知'])
})

test('a forward alerts a branch that has signed only if it has a note, and asks for no second signature', async () => {
  const params = await send()
  await secretary.call(api.signAnnouncement, atBranch(params))
  const bodiesOf = async (person: Person) =>
    (await person.call(listNotifications)).items.filter(({ href }) => href.includes(params.announcementId)).map(({ body }) => body.zh)
  await town.call(api.forwardAnnouncement, { params: { ...params, forwardId: randomUUID() }, body: { audience: officers, note: '' } })
  await forward(town, params, { roles: ['BRANCH_SECRETARY'] })
  expect([await bodiesOf(secretary), await bodiesOf(recorder)]).toEqual([['甲镇党委转发：请落实'], ['来自甲县委']])
  expect(await tasksOf(secretary, params)).toEqual([])
})

test('a member gets a new task when an old notice is withdrawn', async () => {
  const params = await send()
  const { announcementId } = await forward(secretary, params, { roles: ['MEMBER'] })
  await app.inside((ctx) => ctx.query(sql`update announcements.announcement set send_at = ${inHours(-240)} where id = ${announcementId}`))
  expect(await tasksOf(member, params)).toEqual([])
  await withdraw(county, params)
  const task = (await member.call(listMyTasks)).items.find(({ key }) => key === `announcement-read:${params.announcementId}:withdrawn`)
  expect(task).toMatchObject({ title: { zh: '已撤回：换届通知' }, note: { zh: '误发' } })
})

test('an empty title and an empty text are reported together, and a draft needs no text', async () => {
  const request = { params: { announcementId: randomUUID() }, body: { ...input, title: '', text: '' } }
  expect((await county.refusal(api.putAnnouncement, request)).fields).toMatchObject([{ path: 'body.title' }, { path: 'body.text' }])
  await send({ text: '', isDraft: true })
})

test('bad input is refused at its field', async () => {
  const cases: Record<string, Partial<Input>> = {
    'body.text': { text: ' ' },
    'body.dueOn': { dueOn: '2020-01-01' },
    'body.sendAt': { sendAt: inHours(-1).toISOString() },
    'body.fileIds.0': { fileIds: [await upload(outsider)] },
    'body.audience': { audience: { ...officers, kinds: ['TEMP_BRANCH'] } },
    'body.audience.organisationIds.0': { audience: { ...officers, organisationIds: [app.node('乙镇党委').id] } },
  }
  for (const [path, changes] of Object.entries(cases)) {
    const problem = await county.refusal(api.putAnnouncement, { params: { announcementId: randomUUID() }, body: { ...input, ...changes } })
    expect(problem.fields).toMatchObject([{ path }])
  }
})

test('only the sender manages a notice, and can forbid forwarding', async () => {
  const params = await send({ allowsForwarding: false })
  await expect(forward(town, params)).rejects.toThrow('NOT_ALLOWED')
  await expect(forward(outsider, await send())).rejects.toThrow('NOT_FOUND')
  await expect(withdraw(town, params)).rejects.toThrow('NOT_FOUND')
  expect((await town.ask(api.listAnnouncementReceipts, { params })).status).toBe(404)
  expect((await county.refusal(api.removeAnnouncement, { params })).code).toBe('WRONG_STATE')
})

test('the job finishes a large delivery, and stops one that was withdrawn', async () => {
  const names = Array.from({ length: 520 }, (_, n) => `第${n}党支部`).toSorted((a, b) => (app.node(a).id < app.node(b).id ? 1 : -1))
  const last = await app.signIn('BRANCH_SECRETARY', names[0] ?? '')
  const [params, withdrawn] = [await send({}, outsider), await send({}, outsider)]
  expect(await outsider.call(api.getSentAnnouncement, { params })).toMatchObject({ reached: 500, isDelivering: true })
  await withdraw(outsider, withdrawn)
  await deliver()
  expect(await outsider.call(api.getSentAnnouncement, { params })).toMatchObject({ reached: 521, isDelivering: false })
  expect([await inboxOf(last, params), await inboxOf(last, withdrawn)]).toEqual([['换届通知'], []])
  await withdraw(outsider, params)
  await deliver()
  expect(await inboxOf(last, params)).toEqual(['已撤回：换届通知'])
})

test('an organisation is reminded once a day, however many levels ask', async () => {
  const params = await send()
  const forwarded = await forward(town, params)
  expect(await county.call(api.remindAnnouncementRecipients, { params })).toEqual({ reminded: 1 })
  expect(await town.call(api.remindAnnouncementRecipients, { params: forwarded })).toEqual({ reminded: 0 })
  setClock(inHours(24))
  expect(await town.call(api.remindAnnouncementRecipients, { params: forwarded })).toEqual({ reminded: 1 })
  expect([await inboxOf(secretary, params), await inboxOf(town, params)]).toEqual([['签收提醒：换届通知'], ['换届通知']])
})

test('a scheduled notice leaves at its time, and a draft never does', async () => {
  const sendAt = inHours(1).toISOString()
  const [scheduled, draft] = [await send({ sendAt }), await send({ sendAt, isDraft: true })]
  await deliver()
  expect(await tasksOf(secretary, scheduled)).toEqual([])
  setClock(inHours(2))
  await deliver()
  expect([await tasksOf(secretary, scheduled), await tasksOf(secretary, draft)]).toEqual([['签收通知'], []])
  await county.call(api.removeAnnouncement, { params: draft })
  expect((await county.ask(api.getSentAnnouncement, { params: draft })).status).toBe(404)
})

test('a new officer gets the open task, and a dissolved branch owes no signature', async () => {
  const { id } = app.node('乙村党支部')
  const audience = { ...officers, organisationIds: [id] }
  const [params, scheduled] = [await send({ audience }), await send({ audience, sendAt: inHours(1).toISOString() })]
  expect(await tasksOf(await app.signIn('BRANCH_SECRETARY', '乙村党支部'), params)).toEqual(['签收通知'])
  await app.inside((ctx) => ctx.query(sql`update organisations.organisation set dissolved_on = platform.today() where id = ${id}`))
  expect((await county.call(api.getSentAnnouncement, { params })).totals.total).toBe(0)
  setClock(inHours(2))
  await deliver()
  expect(await inboxOf(county, scheduled)).toEqual(['定时发布未成功：换届通知'])
})
