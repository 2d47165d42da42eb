import { afterEach, expect, test, vi } from 'vitest'
import { putConference } from '#contract/command/conferences'
import { apiResponse } from '../test/apiResponse.ts'
import { call } from './client.ts'
import { requestId } from './requestId.ts'

afterEach(() => vi.unstubAllGlobals())

test('a request keeps its ID until the server has answered it', async () => {
  const urls: string[] = []
  const replies = [undefined, undefined, apiResponse({ code: 'BUSY', title: '' }, 503), apiResponse({}), apiResponse({})]
  vi.stubGlobal('fetch', async (url: string) => replies[urls.push(url) - 1] ?? Promise.reject(new TypeError('Failed to fetch')))
  for (const unitId of ['a', 'b', 'a', 'a', 'a'])
    await call(putConference, { params: { conferenceId: requestId(unitId) }, body: { unitIds: [unitId] } }).catch(() => {})
  expect(urls.map((url) => urls.indexOf(url))).toEqual([0, 1, 0, 0, 4])
})
