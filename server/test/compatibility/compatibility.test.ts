/** Programs written against a release keep working: its operations, fields, error codes, exports and npm scripts still exist. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { z } from 'zod'
import { innerContracts, intranetOperations } from '#contract/intranet'
import { openapi } from '#contract/openapi'
import type { Operation } from '#contract/operation'
import project from '../../../package.json' with { type: 'json' }
import { type ApiDocument, listBreakingChanges } from './breakingChanges.ts'
import { knownDifferences } from './knownDifferences.ts'
import { assertPublishedResponse, published } from './published.ts'
import type { Snapshot } from './snapshot.ts'

const releases = Object.entries(knownDifferences).map(([name, known]) => ({
  name,
  known,
  released: JSON.parse(brotliDecompressSync(readFileSync(new URL(`./${name}.json.br`, import.meta.url))).toString()) as Snapshot,
}))

describe.each(releases)('release $name', ({ known, released }) => {
  const apis = (['extranet', 'intranet'] as const).flatMap((zone) => {
    const api = released[zone]
    return api === undefined ? [] : [{ zone, api }]
  })

  test.each(apis)('the API of the $zone has no breaking change', ({ zone, api }) => {
    expect(Object.keys(api.paths).length).toBeGreaterThan(100)
    expect(listBreakingChanges(api, published[zone]).toSorted()).toEqual(known.api.toSorted())
  })

  test('every npm script exists', () => {
    expect(released.scripts.filter((script) => !(script in project.scripts))).toEqual([])
  })
})

// In a child process, so that Node resolves the names as it does for an outside program. One process loads the code once for all releases.
test('every # import of every release has its exports', { timeout: 170_000 }, () => {
  const input = `for (const [release, exports] of ${JSON.stringify(releases.map(({ name, released }) => [name, released.exports]))})
    for (const [from, names] of Object.entries(exports)) {
      const exported = await import(from)
      for (const name of names) if (!(name in exported)) console.log(release, from, name)
    }`
  for (const { released } of releases) expect(released.exports['#platform']).toContain('openHouse')
  const missing = releases.flatMap(({ name, known }) =>
    Object.entries(known.exports).flatMap(([from, names]) => names.map((each) => `${name} ${from} ${each}\n`)),
  )
  const options = { input, cwd: import.meta.dirname, encoding: 'utf8', timeout: 160_000 } as const
  expect(execFileSync(process.execPath, ['--input-type=module'], options)).toBe(missing.join(''))
})

test('openapi.intranet.json is up to date; otherwise run npm run openapi', () => {
  expect(JSON.stringify(published.intranet) === JSON.stringify(openapi(intranetOperations, innerContracts))).toBe(true)
})

test('a response that differs from the published file is reported', () => {
  expect(() => assertPublishedResponse('areas.searchAreas', { items: [] })).not.toThrow()
  expect(() => assertPublishedResponse('areas.searchAreas', { items: [{}] })).toThrow('items/0 must have required property')
})

describe('a changed operation', () => {
  const body = z.object({ kind: z.enum(['A', 'B']), note: z.string().optional() })
  const listOf = (row: z.ZodRawShape) => z.object({ items: z.array(z.object(row).nullable()) })
  const base = { id: 'x.put', method: 'PUT', path: '/x', summary: { zh: '', en: '' }, access: { public: true }, fails: ['ENDED'] } as const
  const describeApi = (changes: Partial<Operation>, contracts: object[] = []) =>
    openapi([{ ...base, body, returns: listOf({ n: z.int() }), ...changes }], contracts) as unknown as ApiDocument

  test.each<[string, Partial<Operation>]>([
    ['was removed from put /x', { path: '/y' }],
    ['items[].n was removed', { returns: listOf({}) }],
    ['n is now optional', { returns: listOf({ n: z.int().optional() }) }],
    ['n may now be null', { returns: listOf({ n: z.int().nullable() }) }],
    ['n is no longer of type integer', { returns: listOf({ n: z.string() }) }],
    ['note was removed', { body: body.omit({ note: true }) }],
    ['note is now required', { body: body.required() }],
    ['query:year is now required', { query: z.object({ year: z.string() }) }],
    ['kind lost the value B', { body: body.extend({ kind: z.enum(['A']) }) }],
    ['lost the error code ENDED', { fails: [] }],
  ])('is reported: %s', (message, changes) => {
    expect(listBreakingChanges(describeApi({}), describeApi(changes))).toEqual([expect.stringContaining(message)])
  })

  test('is accepted when it only adds optional inputs, values and response fields', () => {
    const changes = {
      body: body.extend({ kind: z.enum(['A', 'B', 'C']), more: z.int().optional() }),
      returns: listOf({ n: z.int(), m: z.int() }),
    }
    expect(listBreakingChanges(describeApi({}), describeApi(changes))).toEqual([])
  })

  test('cannot be published with two schemas of one name', () => {
    expect(() => describeApi({}, [{ Seat: body }])).toThrow('two schemas are called Seat')
  })

  test('keeps a nested default required in the response and optional in the request', () => {
    const Inner = z.strictObject({ n: z.int().default(0) })
    const Outer = z.strictObject({ inner: Inner })
    expect(describeApi({ body: Outer, returns: Outer }, [{ Inner, Outer }]).components.schemas).toMatchObject({
      Outer: { properties: { inner: { $ref: '#/components/schemas/Inner' } } },
      OuterSent: { properties: { inner: { $ref: '#/components/schemas/InnerSent' } } },
    })
  })
})
