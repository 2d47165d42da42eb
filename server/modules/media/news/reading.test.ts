/** Who gets which item, in which order, and by which route. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { openCase, takeStep } from '#contract/core/cases'
import { getShown, getShownFile, listShown } from '#contract/core/publicCases'
import { textToDocument } from '#contract/media/document'
import { getArticle, getArticleFile, listChannels, listFavourites, listFeed, putFavourite } from '#contract/media/news'
import * as editing from '#contract/media/newsEditing'
import type { QueryIn } from '#contract/operation'
import { getShelf, keyOf, shortKey } from '#contract/portal/sync'
import { listMyTasks } from '#contract/portal/tasks'
import { sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { articleContent, type Content, createNewsDesk, type NewsDesk, uploadPicture } from '../../../test/drivers/news.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { seedArticle } from './seeding.ts'

let testApp: TestApp
let desk: NewsDesk
let member: Person
let neighbour: Person

beforeAll(async () => {
  testApp = await createTestApp()
  desk = await createNewsDesk(testApp, '甲县委')
  member = await testApp.signIn('MEMBER', '甲村党支部')
  neighbour = await testApp.signIn('MEMBER', '乙村党支部')
})
beforeEach(() => testApp.inside((ctx) => ctx.query(sql`delete from news.publication`)))
afterAll(() => testApp.close())

/** Adds a published article, and returns its id. */
async function add(at: string, title: string, daysAgo = 0, changes: Partial<Content> = {}): Promise<string> {
  const people = ['甲', '乙', '丙', '丁'].map((name) => ({ name }))
  const article = { id: randomUUID(), node: testApp.node(at), content: articleContent({ title, ...changes }), daysAgo, people }
  await testApp.inside((ctx) => seedArticle(ctx, testApp.app.services, article))
  return article.id
}
const titles = async (person: Person, query: QueryIn<typeof listFeed> = {}) =>
  (await person.call(listFeed, { query })).items.map(({ title }) => title)
const fetchPage = (url: string, { headers }: Person = testApp.stranger) => testApp.app.http.inject({ url, headers })
const recall = (id: string, again: boolean) =>
  desk.author.call(editing.recallArticle, { params: desk.paramsOf(id), body: { reason: '有误', again } })

test('the feed starts with the lead, the pinned and the local news, and pages through the rest once', async () => {
  const [lead, pinned] = [await add('甲县委', '头条', 40), await add('甲县委', '置顶', 30)]
  await add('甲村党支部', '本村旧闻', 20)
  await add('甲村党支部', '本村', 3)
  await add('乙村党支部', '邻村', 2)
  await add('省委', '全省', 1)
  await add('丙村党支部', '外县')
  const feature = (id: string, isPinned: boolean, isLead: boolean) => ({ params: desk.paramsOf(id), body: { isPinned, isLead } })
  await desk.author.call(editing.putPlacement, feature(pinned, true, true))
  await desk.author.call(editing.putPlacement, feature(lead, false, true))
  const first = await member.call(listFeed, { query: { limit: 1 } })
  expect(first.items.map((item) => `${item.title} ${item.feature}`)).toEqual([
    '头条 LEAD',
    '置顶 PINNED',
    '本村 LOCAL',
    '邻村 LOCAL',
    '全省 null',
  ])
  expect(await titles(member, { cursor: first.next ?? '' })).toEqual(['本村旧闻'])
  expect(await titles(testApp.stranger, { county: '532530' })).toEqual(['头条', '置顶', '邻村', '本村', '全省', '本村旧闻'])
  expect(await titles(member, { county: '530602' })).toEqual(['外县', '全省'])
  expect(await titles(testApp.stranger)).toEqual(['外县', '全省', '邻村', '本村', '本村旧闻', '置顶', '头条'])
  expect((await member.refusal(listFeed, { query: { cursor: 'x' } })).status).toBe(400)

  for (const title of ['二', '三']) await desk.author.call(editing.putPlacement, feature(await add('甲县委', title), true, false))
  expect((await desk.author.refusal(editing.putPlacement, feature(lead, true, true))).code).toBe('INVALID')
  const { items } = await desk.author.call(editing.listPlacements, { params: { organisationId: desk.organisationId } })
  expect(items.map(({ title }) => title)).toEqual(['头条', '三', '二', '置顶'])
})

test('a search finds every word in the title or text, also one character, and shows the passage', async () => {
  await add('甲县委', '草果种植', 2, { document: textToDocument(`${'前言。'.repeat(40)}雨季注意排水，产量提高100%。Wi-Fi`) })
  await add('甲县委', '雨季出行', 1)
  await add('甲县委', '雨季党员值班', 0, { audience: 'MEMBERS' })
  const search = (q: string) => titles(testApp.stranger, { q })
  expect(await search('雨')).toEqual(['雨季出行', '草果种植'])
  expect(await titles(member, { q: '雨季' })).toHaveLength(3)
  for (const q of ['排水　草果', 'wi-fi', '%']) expect(await search(q), q).toEqual(['草果种植'])
  for (const q of ['草果 出行', '_', "';--\\"]) expect(await search(q), q).toEqual([])
  expect((await member.call(listFeed, { query: { q: '排水' } })).items[0]?.summary).toContain('雨季注意排水')
})

test('disclosures have their own channel, and leave it when they are taken back', async () => {
  const caseId = randomUUID()
  const answers = { title: '党费收支', kind: 'PARTY', text: '结余三百元。', reach: 'BELOW', until: '2199-01-01' }
  const params = { organisationId: desk.organisationId, caseId }
  await desk.author.call(openCase, { params, body: { procedure: 'disclosure', version: 1, answers } })
  await desk.reviewers.final.call(takeStep, await desk.stepRequest(caseId, 'publish', { clean: true }))
  for (const query of [{ channelId: 'DISCLOSURE' }, { channelId: 'PARTY' }, { q: '结余' }]) {
    expect(await titles(member, query)).toEqual(['党费收支'])
    expect(await titles(testApp.stranger, query)).toEqual([])
  }
  for (const query of [{}, { channelId: 'MONEY' }]) expect(await titles(member, query)).toEqual([])
  await desk.author.call(takeStep, await desk.stepRequest(caseId, 'takeBack', { reason: '算错' }))
  expect(await titles(member, { channelId: 'DISCLOSURE' })).toEqual([])
})

test('an organisation’s own channels reach its readers in order, and one in use can only be hidden', async () => {
  const [border, farming] = [
    { id: randomUUID(), name: '边境党建', isHidden: false },
    { id: randomUUID(), name: '产业', isHidden: false },
  ]
  const setting = (...channels: (typeof border)[]) => ({ params: { organisationId: desk.organisationId }, body: { channels } })
  const ownTabs = async (county: string) =>
    (await testApp.stranger.call(listChannels, { query: { county } })).items.slice(7).map(({ name }) => name.zh)
  await desk.author.call(editing.putOwnChannels, setting(border, farming))
  await desk.publish({ title: '巡边', channelId: border.id })
  await desk.author.call(editing.putOwnChannels, setting({ ...farming, name: '乡村产业' }, border))
  expect([await ownTabs('532530'), await ownTabs('530602')]).toEqual([['乡村产业', '边境党建'], []])
  expect((await member.call(listFeed, { query: { channelId: border.id } })).items).toMatchObject([
    { channel: { name: { zh: '边境党建' } } },
  ])
  for (const channels of [[farming], [border, { ...farming, name: '要闻' }], [border, border]])
    expect((await desk.author.refusal(editing.putOwnChannels, setting(...channels))).code).toBe('INVALID')
  const outsider = await testApp.signIn('ORG_DEPARTMENT', '乙县委')
  const params = { organisationId: testApp.node('乙县委').id }
  expect((await outsider.refusal(editing.putOwnChannels, { ...setting(border), params })).code).toBe('ID_TAKEN')
  await desk.author.call(editing.putOwnChannels, setting({ ...border, isHidden: true }))
  expect([await ownTabs('532530'), await titles(member)]).toEqual([[], ['巡边']])
  await expect(desk.submit({ channelId: border.id })).rejects.toThrow('INVALID')
})

test('a list of channels that is based on an old version is refused', async () => {
  const editor = await testApp.signIn('ORG_DEPARTMENT', '乙县委')
  const [params, id] = [{ organisationId: testApp.node('乙县委').id }, randomUUID()]
  await expectNoLostUpdate({
    readVersion: async () => (await editor.call(editing.listOwnChannels, { params })).version,
    save: (which, version) =>
      editor.ask(editing.putOwnChannels, { params, body: { channels: [{ id, name: `栏目${which}`, isHidden: true }], version } }),
  })
})

test('a superior gets a task for a submission, and an accepted article reaches its readers until it is recalled', async () => {
  const editor = await testApp.signIn('ORG_DEPARTMENT', '省委')
  const superiorId = testApp.node('省委').id
  const [articleId, membersOnly] = [await desk.publish({ title: '经验' }), await add('甲县委', '内部', 1, { audience: 'MEMBERS' })]
  const sending = (changes = {}) => ({
    params: { organisationId: desk.organisationId, submissionId: randomUUID() },
    body: { articleId, superiorId, channelId: 'VILLAGES', ...changes },
  })
  const tasks = async () => (await editor.call(listMyTasks)).items.filter(({ kind }) => kind === 'news.submissions')
  const paramsOf = ({ id }: { id: string }) => ({ organisationId: superiorId, submissionId: id })
  const declined = await desk.author.call(editing.putSubmission, sending())
  for (const changes of [{}, { articleId: membersOnly }, { superiorId: testApp.node('乙县委').id }])
    expect((await desk.author.refusal(editing.putSubmission, sending(changes))).code).toBe('INVALID')
  expect(await tasks()).toMatchObject([{ note: { zh: '经验' } }])
  await editor.call(editing.decideSubmission, { params: paramsOf(declined), body: { state: 'DECLINED', reason: '栏目不符' } })
  expect([await tasks(), await titles(testApp.stranger, { county: '530602' })]).toEqual([[], []])

  const again = sending()
  await desk.author.call(editing.putSubmission, again)
  const accepted = await desk.author.call(editing.putSubmission, again)
  const body = { state: 'ACCEPTED', channelId: 'POLICY' } as const
  expect((await desk.author.refusal(editing.decideSubmission, { params: again.params, body })).status, 'by the sender').toBe(404)
  await editor.call(editing.decideSubmission, { params: paramsOf(accepted), body })
  expect(await titles(testApp.stranger, { county: '530602', channelId: 'POLICY' })).toEqual(['经验'])
  expect(await titles(testApp.stranger, { county: '532530' }), 'once at home').toEqual(['经验'])
  const sent = await desk.author.call(editing.listSubmissions, {
    params: { organisationId: desk.organisationId },
    query: { direction: 'sent' },
  })
  expect(sent.items).toMatchObject([{ state: 'ACCEPTED' }, { state: 'DECLINED', reason: '栏目不符' }])

  await editor.call(editing.deletePlacement, { params: { organisationId: superiorId, articleId } })
  expect(await titles(testApp.stranger, { county: '530602' })).toEqual([])
  await editor.call(editing.decideSubmission, { params: paramsOf(await desk.author.call(editing.putSubmission, sending())), body })
  await desk.publish({ title: '改过的经验' }, articleId, (await recall(articleId, true)).version)
  expect(await titles(testApp.stranger, { county: '530602' }), 'the superior has not seen the correction').toEqual([])
})

test('RSS and the share page escape the text and name the cover', async () => {
  const coverFileId = await uploadPicture(desk.author)
  const id = await add('甲县委', '"><script>&', 0, { summary: '<b>摘要', coverFileId, channelId: 'DAILY' })
  const rss = await fetchPage('/feeds/news.xml?county=532530&channelId=DAILY')
  expect(rss.headers['content-type']).toContain('application/rss+xml')
  expect(rss.body).toContain(`<item><title>&#34;&#62;&#60;script&#62;&#38;</title><link>`)
  expect(rss.body).toContain('<description>&#38;#60;b&#38;#62;摘要</description>')
  expect((await fetchPage('/feeds/news.xml?channelId=NEWS')).body).not.toContain('<item>')
  const { body } = await fetchPage(`/feeds/news/${id}?from=timeline`)
  expect(body).toContain('<meta property="og:title" content="&#34;&#62;&#60;script&#62;&#38;">')
  expect(body).toContain(`url=/news/${id}`)
  const cover = new URL(/og:image" content="(.+?)"/.exec(body)?.[1] ?? '')
  expect((await fetchPage(cover.pathname + cover.search)).headers['content-type']).toBe('image/jpeg')
})

test('the snapshot sends an article once, again after a correction, and drops it after a recall', async () => {
  const articleId = await desk.publish({ title: '初稿' })
  const key = shortKey(keyOf({ operation: getArticle.id, params: { articleId } }))
  let since: string | undefined
  const pull = async () => {
    const { entries, held, cursor } = await member.call(getShelf, { query: { since } })
    since = cursor
    return { held, articles: entries.filter(({ operation }) => operation === getArticle.id).map(({ answer }) => answer) }
  }
  const favourites = async () => (await member.call(listFavourites)).items.map(({ title }) => title)
  await member.call(putFavourite, { params: { itemId: articleId }, body: { isFavourite: true } })
  expect(await pull()).toMatchObject({ articles: [{ title: '初稿' }], held: expect.arrayContaining([key]) as unknown })
  expect(await pull()).toEqual({ articles: [], held: null })
  await desk.publish({ title: '更正稿' }, articleId, (await recall(articleId, true)).version)
  expect([(await pull()).articles, await favourites()]).toMatchObject([[{ title: '更正稿' }], ['更正稿']])
  expect((await neighbour.call(listFavourites)).items).toEqual([])
  await recall(articleId, false)
  expect((await pull()).held).toEqual(expect.not.arrayContaining([key]))
  expect(await favourites()).toEqual([])
})

/** Names the routes by which this person can get at the article or its cover. */
async function routesTo(person: Person, id: string, fileId: string): Promise<string[]> {
  const { stranger } = testApp
  const responses = {
    feed: await person.ask(listFeed),
    search: await person.ask(listFeed, { query: { q: '河道' } }),
    article: await person.ask(getArticle, { params: { articleId: id } }),
    shownList: await person.ask(listShown),
    shown: await person.ask(getShown, { params: { caseId: id } }),
    snapshot: person === stranger ? { status: 401, body: '' } : await person.ask(getShelf),
  }
  const pages = { rss: await fetchPage('/feeds/news.xml', person), share: await fetchPage(`/feeds/news/${id}`, person) }
  const files = {
    file: await person.ask(getArticleFile, { params: { articleId: id, fileId } }),
    shownFile: await person.ask(getShownFile, { params: { caseId: id, fileId } }),
  }
  return [
    ...Object.entries(responses).filter(([, { status, body }]) => status === 200 && JSON.stringify(body).includes(id)),
    ...Object.entries(pages).filter(([, { statusCode, body }]) => statusCode === 200 && body.includes(id)),
    ...Object.entries(files).filter(([, { status }]) => status === 200),
  ].map(([name]) => name)
}

test('an article for one subtree reaches its members and no other reader by any route', async () => {
  const coverFileId = await uploadPicture(desk.author)
  const id = await desk.publish({ coverFileId, audience: 'SUBTREE', audienceId: testApp.node('甲村党支部').id })
  expect(await routesTo(member, id, coverFileId)).toEqual(['feed', 'search', 'article', 'snapshot', 'file'])
  for (const other of [neighbour, testApp.stranger]) expect(await routesTo(other, id, coverFileId)).toEqual([])
  expect((await neighbour.refusal(putFavourite, { params: { itemId: id }, body: { isFavourite: true } })).status).toBe(404)
  expect(await desk.author.call(getArticle, { params: { articleId: id } }), 'its editors').toMatchObject({ shareUrl: null })
})

test('a scheduled article appears at its minute, and leaves after its last day', async () => {
  const coverFileId = await uploadPicture(desk.author)
  const publishAt = new Date(Date.now() + 3_600_000)
  const expiresOn = addDays(dayOf(publishAt), 1)
  await desk.publish({ title: '时间已过', publishAt: new Date(Date.now() - 60_000).toISOString() })
  const id = await desk.publish({ coverFileId, publishAt: publishAt.toISOString(), expiresOn })
  await recall(await desk.publish({ title: '已取消', publishAt: publishAt.toISOString() }), false)
  const passTime = async (until: Date) => {
    await testApp.passTime(until)
    await runJobToEnd(testApp.app, 'news.releaseScheduled')
  }
  await passTime(new Date(publishAt.getTime() - 60_000))
  expect(await routesTo(member, id, coverFileId)).toEqual([])
  await passTime(publishAt)
  expect(await routesTo(member, id, coverFileId)).toHaveLength(10)
  expect(await titles(member)).toEqual(['汛期安全提示', '时间已过'])
  await passTime(new Date(`${addDays(expiresOn, 1)}T12:00:00+08:00`))
  expect(await routesTo(member, id, coverFileId)).toEqual([])
})
