/** Finds changes between two OpenAPI documents that can break an existing client. Numeric limits and patterns are not compared. */

export interface Schema {
  $ref?: string
  type?: string | string[]
  const?: unknown
  enum?: unknown[]
  properties?: Record<string, Schema>
  required?: string[]
  additionalProperties?: Schema | boolean
  items?: Schema | boolean
  prefixItems?: Schema[]
  anyOf?: Schema[]
  oneOf?: Schema[]
  allOf?: Schema[]
}

interface Body {
  content?: Record<string, { schema: Schema }>
}

interface ApiOperation {
  operationId: string
  parameters: { name?: string; in?: string; required?: boolean; schema?: Schema }[]
  requestBody?: Body
  responses: Record<string, Body>
  'x-errors': string[]
}

export interface ApiDocument {
  paths: Record<string, Record<string, ApiOperation>>
  components: { schemas: Record<string, Schema> }
}

/** The operations by method and path, such as `get /areas/{code}`. */
export const operationsIn = ({ paths }: ApiDocument): Map<string, ApiOperation> =>
  new Map(
    Object.entries(paths).flatMap(([path, item]) =>
      Object.entries(item).flatMap(([method, operation]) => (method === 'servers' ? [] : [[`${method} ${path}`, operation] as const])),
    ),
  )

/** The variants that a schema allows, with references resolved and one type each. */
function variantsOf(schema: Schema, document: ApiDocument): Schema[] {
  const target = document.components.schemas[schema.$ref?.split('/').at(-1) ?? '']
  const byType = Array.isArray(schema.type) ? schema.type.map((type) => ({ ...schema, type })) : undefined
  return (target ? [target] : (schema.anyOf ?? schema.oneOf ?? byType))?.flatMap((each) => variantsOf(each, document)) ?? [schema]
}

const valuesOf = (schema: Schema): unknown[] | undefined => ('const' in schema ? [schema.const] : schema.enum)

/** Returns the nested schemas, keyed by path suffix: `.name`, `[]`, `.*` or `[0]`. */
function childrenOf({ properties = {}, items, additionalProperties, prefixItems = [], allOf = [] }: Schema): Map<string, Schema> {
  const children = new Map(Object.entries(properties).map(([name, schema]) => [`.${name}`, schema]))
  if (typeof items === 'object') children.set('[]', items)
  if (typeof additionalProperties === 'object') children.set('.*', additionalProperties)
  for (const [index, schema] of [...prefixItems, ...allOf].entries()) children.set(`[${index}]`, schema)
  return children
}

const contentOf = (body: Body | undefined): Schema => ({
  properties: Object.fromEntries(Object.entries(body?.content ?? {}).map(([type, { schema }]) => [type, schema])),
})

/** Parameters and body as one object schema. */
function requestOf({ parameters, requestBody }: ApiOperation): Schema {
  const inputs = parameters.map(({ in: where, name, required, schema = {} }) => ({ name: `${where}:${name}`, required, schema }))
  if (requestBody !== undefined) inputs.push({ name: 'body', required: true, schema: contentOf(requestBody) })
  return {
    properties: Object.fromEntries(inputs.map(({ name, schema }) => [name, schema])),
    required: inputs.flatMap(({ name, required }) => (required ? name : [])),
  }
}

/** @returns one line for each change that can break a client of `released`; additions give none */
export function listBreakingChanges(released: ApiDocument, current: ApiDocument): string[] {
  /** @param ancestors the enclosing schemas, used to stop at a recursive reference */
  function compare(before: Schema, after: Schema, path: string, isRequest: boolean, ancestors: readonly Schema[] = []): string[] {
    if (ancestors.includes(before)) return []
    const [oldVariants, newVariants] = [variantsOf(before, released), variantsOf(after, current)]
    const isNullable = (schemas: Schema[]) => schemas.some(({ type }) => type === 'null')
    if (!isRequest && isNullable(newVariants) && !isNullable(oldVariants)) return [`${path} may now be null`]

    function comparePair(old: Schema, next: Schema): string[] {
      // A client breaks if a request field becomes required, or a response field becomes optional.
      const [stricter, looser] = isRequest ? [next, old] : [old, next]
      const children = childrenOf(next)
      const changed = (stricter.required ?? []).filter((name) => children.has(`.${name}`) && !looser.required?.includes(name))
      // `(any)` marks an unrestricted request field, so that limiting it to an enum counts as a lost value.
      const lost = (valuesOf(old) ?? (isRequest ? ['(any)'] : [])).filter((value) => valuesOf(next)?.includes(value) === false)
      return [
        ...changed.map((name) => `${path}.${name} is now ${isRequest ? 'required' : 'optional'}`),
        ...lost.map((value) => `${path} lost the value ${String(value)}`),
        ...[...childrenOf(old)].flatMap(([key, child]) => {
          const successor = children.get(key)
          return successor ? compare(child, successor, path + key, isRequest, [...ancestors, before]) : [`${path}${key} was removed`]
        }),
      ]
    }

    // Match each old variant to the new variant of the same type with the fewest breaking changes.
    return oldVariants.flatMap((old) => {
      const changeLists = newVariants.filter(({ type }) => type === old.type).map((next) => comparePair(old, next))
      return changeLists.toSorted((a, b) => a.length - b.length)[0] ?? [`${path} is no longer of type ${String(old.type)}`]
    })
  }

  const operations = operationsIn(current)
  return [...operationsIn(released)].flatMap(([route, before]) => {
    const [id, after] = [before.operationId, operations.get(route)]
    if (after?.operationId !== id) return [`${id} was removed from ${route}`]
    return [
      ...compare(requestOf(before), requestOf(after), `${id} request`, true),
      ...compare(contentOf(before.responses['200']), contentOf(after.responses['200']), `${id} response`, false),
      ...before['x-errors'].filter((code) => !after['x-errors'].includes(code)).map((code) => `${id} lost the error code ${code}`),
    ]
  })
}
