/** Programs written against a release keep working: its operations, fields, error codes and npm scripts still exist. */
import { describe, expect, test } from 'vitest'
import { z } from 'zod'
import { innerContracts, intranetOperations } from '#contract/intranet'
import { openapi } from '#contract/openapi'
import type { Operation } from '#contract/operation'
import project from '../../../package.json' with { type: 'json' }
import { type ApiDocument, listBreakingChanges } from './breakingChanges.ts'
import { assertPublishedResponse, published } from './published.ts'
import { releases } from './releases.ts'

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
