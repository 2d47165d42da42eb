/**
 * The scripts and styles of a first visit to the phone app (visitor home, sign-in and home) have a size limit. The test
 * measures actual requests, so it catches a page that loads too much at once. It was seen to fail with a limit of 20 KB.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, inject, test } from 'vitest'
import { findIntranetTerms, intranetTexts } from '../../server/test/security/intranetIsolation.ts'
import { type TestSite, createTestSite } from './testSite.ts'

const maxKilobytes = 200

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterAll(() => site.close())

test(`a first visit to the phone app fetches at most ${maxKilobytes} KB of gzipped scripts and styles`, async () => {
  const page = await site.open('/', { offline: true, isNew: true })
  const fetched = new Map<string, () => Promise<Buffer>>()
  page.on('response', (response) => {
    if (['script', 'stylesheet'].includes(response.request().resourceType())) fetched.set(response.url(), () => response.body())
  })
  await page.reload()
  await page.waitForLoadState('networkidle')
  await page.getByRole('link', { name: '登录', exact: true }).click()
  await page.locator('.sign-in-demo summary').click()
  await page.locator('.demo-people button').first().click()
  await page.locator('.sign-in').waitFor({ state: 'detached' })
  await page.locator('nav').first().waitFor()
  await page.waitForLoadState('networkidle')
  const parts = await Promise.all([...fetched].map(async ([url, body]) => ({ url, bytes: gzipSync(await body()).length })))
  const kilobytes = parts.reduce((sum, part) => sum + part.bytes, 0) / 1024
  console.log(`phone app, first visit: ${kilobytes.toFixed(1)} KB gzip in ${parts.length} files`)
  expect(parts.length).toBeGreaterThan(1)
  expect(kilobytes).toBeLessThanOrEqual(maxKilobytes)
})

test('the phone app loads the polyfills first in a browser that needs them', async () => {
  const page = await site.open('/', { isNew: true }, (device) =>
    device.addInitScript(() => {
      for (const name of ['at', 'findLast', 'toReversed', 'toSorted', 'toSpliced', 'with']) Reflect.deleteProperty(Array.prototype, name)
      Reflect.deleteProperty(Map, 'groupBy')
      Reflect.deleteProperty(Object, 'hasOwn')
    }),
  )
  await page.getByRole('link', { name: '登录', exact: true }).click()
  await page.locator('.sign-in-demo summary').click()
  await page.locator('.demo-people button').first().click()
  await page.locator('.home-channels').waitFor()
  expect(await page.evaluate(() => [Map.groupBy([1], String).size, [2, 1].toSorted((a, b) => a - b)])).toEqual([1, [1, 2]])
})

test('the console starts with at most 1.1 MB of script, before compression', () => {
  const dist = inject('dist')
  const chunks: Record<string, { file: string; imports?: string[] }> = JSON.parse(readFileSync(join(dist, 'manifest.json'), 'utf8'))
  const initial = new Set(['console/index.html'])
  for (const name of initial) for (const imported of chunks[name]?.imports ?? []) initial.add(imported)
  const bytes = [...initial].reduce((sum, name) => sum + statSync(join(dist, chunks[name]?.file ?? name)).size, 0)
  console.log(`console, first load: ${(bytes / 1e6).toFixed(2)} MB in ${initial.size} files`)
  expect(bytes).toBeLessThanOrEqual(1_100_000)
})

test('the extranet bundle contains no intranet page, message or operation', () => {
  const dist = inject('dist')
  const files = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((file) => /\.(js|css|html|json)$/.test(file))
  expect(files.length).toBeGreaterThan(10)
  const read = (file: string) => readFileSync(join(dist, file), 'utf8')
  const found = files.flatMap((file) =>
    findIntranetTerms(`${file} ${read(file)}`, [...intranetTexts, 'intranet/']).map((name) => `${file}: ${name}`),
  )
  expect(found).toEqual([])
})
