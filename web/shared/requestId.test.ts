import { afterEach, expect, test, vi } from 'vitest'
import { putConference } from '#contract/command/conferences'
import { issueActivationCodes } from '#contract/administration/activation'
import { prove, revokeSession } from '#contract/portal/identity'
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

test.each([
  ['nothing', undefined, true],
  ['a re-authentication', () => call(prove, { body: { password: 'secret' } }), true],
  ['another write', () => call(revokeSession, { params: { sessionId: 'a' } }), false],
])('a POST that is pressed again after a lost response and %s', async (_between, between, keepsKey) => {
  const keys: string[] = []
  vi.stubGlobal('fetch', async (url: string, { headers }: { headers: Record<string, string> }) => {
    if (url.endsWith('/codes') && keys.push(headers['idempotency-key'] ?? '') === 1) throw new TypeError('Failed to fetch')
    return apiResponse({})
  })
  const press = () => call(issueActivationCodes, { body: { personIds: ['a'] } })
  await expect(press()).rejects.toMatchObject({ code: 'OFFLINE' })
  await between?.()
  await press()
  await press()
  expect(keys.map((key) => keys.indexOf(key))).toEqual([0, keepsKey ? 0 : 1, 2])
})
