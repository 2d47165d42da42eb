/** A published article reaches a member's phone unopened, is read without a network, and leaves the phone after its withdrawal. */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { documentFiles } from '#contract/media/document'
import type { getArticle } from '#contract/media/news'
import type { ReturnsOf } from '#contract/operation'
import { demoId } from '#modules/directory/organisations'
import { callApi, readObjectStore } from '../phone.ts'
import { checkPage, type TestSite } from '../testSite.ts'

const syncTimeout = { timeout: 60_000, interval: 500 }

/** Returns those of the IDs that occur in a key of the phone's cached responses or files. */
async function findStored(phone: Page, ids: string[]): Promise<string[]> {
  const rows = [...(await readObjectStore(phone, 'shelf')), ...(await readObjectStore(phone, 'words'))]
  return ids.filter((id) => rows.some(({ key }) => key.includes(id)))
}

/** @param article published by 隔界村, with a picture and a video in its text */
export async function readArticleOffline(site: TestSite, { id, title }: { id: string; title: string }): Promise<void> {
  const writer = await site.openAs('白云芬', '/favourites')
  const { document } = await callApi<ReturnsOf<typeof getArticle>>(writer, 'GET', `/news/articles/${id}`)
  const pictureIds = documentFiles(document).flatMap(({ fileId, kind }) => (kind === 'image' ? [`${fileId} medium`] : []))
  const phone = await site.openAs('盘文亮', '/', { offline: true, isNew: true })
  const device = phone.context()
  const link = phone.getByRole('link', { name: title })
  const headline = phone.getByRole('heading', { name: title })
  await phone.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
  await expect.poll(() => findStored(phone, [id, ...pictureIds]), syncTimeout).toEqual([id, ...pictureIds])

  await device.setOffline(true)
  await phone.goto(`${site.url}/news`)
  await link.click()
  await headline.waitFor()
  await phone.locator('.rich-text figure').first().scrollIntoViewIfNeeded()
  const picture = phone.locator('.rich-text img').first()
  await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth), syncTimeout).toBeGreaterThan(0)
  await phone.getByText('音视频须联网播放').waitFor()
  await checkPage(phone, 'news-article-offline')

  const reconnect = async () => {
    await device.setOffline(false)
    // This browser fires no `online` event on a page that was opened offline.
    await phone.evaluate(() => void window.dispatchEvent(new Event('online')))
  }
  await reconnect()
  await phone.getByRole('button', { name: '收藏', exact: true }).click()
  await phone.getByRole('button', { name: '已收藏' }).waitFor()
  await phone.getByRole('link', { name: '返回' }).click()
  await phone.getByRole('link', { name: '我的收藏' }).click()
  await phone.getByRole('heading', { name: '我的收藏' }).waitFor()
  await link.waitFor()

  await device.setOffline(true)
  const recall = `/organisations/${demoId('branch', '隔界村')}/news/drafts/${id}/recall`
  await callApi(writer, 'POST', recall, { reason: '内容有误', again: false })
  await reconnect()
  await expect.poll(() => findStored(phone, [id, ...pictureIds]), syncTimeout).toEqual([])
  await link.waitFor({ state: 'detached' })

  // The app is not reloaded, so a copy in memory would show too.
  await device.setOffline(true)
  await phone.goBack()
  await phone.locator('.feed-channels').waitFor()
  await phone.locator('.feed-list, [data-state=offline]').waitFor()
  expect(await link.count()).toBe(0)
  await phone.evaluate((path) => history.pushState(null, '', path), `/news/${id}`)
  await phone.getByRole('heading', { name: '资讯详情' }).waitFor()
  await phone.locator('[data-state=offline]').waitFor()
  expect(await headline.count()).toBe(0)
  await Promise.all([device.close(), writer.context().close()])
}
