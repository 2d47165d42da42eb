/**
 * Calls every operation as an authorized user, with valid, unusual and malformed inputs generated from its schema. No response may be a
 * 500, every validation error must name its field, and the app must still be ready afterwards.
 *
 * FUZZ_SEED repeats a run and FUZZ_RUNS sets its length.
 */
import { randomUUID } from 'node:crypto'
import fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { operations } from '#contract'
import { innerOperations } from '#contract/intranet'
import * as meetings from '#contract/party-life/meetings'
import type { Operation } from '#contract/operation'
import { putReview } from '#contract/party-life/reviews'
import { holds, type Role, roleNames } from '#contract/roles'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { openFile } from './cadres.ts'
import { broken, right, schemaOf } from './fuzzInputs.ts'

const runs = Number(process.env['FUZZ_RUNS'] ?? (process.env['SIMULATIONS'] === 'small' ? 5 : 30))
const seed = process.env['FUZZ_SEED'] === undefined ? {} : { seed: Number(process.env['FUZZ_SEED']) }

let testApp: TestApp
let inner: TestApp
const people = new Map<Role, Person>()
const innerPeople = new Map<Role, Person>()
let knownInside: Record<string, string> = {}
/** Ids of existing records, by path parameter name. `ids` lists existing ids for use in any field. */
let known: Record<string, string> = {}
let ids: string[] = []

beforeAll(async () => {
  testApp = await createTestApp()
  const branch = testApp.node('甲村党支部')
  const [memberId = ''] = await testApp.addMembers(branch, 4)
  for (const role of roleNames) people.set(role, await testApp.signIn(role, role === 'MEMBER' ? branch : '甲县委', { memberId }))
  const gatheringId = randomUUID()
  const secretary = await testApp.signIn('BRANCH_SECRETARY', branch)
  const params = { organisationId: branch.id, gatheringId }
  await secretary.call(meetings.putGathering, {
    params,
    body: {
      title: '主题党日',
      segments: [{ id: randomUUID(), kind: 'THEME_DAY' }],
      mode: 'HYBRID',
      plannedStart: new Date().toISOString(),
    },
  })
  await secretary.call(meetings.notifyGathering, { params })
  await secretary.call(meetings.startGathering, { params, body: { at: new Date().toISOString() } })
  await secretary.call(putReview, { params: { organisationId: branch.id, year: '2025' }, body: {} })
  known = { organisationId: branch.id, memberId, gatheringId, year: '2025', code: '530000000000', ruleId: 'MEET-QUORUM', format: 'json' }
  inner = await createTestApp(undefined, { zone: 'intranet' })
  for (const role of ['PERSONNEL_HEAD', 'EXPERT'] as const) innerPeople.set(role, await inner.signIn(role, '甲县委'))
  knownInside = { ...(await openFile(innerPeople.get('PERSONNEL_HEAD') ?? inner.stranger, inner.node('甲县委'), '李明')), year: '2025' }
  ids = [branch.id, memberId, gatheringId, testApp.node('甲镇党委').id, knownInside['cadreId'] ?? '']
})

afterAll(() => Promise.all([testApp.close(), inner.close()]))

const knownTo = (operation: Operation) => (innerOperations.includes(operation) ? knownInside : known)

const callerOf = (operation: Operation): Person => {
  const { access } = operation
  if (innerOperations.includes(operation))
    return [...innerPeople].find(([role]) => !('may' in access) || holds(role, access.may, true))?.[1] ?? inner.stranger
  if (!('may' in access)) return people.get('MEMBER') ?? testApp.stranger
  const role = roleNames.find((name) => holds(name, access.may))
  return (role === undefined ? undefined : people.get(role)) ?? testApp.stranger
}

const Problem = z.strictObject({
  type: z.string().startsWith('urn:yigongli:problem:'),
  title: z.string().min(1),
  status: z.int(),
  code: z.string().regex(/^[A-Z_]+$/),
  detail: z.string().min(1),
  instance: z.string(),
  fields: z.array(z.strictObject({ path: z.string().regex(/^(path|query|body)/), message: z.string().min(1) })),
})

/** Describes what is wrong with a response, or returns undefined. A validation error must name its fields. */
function wrongWith(answer: { status: number; body: unknown }, { refuses }: Operation): string | undefined {
  if (answer.status < 400) return undefined
  if (answer.status < 500 && refuses?.safeParse(answer.body).success === true) return undefined
  // The module's own tests check XML responses.
  if (answer.status < 500 && refuses !== undefined && Buffer.isBuffer(answer.body)) return undefined
  const parsed = Problem.safeParse(answer.body)
  if (!parsed.success) return `not a problem+json body: ${z.prettifyError(parsed.error)} ${JSON.stringify(answer.body)}`
  if (parsed.data.status !== answer.status) return 'the status in the body differs from the HTTP status'
  if (answer.status >= 500 && parsed.data.code !== 'BUSY') return `${answer.status} ${parsed.data.code}`
  return parsed.data.code === 'INVALID' && parsed.data.fields.length === 0 ? 'the validation error names no field' : undefined
}

const fuzzed = [...operations, ...innerOperations].filter((operation) => operation.stream !== true)
/** Skipped, because signing out would end the caller's session. */
const endsTheSession = ['identity.signOut']

describe('fuzzed input gets a well-formed response from', () => {
  test.for(fuzzed.filter(({ id }) => !endsTheSession.includes(id)).map((operation) => [operation.id, operation] as const))(
    '%s',
    async ([, operation]) => {
      const person = callerOf(operation)
      const schemas = {
        params: schemaOf(operation.params ?? z.strictObject({})),
        query: schemaOf(operation.query ?? z.strictObject({})),
        body: operation.body === undefined ? undefined : schemaOf(operation.body),
      }
      const nothing = fc.constant<unknown>(undefined)
      const asked = fc.record({
        params: fc.oneof(
          { weight: 4, arbitrary: fc.constant<unknown>(knownTo(operation)) },
          { weight: 1, arbitrary: broken(schemas.params, ids) },
        ),
        query: fc.oneof({ weight: 3, arbitrary: right(schemas.query, ids) }, { weight: 1, arbitrary: broken(schemas.query, ids) }),
        body:
          schemas.body === undefined
            ? nothing
            : fc.oneof({ weight: 2, arbitrary: right(schemas.body, ids) }, { weight: 3, arbitrary: broken(schemas.body, ids) }),
        purpose: fc.constantFrom('核对', '核对', 'a\0b', '长'.repeat(300), ''),
        language: fc.constantFrom('zh' as const, 'en' as const),
      })
      await fc.assert(
        fc.asyncProperty(asked, async ({ params, query, body, ...rest }) => {
          const address = { ...blankParams(operation), ...flat(params) }
          const answer = await person.ask(operation, {
            params: address,
            query: flat(query) as never,
            ...(body === undefined ? {} : { body: body as never }),
            ...rest,
          })
          const wrong = wrongWith(answer, operation)
          if (wrong !== undefined) throw new Error(wrong)
        }),
        { numRuns: runs, ...seed, endOnFailure: false, interruptAfterTimeLimit: 8000 },
      )
    },
  )
})

/** Parts of invalid cursors, which have the format of a real cursor but an impossible date, id or number. */
const nowhere = '2026-02-30'
const id = '00000000-0000-7000-8000-000000000000'
const noMarks = [
  'x',
  ...[`${nowhere}T00:00:00.000000Z`, '0000-01-01T00:00:00.000000Z', '2026-01-01T00:00:00.000000Z'].flatMap((at) => [
    `${at}~${id}`,
    `${at}~${'-'.repeat(36)}`,
  ]),
  ...[nowhere, '0000-01-01', '2026-01-01'].flatMap((day) => [
    `0~${day}~${id}`,
    `0~${day}~${'-'.repeat(36)}`,
    `${'9'.repeat(30)}~${day}~${id}`,
  ]),
  `2026-01~${'-'.repeat(36)}`,
  ...[`${nowhere}~${id}`, `0000-01-01~${id}`, `a/ ${nowhere} MEET-QUORUM`, `a/ 0000-01-01 MEET-QUORUM`, `${nowhere} 00:00:00+08 ${id}`].map(
    (text) => Buffer.from(text).toString('base64url'),
  ),
  Buffer.from(`2026-01-01 00:00:00+08 ${'-'.repeat(36)}`).toString('base64url'),
]
const keysOf = ({ query }: Operation): string[] => (query instanceof z.ZodObject ? Object.keys(query.shape) : [])

test.for(fuzzed.filter((operation) => keysOf(operation).includes('cursor')).map((operation) => [operation.id, operation] as const))(
  '%s handles an invalid cursor without a server error',
  async ([, operation]) => {
    const said: string[] = []
    for (const cursor of noMarks) {
      for (const sort of keysOf(operation).includes('sort') ? ['name', 'joinedOn'] : ['']) {
        const asked = { cursor, sort, side: 'OUT', organisationId: known['organisationId'] ?? '' }
        const query = Object.fromEntries(Object.entries(asked).filter(([key]) => keysOf(operation).includes(key)))
        const answer = await callerOf(operation).ask(operation, {
          params: { ...blankParams(operation), ...knownTo(operation) },
          query: query as never,
          purpose: '核对',
        })
        const wrong = wrongWith(answer, operation)
        if (wrong !== undefined) said.push(`${cursor}: ${wrong}`)
      }
    }
    expect(said).toEqual([])
  },
)

/** Fills every path parameter with a random id, so that the URL always matches the route. */
const blankParams = (operation: Operation): Record<string, string> =>
  Object.fromEntries([...operation.path.matchAll(/:([A-Za-z]+)/g)].map((match) => [match[1] ?? '', randomUUID()]))

/** Converts values to well-formed strings, which is all that a URL can hold. */
const flat = (query: unknown): Record<string, string> =>
  typeof query === 'object' && query !== null
    ? Object.fromEntries(
        Object.entries(query).map(([key, value]) => [
          key,
          typeof value === 'string' ? value.toWellFormed() : JSON.stringify(value ?? null),
        ]),
      )
    : {}

test('the app is still ready after fuzzing', async () => {
  expect(await testApp.app.http.inject('/ready')).toMatchObject({ statusCode: 200 })
})
