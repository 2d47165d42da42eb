/** A film goes from an interrupted upload, through review in the player, to a member's phone. A visitor cannot fetch it. */
import { execFile } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import type { getAsset } from '#contract/media/library'
import type { ReturnsOf } from '#contract/operation'
import type { me } from '#contract/portal/identity'
import { isOffice } from '#contract/roles'
import { demoId } from '#modules/directory/organisations'
import { addDays, dayOf } from '#rules'
import { startFaultProxy } from '../faultProxy.ts'
import { fillForm } from '../fillForm.ts'
import { callApi } from '../phone.ts'
import { checkPage, chooseDemoUser, signInDevice, type TestSite } from '../testSite.ts'

const title = '山洪来了往哪里跑'
const organisationId = demoId('branch', '隔界村')
const slowly = { timeout: 90_000, interval: 200 }
/** An SRT file whose one line is 往高处跑 in GBK. */
const captions = Buffer.concat([Buffer.from('1\r\n00:00:00,000 --> 00:00:06,000\r\n'), Buffer.from('cdf9b8dfb4a6c5dc', 'hex')])

/** Makes six seconds of video, large enough for two qualities. */
async function makeVideo(): Promise<Buffer> {
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-film-'))
  try {
    const args = '-v error -f lavfi -i testsrc2=d=6:s=480x270:r=15 -f lavfi -i sine=d=6 -preset ultrafast -b:v 800k film.mp4'
    await promisify(execFile)('ffmpeg', args.split(' '), { cwd: folder })
    return await readFile(join(folder, 'film.mp4'))
  } finally {
    await rm(folder, { recursive: true })
  }
}

/** Sends a PUT as a demo user, without opening a page. @param path below the organisation of the user's office */
async function putAs(site: TestSite, person: string, path: string, data: object): Promise<void> {
  const device = await site.browser.newContext()
  const headers = { 'x-device-id': await signInDevice(device, site.url, person), origin: site.url }
  const { posts } = (await (await device.request.get(`${site.url}/api/me`, { headers })).json()) as ReturnsOf<typeof me>
  const post = posts.find(({ role }) => isOffice(role))
  await device.request.put(`${site.url}/api/organisations/${post?.organisationId}${path}`, {
    data,
    headers: { ...headers, 'x-post': post?.id ?? '' },
    failOnStatusCode: true,
  })
  await device.close()
}

const readVideo = (page: Page) =>
  page.locator('.player video').evaluate(({ currentTime, videoHeight, textTracks }: HTMLVideoElement) => ({
    currentTime,
    videoHeight,
    caption: (textTracks[0]?.activeCues?.[0] as VTTCue | undefined)?.text,
  }))

/** Uploads the video in 媒体库 over a connection that breaks halfway, and adds captions. */
async function uploadWithCaptions(editor: Page, cutUploadAfter: (bytes: number) => void): Promise<void> {
  const video = await makeVideo()
  const offsets: number[] = []
  editor.on('request', (request) => request.method() === 'PATCH' && offsets.push(Number(request.headers()['upload-offset'])))
  const input = editor.locator('.upload-bar input[type=file]')
  await input.waitFor({ state: 'attached' })
  cutUploadAfter(Math.round(video.length / 2))
  await input.setInputFiles({ name: `${title}.mp4`, mimeType: 'video/mp4', buffer: video })
  await editor.getByRole('row', { name: title }).getByText('可播放').click({ timeout: 300_000 })
  expect(offsets.at(-1), 'the upload continues where it broke').toBeGreaterThan(0)
  await editor.getByRole('tab', { name: '字幕' }).click()
  await editor
    .getByRole('tabpanel', { name: '字幕' })
    .locator('input[type=file]')
    .setInputFiles({ name: '字幕.srt', mimeType: 'text/plain', buffer: captions })
  await editor.getByText('1 条', { exact: true }).waitFor()
  await checkPage(editor, 'library')
  const assetPath = `/organisations/${organisationId}/media/${new URL(editor.url()).searchParams.get('asset')}`
  const { sha256 } = await callApi<ReturnsOf<typeof getAsset>>(editor, 'GET', assetPath)
  expect(sha256).toBe(createHash('sha256').update(video).digest('hex'))
}

async function deliver(editor: Page, caseId: string): Promise<void> {
  await editor.goto(new URL(`/console/films?case=${caseId}`, editor.url()).href)
  await editor.getByRole('button', { name: '提交成片' }).click()
  const form = editor.getByRole('form', { name: '提交成片' })
  await form.getByText('选择或上传').click()
  await editor.getByRole('button', { name: `选择${title}` }).click()
  await fillForm(form, { 发布范围: ['本级及下级党组织党员'] })
  await form.getByRole('button', { name: '提交成片' }).click()
  await editor.getByRole('region', { name: '成片审看' }).waitFor()
}

/** The reviewer comments on the phone, and the editor follows the time mark in the console. */
async function commentAtTimeMark(reviewer: Page, editor: Page): Promise<void> {
  const video = reviewer.locator('.player video')
  await expect.poll(async () => (await readVideo(reviewer)).videoHeight, slowly).toBeGreaterThan(0)
  await video.evaluate((element: HTMLVideoElement) => void (element.currentTime = 4))
  await reviewer.getByLabel('审片意见（0:04 处）').fill('避险路线请再停留两秒')
  await reviewer.getByRole('button', { name: '添加意见' }).click()
  await reviewer.getByRole('listitem').getByText('避险路线请再停留两秒').waitFor()
  await checkPage(reviewer, 'film-review-phone')
  await editor.reload()
  await editor.getByRole('button', { name: '跳转到 0:04' }).click()
  await expect.poll(async () => (await readVideo(editor)).currentTime, slowly).toBe(4)
  await checkPage(editor, 'film-review')
}

/** @returns the address of a segment that the member's phone has loaded */
async function watchOnPhone(phone: Page): Promise<string> {
  const link = phone.getByRole('link', { name: title })
  await link.waitFor()
  await checkPage(phone, 'films')
  const [segment] = await Promise.all([phone.waitForResponse(/240p\.mp4/), link.click()])
  expect(segment.status()).toBe(206)
  await expect.poll(async () => (await readVideo(phone)).videoHeight, slowly).toBe(240)
  await phone.getByRole('link', { name: /^下载（\d+ KB）$/ }).waitFor()
  // Playing in a loop gives a slow machine time for the switch.
  await phone.locator('.player video').evaluate((element: HTMLVideoElement) => void (element.loop = true))
  await phone.locator('.player video').press('Space')
  await expect.poll(async () => (await readVideo(phone)).currentTime, slowly).toBeGreaterThan(0.5)
  await expect.poll(async () => (await readVideo(phone)).caption, slowly).toBe('往高处跑')
  await phone.getByLabel('清晰度').selectOption('360P')
  await expect.poll(async () => (await readVideo(phone)).videoHeight, slowly).toBe(360)
  await phone.locator('.player video').press('Space')
  await checkPage(phone, 'film')
  // The sound alone still has captions, and the choice outlasts a reload.
  await phone.getByLabel('清晰度').selectOption('仅音频')
  await phone.reload()
  await expect.poll(() => phone.getByLabel('清晰度').inputValue(), slowly).toBe('audio')
  const play = (element: HTMLVideoElement) => Object.assign(element, { muted: true, loop: true }).play()
  await expect.poll(() => phone.locator('.player video').evaluate(play)).toBeUndefined()
  await phone.locator('.player-caption', { hasText: '往高处跑' }).waitFor()
  await phone.context().close()
  return segment.url()
}

/** Needs FFmpeg. @returns the film's case, released to the members of 隔界村 */
export async function produceFilm(site: TestSite): Promise<{ id: string; title: string }> {
  const id = randomUUID()
  const casePath = `/cases/${id}`
  const takeStep = (person: string, step: string, seen: number, answers: object) =>
    putAs(site, person, `${casePath}/steps/${randomUUID()}`, { step, seen, answers })
  const inDays = (days: number) => addDays(dayOf(new Date()), days)
  const topic = { title, kind: 'COURSE', languages: ['zh'], about: '汛期避险常识，面向全体党员。' }
  await putAs(site, '白云芬', casePath, { procedure: 'film', version: 1, answers: topic })
  await takeStep('李阿普', 'approve', 1, { readyOn: inDays(20) })

  const proxy = await startFaultProxy(Number(new URL(site.url).port))
  try {
    const editor = await site.open(`${proxy.url}/console/media`, { size: 'console' }, (device) => signInDevice(device, site.url, '白云芬'))
    await uploadWithCaptions(editor, (bytes) => proxy.cutUploadAfter(bytes))
    await deliver(editor, id)
    await commentAtTimeMark(await site.openAs('李阿普', `/cases/${id}?of=${organisationId}`), editor)
  } finally {
    proxy.close()
  }
  await site.closePages()

  await takeStep('李阿普', 'first', 3, { verdict: 'PASS' })
  await takeStep('周丽萍', 'second', 4, { verdict: 'PASS' })
  await takeStep('杨志强', 'final', 5, { verdict: 'PASS' })
  await takeStep('李阿普', 'release', 6, { owner: '隔界村党支部', licence: '自有', ends: inDays(300), agreed: true })

  // A member who follows a link while signed out comes back to the film.
  const phone = await site.open(`/films/${id}`)
  await phone.getByRole('link', { name: '登录后查看' }).click()
  await chooseDemoUser(phone, '盘文亮')
  await phone.getByRole('heading', { name: title }).waitFor()
  await phone.goto(`${site.url}/films`)
  const segmentUrl = await watchOnPhone(phone)
  // Neither the bare address nor the member's copied one works without the member's session.
  for (const url of [segmentUrl, segmentUrl.replace(/\?.*/, '')]) expect((await fetch(url)).status).toBe(404)
  return { id, title }
}
