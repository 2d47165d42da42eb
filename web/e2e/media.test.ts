/** News and the media centre, from the editor's desk to an offline phone, a station terminal and a live audience. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { hasFfmpeg } from '#modules/media/library'
import { publishArticle } from './media/article.ts'
import { produceFilm } from './media/film.ts'
import { broadcastAndReplay } from './media/live.ts'
import { readArticleOffline } from './media/reading.ts'
import { playOnTerminal } from './media/terminal.ts'
import { createTestSite, type TestSite } from './testSite.ts'

const timeout = 600_000
let site: TestSite

beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

test('an article goes from a .docx through three reviews to an offline phone, and is withdrawn', { timeout }, async () => {
  const article = await publishArticle(site)
  await site.closePages()
  await expect(readArticleOffline(site, article)).resolves.toBeUndefined()
})

test.skipIf(!hasFfmpeg())('a film goes from an interrupted upload to a phone and an offline terminal', { timeout }, async () => {
  const film = await produceFilm(site)
  await site.closePages()
  await expect(playOnTerminal(site, film)).resolves.toBeUndefined()
})

test.skipIf(!hasFfmpeg())('a phone plays a live broadcast and its replay', { timeout }, async () => {
  await expect(broadcastAndReplay(site)).resolves.toBeUndefined()
})
