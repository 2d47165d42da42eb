/** Open311 GeoReport v2 routes. Responses and errors are JSON, or XML with the specification's element names. */
import * as contract from '#contract/public-services/georeport'
import type { Operation, ReturnsOf } from '#contract/operation'
import { type Call, type Context, handle, type RouteHandler, inLanguage, type ErrorFormatter, type Services } from '#platform'
import { listUpdates, postRequest, postUpdate } from './open311Keyed.ts'
import { getJurisdiction, discovery, getRequest, getService, getToken, listRequests, listServices } from './open311Public.ts'
import { buildXml } from './xml.ts'

const xmlType = 'text/xml; charset=utf-8'

/** The XML element name for the items of each list. */
const listItemNames: Record<string, string> = {
  endpoints: 'endpoint',
  formats: 'format',
  services: 'service',
  attributes: 'attribute',
  values: 'value',
  service_requests: 'request',
  service_request_updates: 'request_update',
  errors: 'error',
}

function toXmlElement(name: string, value: unknown): unknown {
  const item = listItemNames[name]
  if (item !== undefined) return { [item]: [value].flat().map((each) => toXmlElement(item, each)) }
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, toXmlElement(key, inner)]))
}

const asXml = (root: string, value: unknown) => buildXml({ [root]: toXmlElement(root, value) })

/** Formats an error. The specification defines only 400, 403 and 404; retryable statuses (429, 5xx) are also kept. */
const formatError: ErrorFormatter = ({ status: originalStatus, fields, sentence }, language, path) => {
  const status = [403, 404, 429].includes(originalStatus) || originalStatus >= 500 ? originalStatus : 400
  const named = fields.map(
    (field) => `${field.path.replace(/^\w+\./, '').replaceAll(/\p{C}/gu, '')}: ${inLanguage(field.message, language)}`,
  )
  const errors = (named.length > 0 ? named : [sentence[language]]).map((description) => ({ code: status, description }))
  if (path.endsWith('.xml')) return { status, mediaType: xmlType, text: asXml('errors', errors) }
  return { status, mediaType: 'application/json; charset=utf-8', text: JSON.stringify(errors) }
}

/** Creates a handler that responds with JSON or XML. @param root the name of the XML root element */
function route<O extends Operation>(
  operation: O,
  root: string,
  work: (ctx: Context, call: Call<O>) => Promise<ReturnsOf<O>>,
): RouteHandler {
  const handler = handle(operation, async (ctx, call) => {
    const result = await work(ctx, call)
    if ((call.params as { format?: string }).format === 'xml') call.answer.bytes(Buffer.from(asXml(root, result)), xmlType)
    return result
  })
  return { ...handler, refusal: formatError }
}

const [requests, updates] = ['service_requests', 'service_request_updates']

export const open311Routes = (services: Services): RouteHandler[] => [
  route(contract.getDiscovery, 'discovery', async (ctx, { origin }) => discovery(ctx, origin, services.demo)),
  route(contract.listServices, 'services', async (ctx, { query }) => listServices(ctx, await getJurisdiction(ctx, query))),
  route(contract.getService, 'service_definition', async (ctx, { query, params }) =>
    getService(ctx, await getJurisdiction(ctx, query), params.code),
  ),
  route(contract.postRequest, requests, (ctx, { query, body, origin }) => postRequest(ctx, services, origin, { ...query, ...body })),
  route(contract.getToken, requests, (ctx, { params }) => getToken(ctx, params.token)),
  route(contract.listRequests, requests, (ctx, { query, origin }) => listRequests(ctx, origin, query)),
  route(contract.getRequest, requests, (ctx, { params, origin }) => getRequest(ctx, origin, params.number)),
  route(contract.getRequestAsList, requests, async (ctx, { params, origin }) => [await getRequest(ctx, origin, params.number)]),
  route(contract.listUpdates, updates, (ctx, { query }) => listUpdates(ctx, services, query)),
  route(contract.postUpdate, updates, (ctx, { query, body }) => postUpdate(ctx, services, { ...query, ...body })),
]
