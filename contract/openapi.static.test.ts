/** Checks that the committed OpenAPI document matches the operations and is consistent. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { operations } from './index.ts'
import { type Json, openapi, openapiText, readOpenapi } from './openapi.ts'
import { holds, roleNames } from './roles.ts'

const document = readOpenapi()
const isObject = (value: Json | undefined): value is { [key: string]: Json } =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Returns the value at a JSON pointer (RFC 6901), or undefined. */
function resolvePointer(pointer: string): Json | undefined {
  let value: Json | undefined = document
  for (const step of pointer
    .split('/')
    .slice(1)
    .map((s) => s.replaceAll('~1', '/').replaceAll('~0', '~'))) {
    value = isObject(value) ? value[step] : Array.isArray(value) ? value[Number(step)] : undefined
  }
  return value
}

function collectRefs(value: Json): string[] {
  if (Array.isArray(value)) return value.flatMap(collectRefs)
  if (!isObject(value)) return []
  return Object.entries(value).flatMap(([key, inner]) => (key === '$ref' && typeof inner === 'string' ? [inner] : collectRefs(inner)))
}

/** Lists the document's operation objects with their path and method. */
function listOperationObjects() {
  const found: { path: string; method: string; call: { [key: string]: Json } }[] = []
  for (const [path, item] of Object.entries(resolvePointer('/paths') as Record<string, { [key: string]: Json }>)) {
    for (const [method, call] of Object.entries(item)) if (isObject(call)) found.push({ path, method, call })
  }
  return found
}

test('openapi.json is up to date; otherwise run npm run openapi', () => {
  const committed = readFileSync(new URL('./openapi.json', import.meta.url), 'utf8')
  expect(committed === openapiText()).toBe(true)
})

test('every reference resolves', () => {
  const refs = collectRefs(document)
  expect(refs.length).toBeGreaterThan(0)
  expect(refs.filter((ref) => !ref.startsWith('#/') || resolvePointer(ref.slice(1)) === undefined)).toEqual([])
})

test('every operation appears once, with a documented tag and all its path parameters', () => {
  const tagNames = (resolvePointer('/tags') as { name: string }[]).map((tag) => tag.name)
  expect(listOperationObjects().map(({ call }) => call['operationId'])).toEqual(expect.arrayContaining(operations.map((o) => o.id)))
  expect(listOperationObjects()).toHaveLength(operations.length)
  for (const { path, call } of listOperationObjects()) {
    expect(tagNames).toEqual(expect.arrayContaining(call['tags'] as string[]))
    const named = (call['parameters'] as { name: string; in: string; required: boolean }[]).filter((p) => p.in === 'path' && p.required)
    expect(named.map((p) => p.name).sort(), path).toEqual([...path.matchAll(/\{(\w+)\}/g)].map((m) => m[1] ?? '').sort())
  }
})

test('every operation has an access rule that lists exactly the roles with its permission', () => {
  for (const { call } of listOperationObjects()) expect(call['x-access']).toBeDefined()
  for (const { id, access } of operations) {
    if (!('may' in access)) continue
    const holders = roleNames.filter((role) => holds(role, access.may, true))
    expect(Object.keys(access.expect).sort(), id).toEqual(holders.sort())
  }
})

test('a duplicate operation id or route throws', () => {
  const [first, second] = operations
  if (first === undefined || second === undefined) throw new Error('the contract is empty')
  expect(() => openapi([first, first])).toThrow('declared twice')
  expect(() => openapi([first, { ...second, method: first.method, path: first.path }])).toThrow('declared twice')
})
