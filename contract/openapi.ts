/**
 * Generates the OpenAPI 3.1 document from the operations. `npm run openapi` writes it next to this file. It is committed so that reviews
 * show contract changes and other software can build against it.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { z } from 'zod'
import { contracts, operations, tagsOf } from './index.ts'
import { extendedSchemas } from './legacy/fields.ts'
import { acceptsIdempotencyKey, type Operation } from './operation.ts'
import * as words from './schemas.ts'

export type Json = null | boolean | number | string | Json[] | { [key: string]: Json }
type JsonObject = { [key: string]: Json }
type Registry = z.core.$ZodRegistry<{ id: string }>

const file = fileURLToPath(new URL('./openapi.json', import.meta.url))

/** Lists an operation's error codes: those it declares plus those implied by its input, access rule and method. */
function listErrorCodes(operation: Operation): string[] {
  const { access } = operation
  const input = operation.params ?? operation.query ?? operation.body
  return [
    ...(input === undefined ? [] : ['INVALID']),
    ...(operation.body === undefined && operation.bodyType === undefined ? [] : ['NOT_JSON', 'BODY_TYPE', 'TOO_LARGE']),
    ...('public' in access
      ? []
      : 'secret' in access
        ? ['SECRET_NEEDED', 'TOO_MANY_ATTEMPTS']
        : ['NOT_SIGNED_IN', 'NOT_ALLOWED', 'PASSWORD_CHANGE_NEEDED', 'STAFF_SIGN_IN_NEEDED']),
    ...('within' in access && access.within !== 'post' ? ['NOT_FOUND'] : []),
    ...('side' in access ? ['NOT_YOURS'] : []),
    ...('notSameAs' in access ? ['SAME_PERSON'] : []),
    ...('purpose' in access && access.purpose === true ? ['PURPOSE_NEEDED'] : []),
    ...(operation.method === 'GET' ? [] : ['WRONG_ORIGIN', 'STORAGE_FULL']),
    ...(operation.fails ?? []),
    'BUSY',
    'DATABASE_AWAY',
  ].filter((code, i, all) => all.indexOf(code) === i)
}

/**
 * Registers each exported schema under its name, or the `id` of its `.meta()`, so that the document contains it once.
 * @throws Error if two schemas share a name
 */
function registerSchemas(modules: readonly object[]): Registry {
  const registry = z.registry<{ id: string }>()
  const ids = new Set<string>()
  for (const [name, declared] of modules.flatMap((module) => Object.entries(module))) {
    const schema: unknown = extendedSchemas.get(declared) ?? declared
    if (!(schema instanceof z.ZodType) || registry.has(schema)) continue
    const id = schema.meta()?.id ?? name
    if (ids.has(id)) throw new Error(`two schemas are called ${id}: rename the new one`)
    ids.add(id)
    registry.add(schema, { id })
  }
  return registry
}

/** Collects named schemas. Add all response schemas before the request schemas. */
class SchemaCollector {
  readonly #answered = new Map<string, string>()
  readonly all: Record<string, JsonObject> = {}
  readonly #registry: Registry

  constructor(registry: Registry) {
    this.#registry = registry
  }

  /** Returns the JSON Schema of a response. */
  answered(schema: z.ZodType): JsonObject {
    const { own, definitions } = convertSchema(this.#registry, schema, 'output')
    for (const [name, definition] of definitions) {
      this.#answered.set(name, JSON.stringify(definition))
      this.all[name] = rewriteRefs(definition, (n) => n) as JsonObject
    }
    return rewriteRefs(own, (name) => name) as JsonObject
  }

  /**
   * Returns the JSON Schema of a request. A named schema that differs from its response form (fields with defaults are optional) gets the
   * suffix `Sent`.
   */
  sent(schema: z.ZodType): JsonObject {
    const { own, definitions } = convertSchema(this.#registry, schema, 'input')
    const answered = definitions.filter(([name]) => this.#answered.has(name)).map(([name, d]) => ({ name, json: JSON.stringify(d) }))
    const differing = new Set(answered.filter(({ name, json }) => this.#answered.get(name) !== json).map(({ name }) => name))
    // A schema that refers to a differing one differs too. The loop also visits what it adds.
    for (const inner of differing) for (const { name, json } of answered) if (json.includes(`"#/$defs/${inner}"`)) differing.add(name)
    const nameOf = (name: string) => (differing.has(name) ? `${name}Sent` : name)
    for (const [name, definition] of definitions) this.all[nameOf(name)] = rewriteRefs(definition, nameOf) as JsonObject
    return rewriteRefs(own, nameOf) as JsonObject
  }
}

/** Removes the safe-integer bounds that zod adds to every integer; they are not limits of the API. */
function removeSafeIntegerBounds({ jsonSchema }: { jsonSchema: { minimum?: number; maximum?: number } }): void {
  if (jsonSchema.minimum === Number.MIN_SAFE_INTEGER) delete jsonSchema.minimum
  if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) delete jsonSchema.maximum
}

function convertSchema(registry: Registry, schema: z.ZodType, io: 'input' | 'output') {
  const {
    $schema: _dialect,
    $defs = {},
    ...own
  } = z.toJSONSchema(schema, { io, metadata: registry, unrepresentable: 'any', override: removeSafeIntegerBounds }) as JsonObject & {
    $defs?: Record<string, JsonObject>
  }
  return { own, definitions: Object.entries($defs) }
}

/** Returns a copy in which `#/$defs/…` references point to `#/components/schemas/…`. */
function rewriteRefs(value: Json, nameOf: (name: string) => string): Json {
  if (Array.isArray(value)) return value.map((inner) => rewriteRefs(inner, nameOf))
  if (typeof value !== 'object' || value === null) return value
  const rewrite = (ref: string) => ref.replace(/^#\/\$defs\/(\w+)$/, (_, name: string) => `#/components/schemas/${nameOf(name)}`)
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [
      key,
      key === '$ref' && typeof inner === 'string' ? rewrite(inner) : rewriteRefs(inner, nameOf),
    ]),
  )
}

/** Builds one OpenAPI parameter per property of the schema. */
function parametersOf(schemas: SchemaCollector, schema: z.ZodType | undefined, where: 'path' | 'query'): JsonObject[] {
  if (schema === undefined) return []
  const own = schemas.sent(schema)
  const resolved = typeof own['$ref'] === 'string' ? schemas.all[own['$ref'].split('/').at(-1) ?? ''] : own
  const { properties = {}, required = [] } = resolved as { properties?: Record<string, JsonObject>; required?: string[] }
  return Object.entries(properties).map(([name, property]) => ({
    name,
    in: where,
    required: where === 'path' || required.includes(name),
    schema: property,
  }))
}

const header = (name: string, required: boolean, description: string, schema: JsonObject): JsonObject => ({
  name,
  in: 'header',
  required,
  description,
  schema,
})

function headersOf(operation: Operation): JsonObject[] {
  const { access } = operation
  if ('public' in access) return []
  if ('secret' in access)
    return [
      header('x-secret', true, '回执上的查询码，或对接系统的密钥 / the code on the receipt, or the key of a partner', { type: 'string' }),
    ]
  const post = { $ref: '#/components/parameters/post' }
  const shared = acceptsIdempotencyKey(operation) ? [post, { $ref: '#/components/parameters/idempotencyKey' }] : [post]
  if ('self' in access) return shared
  const purpose = header('x-purpose', true, '查看用途，百分号编码，留痕 / purpose of the access, percent-encoded, audited', {
    type: 'string',
    maxLength: 600,
  })
  return access.purpose === true ? [...shared, purpose] : shared
}

function bodyOf(schemas: SchemaCollector, operation: Operation): JsonObject {
  if (operation.bodyType === 'bytes' || operation.bodyType === 'stream') {
    const type = operation.bodyType === 'bytes' ? 'application/octet-stream' : 'application/offset+octet-stream'
    return {
      requestBody: {
        required: true,
        content: { [type]: { schema: { type: 'string', contentMediaType: 'application/octet-stream' } } },
      },
    }
  }
  if (operation.body === undefined) return {}
  const type = operation.bodyType === 'form' ? 'application/x-www-form-urlencoded' : 'application/json'
  return { requestBody: { required: true, content: { [type]: { schema: schemas.sent(operation.body) } } } }
}

function describeOperation(schemas: SchemaCollector, operation: Operation): JsonObject {
  const codes = listErrorCodes(operation)
  const errorResponse: JsonObject =
    operation.refuses === undefined
      ? { $ref: '#/components/responses/refused' }
      : { content: { 'application/json': { schema: schemas.answered(operation.refuses) } } }
  return {
    operationId: operation.id,
    tags: [operation.id.split('.')[0] ?? ''],
    summary: operation.summary.zh,
    description: operation.summary.en,
    ...(operation.replacedBy === undefined ? {} : { deprecated: true, 'x-replaced-by': operation.replacedBy }),
    ...('public' in operation.access || 'secret' in operation.access ? { security: [] } : {}),
    parameters: [
      ...parametersOf(schemas, operation.params, 'path'),
      ...parametersOf(schemas, operation.query, 'query'),
      ...headersOf(operation),
    ],
    ...bodyOf(schemas, operation),
    responses: {
      200: {
        description: '成功 / Done',
        content: {
          [operation.stream === true ? 'text/event-stream' : 'application/json']: { schema: schemas.answered(operation.returns) },
        },
      },
      default: { ...errorResponse, description: `没有办成，见 code / Not done, see code: ${codes.join(', ')}` },
    },
    'x-access': operation.access as unknown as JsonObject,
    'x-errors': codes,
  }
}

const Problem: JsonObject = {
  type: 'object',
  description: 'RFC 9457',
  required: ['type', 'title', 'status', 'code', 'detail', 'instance', 'fields'],
  properties: {
    type: { type: 'string', pattern: '^urn:yigongli:problem:' },
    title: { type: 'string' },
    status: { type: 'integer', minimum: 400, maximum: 599 },
    code: { type: 'string', pattern: '^[A-Z_]+$' },
    detail: { type: 'string' },
    instance: { type: 'string' },
    fields: {
      type: 'array',
      items: { type: 'object', required: ['path', 'message'], properties: { path: { type: 'string' }, message: { type: 'string' } } },
    },
  },
}

/**
 * Builds the OpenAPI document for the given operations.
 * @param moreContracts contract modules besides the extranet's, used to name their schemas
 * @throws Error if two operations share an id or route, or two schemas share a name
 */
export function openapi(included: readonly Operation[], moreContracts: readonly object[] = []): JsonObject {
  const paths: Record<string, JsonObject> = {}
  const ids = new Set<string>()
  const schemas = new SchemaCollector(registerSchemas([words, ...contracts, ...moreContracts]))
  const sorted = included.toSorted((a, b) => (a.id < b.id ? -1 : 1))
  for (const { returns } of sorted) schemas.answered(returns)
  for (const operation of sorted) {
    const path = operation.path.replaceAll(/:([A-Za-z]+)/g, '{$1}')
    const method = operation.method.toLowerCase()
    const item = (paths[path] ??= operation.root === true ? { servers: [{ url: '/' }] } : {})
    if (ids.has(operation.id) || method in item) throw new Error(`${operation.id} is declared twice`)
    ids.add(operation.id)
    item[method] = describeOperation(schemas, operation)
  }
  const used = new Set(included.map((o) => o.id.split('.')[0]))
  return {
    openapi: '3.1.1',
    jsonSchemaDialect: 'https://json-schema.org/draft/2020-12/schema',
    info: {
      title: '一公里 Yigongli',
      version: '0.5.0',
      description: '组织生活与基层公共服务平台 / Organisational life and grassroots public services of a province',
      license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
    },
    servers: [{ url: '/api' }],
    security: [{ session: [], device: [] }],
    tags: tagsOf([...contracts, ...moreContracts]).filter(({ name }) => used.has(name)),
    paths,
    components: {
      securitySchemes: {
        session: { type: 'apiKey', in: 'cookie', name: 'yigongli', description: '登录后得到 / given at sign-in' },
        device: { type: 'apiKey', in: 'header', name: 'x-device-id', description: '登录时的设备编号 / the device that signed in' },
      },
      parameters: {
        post: header('x-post', false, '以哪个岗位办理；缺省为第一个 / the post to act in; defaults to the first', {
          type: 'string',
          format: 'uuid',
        }),
        idempotencyKey: header(
          'idempotency-key',
          false,
          '随机值；一小时内以相同的值重发同一请求，返回首次结果，不重复办理 / a random value; for an hour, the same request with the same value gets the first response and is not run again',
          { type: 'string' },
        ),
      },
      responses: {
        refused: {
          description: '没有办成 / Not done',
          content: { 'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } } },
        },
      },
      schemas: { Problem, ...Object.fromEntries(Object.entries(schemas.all).sort(([a], [b]) => (a < b ? -1 : 1))) },
    },
  }
}

/** Serialises the document in the format of the committed file. */
export const openapiText = (included: readonly Operation[] = operations, moreContracts: readonly object[] = []): string =>
  `${JSON.stringify(openapi(included, moreContracts), null, 2)}\n`

/** Reads the committed document. */
export const readOpenapi = (): JsonObject => JSON.parse(readFileSync(file, 'utf8')) as JsonObject

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(file, openapiText())
