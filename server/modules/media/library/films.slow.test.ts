/** A film's asset through review, release and expiry. */
import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openCase, takeStep } from '#contract/core/cases'
import * as contract from '#contract/media/library'
import { getFilm, getMediaFile, getPlayback, listFilms } from '#contract/media/playback'
import { listMyTasks } from '#contract/portal/tasks'
import { sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { runFfmpeg, testSignal, uploadAsset } from '../../../test/drivers/media.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { hasFfmpeg } from './transcoding/ffmpeg.ts'

const county = '甲县委'
const today = dayOf(new Date())
const rights = { owner: '甲县委组织部', licence: '自有', ends: addDays(today, 20), agreed: true }
let testApp: TestApp
let people: Record<'maker' | 'first' | 'second' | 'final' | 'member' | 'outsider' | 'otherEditor', Person>
let file: Buffer

beforeAll(async () => {
  testApp = await createTestApp()
  const editor = (name: string, at = county) => testApp.signIn('ORG_DEPARTMENT', at, { name })
  people = {
    maker: await editor('赵编导'),
    first: await editor('钱初审'),
    second: await editor('孙复审'),
    final: await editor('李终审'),
    otherEditor: await editor('周编导', '乙县委'),
    member: await testApp.signIn('MEMBER', '甲村党支部'),
    outsider: await testApp.signIn('MEMBER', '丙村党支部'),
  }
  file = await (hasFfmpeg() ? runFfmpeg(testApp, `${testSignal(2)} a.mp4`) : readFile(new URL('demo/films/flood.mp4', import.meta.url)))
})
afterAll(() => testApp.close())

const paramsOf = (assetId: string) => ({ organisationId: testApp.node(county).id, assetId })
const choose = ({ id, title, organisationId }: { id: string; title: string; organisationId: string }) => ({
  entryId: id,
  name: title,
  organisationId,
})
const titlesFor = async (person: Person, q?: string) => (await person.call(listFilms, { query: { q } })).items.map(({ title }) => title)

/** Opens a film whose proposal is approved. */
async function startFilm(title: string) {
  const params = { organisationId: testApp.node(county).id, caseId: randomUUID() }
  const answers = { title, kind: 'COURSE', languages: ['zh'], about: '山洪来了往哪里跑' }
  await people.maker.call(openCase, { params, body: { procedure: 'film', version: 1, answers } })
  let seen = 1
  const input = (step: string, values: Record<string, unknown>) => ({
    params: { ...params, entryId: randomUUID() },
    body: { step, seen, answers: values },
  })
  const take = async (person: Person, step: string, values: Record<string, unknown>) => {
    seen = (await person.call(takeStep, input(step, values))).entries.length
  }
  await take(people.final, 'approve', { readyOn: addDays(today, 5) })
  const release = async () => {
    for (const step of ['first', 'second', 'final'] as const) await take(people[step], step, { verdict: 'PASS' })
    await take(people.first, 'release', rights)
  }
  return {
    caseId: params.caseId,
    take,
    release,
    refusal: (step: string, values: Record<string, unknown>) => people.maker.refusal(takeStep, input(step, values)),
  }
}

/** The statuses of everything that a player would fetch. */
async function statusesFor(person: Person, assetId: string): Promise<number[]> {
  const names = ['download', 'zh.vtt', ...(hasFfmpeg() ? ['master.m3u8', '240p.m3u8', '240p.mp4', 'audio.mp4', 'poster.jpg'] : [])]
  const responses = [
    person.ask(getPlayback, { params: { assetId } }),
    ...names.map((name) => person.ask(getMediaFile, { params: { assetId, name } })),
  ]
  return [...new Set((await Promise.all(responses)).map(({ status }) => status))]
}

test('a members-only film is locked during review, and plays only for its members until it is recalled', async () => {
  const { maker, first, member, outsider, otherEditor } = people
  const asset = await uploadAsset(testApp, maker, county, file)
  const params = paramsOf(asset.id)
  const captions = { params: { ...params, language: 'zh' }, body: Buffer.from('1\n00:00:00,000 --> 00:00:01,000\n撤离') }
  const film = await startFilm('防汛')
  const cut = { asset: choose(asset), reach: 'BELOW' }
  await film.take(maker, 'deliver', cut)
  expect((await maker.refusal(contract.putCaptions, captions)).code).toBe('WRONG_STATE')
  expect((await maker.refusal(contract.deleteAsset, { params })).code).toBe('WRONG_STATE')
  await first.call(contract.putAssetComment, {
    params: { ...params, commentId: randomUUID() },
    body: { atSeconds: 1.5, text: '此处缺字幕' },
  })
  await film.take(first, 'first', { verdict: 'BACK', fault: '见审片意见' })
  expect((await maker.call(contract.listAssetComments, { params })).items).toMatchObject([
    { atSeconds: 1.5, authorName: '钱初审', isMine: false },
  ])
  await maker.call(contract.putCaptions, captions)
  await film.take(maker, 'correct', cut)
  expect([await statusesFor(first, asset.id), await statusesFor(member, asset.id)]).toEqual([[200], [404]])

  await film.release()
  expect(await statusesFor(member, asset.id)).toEqual([200])
  for (const person of [testApp.stranger, outsider, otherEditor]) expect(await statusesFor(person, asset.id)).toEqual([404])
  const { download } = await member.call(getPlayback, { params: { assetId: asset.id } })
  expect((await testApp.app.http.inject({ url: download.url })).statusCode, 'a copied address').toBe(404)
  expect([await titlesFor(member, '山洪'), await titlesFor(member, '防火'), await titlesFor(testApp.stranger)]).toEqual([['防汛'], [], []])

  await film.take(maker, 'recall', { reason: '路线已变', again: false })
  expect([await statusesFor(member, asset.id), await titlesFor(member)]).toEqual([[404], []])
  await maker.call(contract.deleteAsset, { params })
})

test('captions can be added to a published film and replaced, but not by a damaged file with fewer cues', async () => {
  const { maker, member } = people
  const asset = await uploadAsset(testApp, maker, county, file)
  const film = await startFilm('防震')
  await film.take(maker, 'deliver', { asset: choose(asset), reach: 'BELOW' })
  await film.release()
  const params = { ...paramsOf(asset.id), language: 'zh' }
  const endingAt = (end: string) => ({ params, body: Buffer.from(`00:00.0 --> 00:01.0\n撤离\n\n00:01.0 --> ${end}\n集合`) })
  expect(await maker.call(contract.putCaptions, endingAt('2'))).toMatchObject({
    isLocked: true,
    canEditCaptions: true,
    captions: [{ cues: 1, notices: [{ zh: expect.stringContaining('第4行') }] }],
  })
  expect((await maker.call(contract.putCaptions, endingAt('00:02.0'))).captions).toMatchObject([{ cues: 2, notices: [] }])
  expect((await maker.refusal(contract.putCaptions, endingAt('2'))).detail).toContain('原字幕未替换')
  expect(String(await member.call(getMediaFile, { params: { assetId: asset.id, name: 'zh.vtt' } }))).toContain('集合')
  expect((await maker.refusal(contract.deleteAudioTrack, { params })).code).toBe('WRONG_STATE')
  expect((await maker.call(contract.deleteCaptions, { params })).captions).toEqual([])
})

test('a film needs a transcoded asset of its own organisation, or a source and a length', async () => {
  const film = await startFilm('防火')
  const foreign = await uploadAsset(testApp, people.otherEditor, '乙县委', file)
  const waiting = await uploadAsset(testApp, people.maker, county, file, true)
  for (const asset of [foreign, waiting])
    expect((await film.refusal('deliver', { asset: choose(asset), reach: 'BELOW' })).fields[0]?.path).toBe('body.answers.asset')
  expect((await film.refusal('deliver', { reach: 'BELOW' })).fields[0]?.path).toBe('body.answers.where')
  expect((await film.refusal('deliver', { reach: 'BELOW', where: '光盘12号' })).fields[0]?.path).toBe('body.answers.minutes')
})

test('a film that an earlier release published with a media number is listed after the upgrade', async () => {
  const film = await startFilm('草果种植')
  await film.take(people.maker, 'deliver', { minutes: 12, where: '光盘12号', reach: 'EVERYBODY' })
  await film.release()
  await testApp.inside((ctx) => ctx.query(sql`delete from library.film`))
  await runJobToEnd(testApp.app, 'library.indexFilms')
  expect(await testApp.stranger.call(getFilm, { params: { caseId: film.caseId } })).toMatchObject({
    assetId: null,
    source: '光盘12号',
    durationSeconds: 720,
  })
})

test('the end of a licence gives a task, and stops playback the day after', async () => {
  const asset = await uploadAsset(testApp, people.maker, county, file)
  const film = await startFilm('反诈')
  await film.take(people.maker, 'deliver', { asset: choose(asset), reach: 'EVERYBODY' })
  await film.release()
  expect((await people.maker.call(listMyTasks)).items).toContainEqual(
    expect.objectContaining({ kind: 'library.licence', due: rights.ends }),
  )
  const statusUntil = async (licenceEndsOn: string) => {
    await people.maker.call(contract.updateAsset, { params: paramsOf(asset.id), body: { title: asset.title, licenceEndsOn } })
    return (await testApp.stranger.ask(getPlayback, { params: { assetId: asset.id } })).status
  }
  expect([await statusUntil(today), await statusUntil(addDays(today, -1))]).toEqual([200, 404])
  expect((await people.maker.call(listMyTasks)).items.map(({ title }) => title.zh)).toContain(`“${asset.title}”授权已到期`)
  expect(await titlesFor(testApp.stranger, '反诈')).toEqual([])
})
