/** A client that knows the public schema of GeoReport v2 and nothing of this platform. */
import { Ajv } from 'ajv'
import formats from 'ajv-formats'
import swagger from './georeport-v2.swagger.json' with { type: 'json' }

type Parameter = { $ref?: string; name?: string; in?: string; required?: boolean }
type OperationSpec = { summary: string; parameters: Parameter[]; security?: unknown; responses: { 200: { schema: object } } }
type Values = Record<string, string | undefined>

const ajv = formats.default(new Ajv({ strict: false, formats: { uid: true, uint: true } }))
const shared: Record<string, Parameter> = swagger.parameters
const calls = Object.entries<Record<string, OperationSpec>>(swagger.paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, described]) => ({ path, method, ...described })),
)

/**
 * Creates a client that calls an operation by its summary and sends only the parameters that the schema declares.
 * @throws Error when a call fails or its response does not match the schema
 */
export const createGeoReportClient =
  (base: string, defaults: Values) =>
  async <T = Values>(summary: string, input: Values = {}): Promise<T> => {
    const call = calls.find((each) => each.summary === summary)
    if (call === undefined) throw new Error(`the schema has no ${summary}`)
    const values: Values = { response_format: 'json', ...defaults, ...input }
    const url = new URL(base + call.path.replaceAll(/\{(\w+)\}/g, (_, name: string) => values[name] ?? ''))
    const parameters = call.parameters.map((each) => shared[each.$ref?.split('/').at(-1) ?? ''] ?? each)
    for (const { name = '', in: where, required } of parameters.concat(call.security ? [swagger.securityDefinitions.api_key] : [])) {
      if (values[name] === undefined && required) throw new Error(`${name} is required`)
      if (values[name] !== undefined && where === 'query') url.searchParams.set(name, values[name])
    }
    const response = await fetch(url, { method: call.method })
    const body: unknown = await response.json()
    if (response.ok && ajv.validate({ ...call.responses[200].schema, definitions: swagger.definitions }, body)) return body as T
    throw new Error(`${response.status} ${ajv.errorsText()} ${JSON.stringify(body)}`)
  }
