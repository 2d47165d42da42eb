import { afterEach, expect, test, vi } from 'vitest'
import { apiHeader } from '#contract/operation'
import { onResponseTiming, sendHttpRequest } from './request.ts'

afterEach(() => vi.unstubAllGlobals())

let timingCount = 0
onResponseTiming(() => (timingCount += 1))

test.each([
  ['no-store', undefined, 1],
  ['no-store, no-cache, must-revalidate', '0', 1],
  ['no-store', '360', 0],
  ['private, max-age=86400', undefined, 0],
])('a response with Cache-Control %s and Age %s reports its time %i times', async (cacheControl, age, expected) => {
  const headers = { [apiHeader]: 'same-origin', 'cache-control': cacheControl, ...(age && { age }) }
  vi.stubGlobal('fetch', async () => new Response('{}', { headers }))
  timingCount = 0
  await (await sendHttpRequest('/api/me')).text()
  expect(timingCount).toBe(expected)
})
