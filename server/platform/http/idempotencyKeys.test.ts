import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'

let testApp: TestApp
let admin: Person
let holderId: string

beforeAll(async () => {
  testApp = await createTestApp()
  admin = await testApp.signIn('ORG_DEPARTMENT', '省委')
  const { identity } = testApp.app.services
  holderId = await testApp.inside(async (ctx) => {
    const id = await identity.ensureAccount(ctx, { id: randomUUID(), name: '王记录', phone: '19600000001', subjectId: null })
    await identity.putPost(ctx, { accountId: id, role: 'RECORDER', nodeId: testApp.node('乙村党支部').id })
    return id
  })
})
afterAll(() => testApp.close())

/** Issues an activation code, which revokes the one before. */
async function issue(key: string | undefined, { by = admin, personId = holderId, validDays = 7 } = {}) {
  const response = await testApp.app.http.inject({
    method: 'POST',
    url: '/api/activation/codes',
    headers: { ...by.headers, ...(key !== undefined && { 'idempotency-key': key }) },
    payload: { personIds: [personId], validDays },
  })
  const body = response.json<{ slips?: { code: string }[]; title?: string }>()
  return { status: response.statusCode, code: body.slips?.[0]?.code, title: body.title }
}

const countIssues = async () =>
  (await testApp.inside((ctx) => ctx.query(sql`select from platform.audit where operation = 'activation.issueCodes'`))).length

test('a repeated POST gets the first response and takes effect once', async () => {
  const [key, before] = [randomUUID(), await countIssues()]
  const first = await issue(key)
  expect(first).toMatchObject({ status: 200, code: expect.any(String) })
  expect(await issue(key)).toEqual(first)
  expect(await countIssues()).toBe(before + 1)
})

test('two copies at the same moment take effect once', async () => {
  const [key, before] = [randomUUID(), await countIssues()]
  const results = await Promise.all([issue(key), issue(key), issue(key)])
  const { code } = await issue(key)
  expect(results.filter((result) => result.code !== code && result.status !== 503)).toEqual([])
  expect(await countIssues()).toBe(before + 1)
})

test('another key, caller or body, or no key, makes a new request', async () => {
  const key = randomUUID()
  const colleague = await testApp.signIn('ORG_DEPARTMENT', '省委')
  const codes = new Set<string | undefined>([undefined])
  for (const [each, options] of [
    [key],
    [randomUUID()],
    [key, { by: colleague }],
    [key, { validDays: 3 }],
    [undefined],
    [undefined],
  ] as const)
    codes.add((await issue(each, options)).code)
  expect(codes.size).toBe(7)
})

test('a refused request is judged again', async () => {
  const [key, personId] = [randomUUID(), randomUUID()]
  expect([(await issue(key, { personId })).status, (await issue(key, { personId })).status]).toEqual([404, 404])
})

test('a retry is refused if the server stopped during the first attempt, and runs anew once the key has expired', async () => {
  const key = randomUUID()
  const first = await issue(key)
  await testApp.inside((ctx) => ctx.query(sql`update platform.idempotent_request set response = null`))
  expect(await issue(key)).toMatchObject({ status: 503, title: expect.stringContaining('结果尚未确认') })
  await testApp.inside((ctx) => ctx.query(sql`update platform.idempotent_request set expires_at = platform.now()`))
  const later = await issue(key)
  expect(later.status).toBe(200)
  expect(later.code).not.toBe(first.code)
})

test('the stored response does not show the code', async () => {
  const { code = '' } = await issue(randomUUID())
  const rows = await testApp.inside((ctx) => ctx.query(sql<{ response: Buffer | null }>`select response from platform.idempotent_request`))
  expect(rows.length).toBeGreaterThan(0)
  expect(rows.filter(({ response }) => response?.includes(code))).toEqual([])
})
