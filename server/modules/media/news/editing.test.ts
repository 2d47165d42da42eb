/** Drafts, revisions and their reviews: readers get exactly what was reviewed. */
import { spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getCase, openCase, takeStep } from '#contract/core/cases'
import { getShown } from '#contract/core/publicCases'
import { type RichDocument, type RichInline, textToDocument } from '#contract/media/document'
import { getArticle, getArticleFile, listFeed } from '#contract/media/news'
import * as contract from '#contract/media/newsEditing'
import { getPlayback } from '#contract/media/playback'
import { putFile } from '#contract/portal/files'
import { listMyTasks } from '#contract/portal/tasks'
import { blockText, readDocxBlocks } from '#docx'
import { seedAsset } from '#modules/media/library'
import { sql, transact } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { articleContent, type Content, createNewsDesk, type NewsDesk, uploadPicture } from '../../../test/drivers/news.ts'
import { createRtf, createZipWithParts } from '../../../test/fixtures/officeFiles.ts'
import { readLatestDocument } from '../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'

let testApp: TestApp
let desk: NewsDesk

beforeAll(async () => {
  testApp = await createTestApp()
  desk = await createNewsDesk(testApp, '甲县委')
})
afterAll(() => testApp.close())

const saving = (id: string, version: number, changes: Partial<Content> = {}) => ({
  params: desk.paramsOf(id),
  body: { version, content: articleContent(changes) },
})
const read = (articleId: string) => testApp.stranger.call(getArticle, { params: { articleId } })
const illustrated = (fileId: string): RichDocument => ({
  type: 'doc',
  content: [...textToDocument('暴雨时远离河道。').content, { type: 'image', attrs: { fileId, name: '河道.png' } }],
})
const plain = { title: '医保缴费提示', column: 'DAILY', text: '月底前缴费。', reach: 'EVERYBODY' }
const opening = (caseId: string, answers: Record<string, unknown>, procedure = 'article') => ({
  params: { organisationId: desk.organisationId, caseId },
  body: { procedure, version: 1, answers },
})

test('an incomplete draft is saved, a repeated save counts once, and a stale one is refused', async () => {
  const id = randomUUID()
  const { author, reviewers } = desk
  for (const _ of [1, 2])
    expect(await author.call(contract.putDraft, saving(id, 0, { title: '' }))).toMatchObject({ version: 1, revision: 0 })
  expect(await reviewers.first.call(contract.putDraft, saving(id, 1))).toMatchObject({ version: 2, status: 'DRAFT', editorName: '孙初审' })
  expect((await author.refusal(contract.putDraft, saving(id, 1, { title: '旧的' }))).code).toBe('STALE_VERSION')
  expect((await author.refusal(contract.submitDraft, { params: desk.paramsOf(id), body: { version: 1 } })).code).toBe('STALE_VERSION')
  expect((await author.refusal(contract.putDraft, saving(id, 2, { title: 'a\0b' }))).status).toBe(400)

  const outsider = await testApp.signIn('ORG_DEPARTMENT', '乙县委')
  const params = { organisationId: testApp.node('乙县委').id, articleId: id }
  expect((await outsider.refusal(contract.getDraft, { params })).status).toBe(404)
  expect((await outsider.refusal(contract.putDraft, { ...saving(id, 0), params })).code).toBe('ID_TAKEN')

  const list = { params: { organisationId: desk.organisationId }, query: { q: '汛期', status: 'DRAFT' as const } }
  expect((await author.call(contract.listDrafts, list)).items).toMatchObject([{ id }])
  await author.call(contract.deleteDraft, { params: desk.paramsOf(id) })
  expect((await author.call(contract.listDrafts, list)).items).toEqual([])
})

test.each<[string, () => Partial<Content>]>([
  ['title', () => ({ title: ' ' })],
  ['document', () => ({ document: textToDocument('') })],
  ['document', () => ({ document: { type: 'doc', content: [{ type: 'media', attrs: { assetId: randomUUID(), title: '片' } }] } })],
  ['hasConsent', () => ({ channelId: 'PEOPLE' })],
  ['expiresOn', () => ({ expiresOn: '2020-01-01' })],
  ['publishAt', () => ({ publishAt: '2126-01-01T08:00:00+08:00' })],
  ['audienceId', () => ({ audience: 'SUBTREE', audienceId: testApp.node('丙村党支部').id })],
])('a submission with a bad %s is refused at that field', async (field, changes) => {
  const id = randomUUID()
  await desk.author.call(contract.putDraft, saving(id, 0, changes()))
  const problem = await desk.author.refusal(contract.submitDraft, { params: desk.paramsOf(id), body: { version: 1 } })
  expect(problem).toMatchObject({ code: 'INVALID', fields: [{ path: `body.content.${field}` }] })
})

test('a draft takes only the author’s files, which reviewers load before readers can', async () => {
  const [fileId, foreign] = [await uploadPicture(desk.author), await uploadPicture(desk.reviewers.first)]
  for (const changes of [{ coverFileId: foreign }, { document: illustrated(foreign) }])
    expect((await desk.author.refusal(contract.putDraft, saving(randomUUID(), 0, changes))).code).toBe('INVALID')
  const articleId = await desk.submit({ document: illustrated(fileId) })
  const widthAt = async (url: string, headers = {}) => {
    const response = await testApp.app.http.inject({ url: `/api${url}`, headers })
    return response.statusCode === 200 ? (await sharp(response.rawPayload).metadata()).width : response.statusCode
  }
  const draftFiles = `/organisations/${desk.organisationId}/news/drafts/${articleId}/files`
  expect(await widthAt(`${draftFiles}/${fileId}?size=medium`, desk.reviewers.final.headers)).toBe(1080)
  expect(await widthAt(`${draftFiles}/${foreign}`, desk.reviewers.final.headers)).toBe(404)
  const url = `/news/articles/${articleId}/files/${fileId}`
  expect(await widthAt(url)).toBe(404)
  await desk.approve(articleId)
  expect(await Promise.all([widthAt(url), widthAt(`${url}?size=small`), widthAt(`${url}?size=small`)])).toEqual([1600, 360, 360])
  expect((await testApp.stranger.refusal(getArticleFile, { params: { articleId, fileId: foreign } })).status).toBe(404)
  const exempt = await testApp.inside((ctx) => ctx.query(sql`select id from platform.file where of_office`))
  expect(exempt).toEqual([{ id: fileId }])

  const { forms } = await testApp.stranger.call(getShown, { params: { caseId: articleId } })
  expect(forms, 'older clients get the plain form, without the authors').toEqual({
    article: {
      title: '汛期安全提示',
      column: 'NEWS',
      text: '暴雨时远离河道。',
      reach: 'EVERYBODY',
      files: [{ fileId, name: '河道.png', mediaType: 'image/png' }],
    },
  })
  expect(await readLatestDocument(testApp, desk.author, articleId, desk.organisationId)).toMatch(/汛期安全提示.*暴雨时远离河道/s)
})

test('an article is frozen during its review, and a correction is reviewed again as the next revision @main', async () => {
  const { author, reviewers } = desk
  const id = await desk.submit()
  const params = desk.paramsOf(id)
  expect(await author.call(contract.submitDraft, { params, body: { version: 1 } }), 'a retry').toMatchObject({ revision: 1 })
  expect((await author.refusal(contract.putDraft, saving(id, 1, { title: '偷换' }))).code).toBe('WRONG_STATE')
  expect((await author.refusal(contract.deleteDraft, { params })).code).toBe('WRONG_STATE')
  await reviewers.first.call(takeStep, await desk.stepRequest(id, 'first', { verdict: 'BACK', fault: '补上电话' }))
  expect(await author.call(contract.getDraft, { params })).toMatchObject({ status: 'RETURNED', returnReason: '补上电话' })
  await desk.publish({ title: '第二稿' }, id, 1)
  expect(await read(id)).toMatchObject({ title: '第二稿', revision: 2 })

  const recalled = await author.call(contract.recallArticle, { params, body: { reason: '电话有误', again: true } })
  expect(recalled).toMatchObject({ status: 'RETURNED', returnReason: '电话有误' })
  expect((await testApp.stranger.refusal(getArticle, { params: { articleId: id } })).status).toBe(404)
  await desk.publish({ title: '第三稿', correctionNote: '已更正电话' }, id, recalled.version)
  expect(await read(id)).toMatchObject({ title: '第三稿', revision: 3, correctionNote: '已更正电话' })
  const { items } = await reviewers.final.call(contract.listRevisions, { params })
  expect(items.map(({ title }) => title)).toEqual(['第三稿', '第二稿', '汛期安全提示'])
  expect((await reviewers.final.call(contract.getRevision, { params: { ...params, number: 1 } })).content).toEqual(articleContent())
})

test('row-level security shows articles and revisions only within the scope', async () => {
  const id = await desk.submit()
  const countAt = (path: string) =>
    transact(testApp.app.services.pool, async (ctx) => {
      await ctx.query(sql`select set_config('app.scope', ${path}, true)`)
      const rows = sql`select from news.article where id = ${id} union all select from news.revision where article_id = ${id}`
      return (await ctx.query(rows)).length
    })
  const paths = ['省委', '甲县委', '甲镇党委', '乙县委'].map((name) => testApp.node(name).path)
  expect(await Promise.all([...paths, ''].map(countAt))).toEqual([2, 2, 0, 0, 0])
})

test('a colleague who edited the draft can take no review and gets no task for it', async () => {
  const town = await createNewsDesk(testApp, '甲镇党委')
  const id = randomUUID()
  await town.reviewers.first.call(contract.putDraft, { params: town.paramsOf(id), body: { version: 0, content: articleContent() } })
  await town.submit({}, id, 1)
  const pass = await town.stepRequest(id, 'first', { verdict: 'PASS' })
  expect((await town.reviewers.first.refusal(takeStep, pass)).code).toBe('SAME_PERSON')
  expect((await town.reviewers.first.call(listMyTasks)).items).not.toContainEqual(
    expect.objectContaining({ title: expect.objectContaining({ zh: '资讯：待初审' }) as unknown }),
  )
  expect((await town.reviewers.second.call(takeStep, pass)).state).toBe('SECOND')
  const withdrawn = await town.author.call(contract.recallArticle, { params: town.paramsOf(id), body: { reason: '不发了', again: false } })
  expect(withdrawn).toMatchObject({ status: 'CLOSED', state: { zh: '已取消发布' } })
})

test('the plain form cannot choose a revision or take over a draft, and its correction replaces the document', async () => {
  const draftId = randomUUID()
  await desk.author.call(contract.putDraft, saving(draftId, 0))
  expect((await desk.author.refusal(openCase, opening(draftId, plain))).code).toBe('ID_TAKEN')

  const id = await desk.publish({ document: illustrated(await uploadPicture(desk.author)) })
  await desk.author.call(takeStep, await desk.stepRequest(id, 'recall', { reason: '有误', again: true }))
  await desk.author.call(contract.putDraft, saving(id, 1, { title: '未经审核' }))
  await desk.author.call(takeStep, await desk.stepRequest(id, 'correct', { ...plain, revision: 1, audience: '甲村', publishAt: '明天' }))
  await desk.approve(id)
  const { entries, state } = await desk.author.call(getCase, { params: { organisationId: desk.organisationId, caseId: id } })
  expect([state, entries.find(({ step }) => step === 'correct')?.answers]).toEqual(['SHOWN', plain])
  expect(await read(id)).toMatchObject({ title: plain.title, revision: 2, document: textToDocument(plain.text) })
  expect((await desk.author.call(contract.getDraft, { params: desk.paramsOf(id) })).content.title).toBe(plain.title)
})

test('a video in an article plays for its readers only while it is published', async () => {
  const assetId = randomUUID()
  const path = `${import.meta.dirname}/../library/demo/films/flood.mp4`
  const [node, { services }] = [testApp.node('甲县委'), testApp.app]
  await transact(testApp.app.jobsPool, (ctx) => seedAsset(ctx, services, { id: assetId, node, title: '防汛', path }), { alone: true })
  const playback = async () => (await testApp.stranger.ask(getPlayback, { params: { assetId } })).status
  const id = await desk.submit({ document: { type: 'doc', content: [{ type: 'media', attrs: { assetId, title: '防汛' } }] } })
  expect(await playback()).toBe(404)
  await desk.approve(id)
  expect(await playback()).toBe(200)
  await desk.author.call(contract.recallArticle, { params: desk.paramsOf(id), body: { reason: '过时', again: false } })
  expect(await playback()).toBe(404)
  expect(await testApp.inside((ctx) => ctx.query(sql`select from library.hold where holder_id = ${id}`))).toEqual([])
})

test('the backfill makes earlier articles and disclosures searchable, and opens the articles as drafts', async () => {
  const [published, inReview, disclosure] = [randomUUID(), randomUUID(), randomUUID()]
  const fileId = await uploadPicture(desk.author)
  const files = [{ fileId, name: '河道.png', mediaType: 'image/png' }]
  for (const id of [published, inReview]) await desk.author.call(openCase, opening(id, { ...plain, text: '草果收购开始。', files }))
  await desk.approve(published)
  const affairs = { title: '党费收支', kind: 'PARTY', text: '慰问草果种植户。', reach: 'EVERYBODY', until: '2199-01-01' }
  await desk.author.call(openCase, opening(disclosure, affairs, 'disclosure'))
  await desk.reviewers.final.call(takeStep, await desk.stepRequest(disclosure, 'publish', { clean: true }))
  const search = async () => (await testApp.stranger.call(listFeed, { query: { q: '草果' } })).items
  const before = await search()
  expect(before).toMatchObject([
    { id: disclosure, kind: 'disclosure' },
    { id: published, coverFileId: fileId },
  ])

  await testApp.inside(async (ctx) => {
    for (const table of ['publication', 'revision', 'article']) await ctx.query(sql`delete from ${sql.table(`news.${table}`)}`)
  })
  expect(await search()).toEqual([])
  await runJobToEnd(testApp.app, 'news.backfill')
  expect(await search()).toEqual(before)

  await desk.reviewers.first.call(takeStep, await desk.stepRequest(inReview, 'first', { verdict: 'BACK', fault: '太短' }))
  const { version, content } = await desk.author.call(contract.getDraft, { params: desk.paramsOf(inReview) })
  await desk.publish({ ...content, title: '草果收购' }, inReview, version)
  expect(await read(inReview)).toMatchObject({ title: '草果收购', document: { content: [{ type: 'paragraph' }, { attrs: { fileId } }] } })
})

const withInlines = (...content: RichInline[]): RichDocument => ({ type: 'doc', content: [{ type: 'paragraph', content }] })

test('the summary and the search keep powers and leave out struck text', async () => {
  const document = withInlines(
    { type: 'text', text: '300', marks: [{ type: 'strike' }] },
    { type: 'text', text: '500元，3×10' },
    { type: 'text', text: '4', marks: [{ type: 'superscript' }] },
    { type: 'text', text: '吨CO' },
    { type: 'text', text: '2', marks: [{ type: 'subscript' }] },
    { type: 'text', text: '勐', marks: [{ type: 'ruby', attrs: { text: 'měng' } }] },
    { type: 'text', text: '腊' },
  )
  const id = await desk.publish({ document })
  expect(await read(id)).toMatchObject({ document, summary: '500元，3×10⁴吨CO₂勐腊' })
  const search = async (q: string) => (await desk.author.call(listFeed, { query: { q } })).items
  for (const word of ['10⁴', 'CO2', '勐腊']) expect(await search(word)).toMatchObject([{ id }])
  for (const word of ['300500', '104']) expect(await search(word)).toEqual([])
})

test('a draft with an import notice is saved but cannot be submitted', async () => {
  const id = randomUUID()
  const document = withInlines({ type: 'text', text: '见下图' }, { type: 'notice', attrs: { text: '【未导入：图表】' } })
  await desk.author.call(contract.putDraft, saving(id, 0, { document }))
  const refusal = await desk.author.refusal(contract.submitDraft, { params: desk.paramsOf(id), body: { version: 1 } })
  expect(JSON.stringify(refusal)).toContain('见下图【未导入：图表】')
})

test.each([
  ['申请表.docx', 'word/document.xml'],
  ['名单.xlsx', 'xl/workbook.xml'],
])('a reader downloads the attachment %s unchanged', async (name, part) => {
  const [fileId, body] = [randomUUID(), createZipWithParts('[Content_Types].xml', part)]
  await desk.author.call(putFile, { params: { fileId }, query: { name, allow: 'office' }, body })
  const articleId = await desk.publish({ document: { type: 'doc', content: [{ type: 'attachment', attrs: { fileId, name } }] } })
  const response = await testApp.stranger.ask(getArticleFile, { params: { articleId, fileId }, query: { size: 'medium' } })
  expect(response.body).toEqual(body)
})

test('a conversion is refused for another organisation, and for a file that is not from Word', async () => {
  const request = { params: { organisationId: desk.organisationId }, body: Buffer.from('text') }
  const outsider = await testApp.signIn('ORG_DEPARTMENT', '乙县委')
  expect([403, 404]).toContain((await outsider.refusal(contract.convertWordFile, request)).status)
  expect((await desk.author.refusal(contract.convertWordFile, request)).code).toBe('FILE_TYPE_REFUSED')
})

test.skipIf(spawnSync('soffice', ['--version']).status !== 0)('an old Word file is converted for the editor', async () => {
  const response = await desk.author.ask(contract.convertWordFile, {
    params: { organisationId: desk.organisationId },
    body: createRtf('防汛通知'),
  })
  const result = readDocxBlocks(response.body as Buffer)
  expect('blocks' in result && result.blocks.map(blockText)).toEqual(['防汛通知'])
})
