/**
 * Open311 GeoReport v2 with FixMyStreet's updates, in the standard's own names. A jurisdiction is a county. Parameters that are not named here are dropped
 * unread, `device_id`, `account_id` and `media_url` among them. The standard sends a key as a parameter, so handlers check it: see `fails`.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { OrderNumber } from './partners.ts'
import { AreaCode, Moment, text } from '../schemas.ts'

export const Open311Errors = z.array(z.object({ code: z.int(), description: z.string() })).min(1)

const strings = <K extends string>(...names: K[]) =>
  z.object(Object.fromEntries(names.map((name) => [name, z.string()])) as Record<K, z.ZodString>)
/** Clients send what they do not know as an empty value. */
const maybe = <T extends z.ZodType>(schema: T) => z.union([schema, z.literal('')]).optional()

const params = z.strictObject({ format: z.enum(['json', 'xml']) })
const query = z.object({ jurisdiction_id: text(100).optional() })
/** As clients write it: a day alone, without seconds, `+0800`, or with a `+` that became a space. Without a zone it is Asia/Shanghai. */
function wholeMoment(sent: string): string {
  const [, day, time = '00:00', seconds = ':00', zone = '+08:00'] = /^([\d-]{10})(?:T(\d\d:\d\d)(:[\d.]+)?(.+)?)?$/.exec(sent) ?? []
  return day === undefined ? sent : `${day}T${time}${seconds}${zone.replace(' ', '+').replace(/(\d\d)(\d\d)$/, '$1:$2')}`
}
const moment = maybe(text(40).transform(wholeMoment).pipe(Moment))
const dated = query.extend({ start_date: moment, end_date: moment })
const reads = {
  method: 'GET',
  root: true,
  anySite: true,
  access: { public: true },
  params,
  query,
  refuses: Open311Errors,
  fails: ['NOT_FOUND'],
} as const
/** The specification sends a form, its schema a query: each field may stand in either. */
const posts = <T extends z.ZodType>(fields: T) =>
  ({ ...reads, method: 'POST', query: fields, body: fields, bodyType: 'form', fails: ['KEY_REFUSED', 'NOT_FOUND'] }) as const
const said = query
  .extend({ api_key: text(100), description: text(4000), first_name: text(30), last_name: text(30), phone: text(30), email: text(200) })
  .partial()
const Degrees = z.string().regex(/^-?\d{1,3}(\.\d{1,30})?$/, '经纬度是小数 / degrees as a decimal number')

/** What is not public has the first five alone. */
export const Open311Request = strings('service_request_id', 'status', 'status_notes', 'service_code', 'requested_datetime').extend({
  ...strings('service_name', 'description', 'agency_responsible', 'updated_datetime', 'expected_datetime', 'address').partial().shape,
  lat: z.number().optional(),
  long: z.number().optional(),
  media_url: z.string().optional(),
})

export const getDiscovery = operation({
  id: 'partners.getDiscovery',
  path: '/open311/v2/discovery.:format',
  summary: { zh: 'Open311：接口说明', en: 'Open311: service discovery' },
  ...reads,
  returns: strings('changeset', 'contact', 'key_service').extend({
    endpoints: z.array(strings('specification', 'url', 'changeset', 'type').extend({ formats: z.array(z.string()) })),
  }),
})

export const listServices = operation({
  id: 'partners.listServices',
  path: '/open311/v2/services.:format',
  summary: { zh: 'Open311：可以反映的类别', en: 'Open311: service list' },
  ...reads,
  returns: z.array(strings('service_code', 'service_name', 'description', 'type', 'keywords', 'group').extend({ metadata: z.boolean() })),
})

const Attribute = strings('code', 'datatype', 'datatype_description', 'description').extend({
  variable: z.boolean(),
  required: z.boolean(),
  order: z.int(),
  values: z.array(strings('key', 'name')),
})

export const getService = operation({
  id: 'partners.getService',
  path: '/open311/v2/services/:code.:format',
  summary: { zh: 'Open311：一个类别要填什么', en: 'Open311: service definition' },
  ...reads,
  params: params.extend({ code: z.string() }),
  returns: strings('service_code').extend({ attributes: z.array(Attribute) }),
})

const Filed = said.extend({
  service_code: text(100).optional(),
  lat: maybe(Degrees),
  long: maybe(Degrees),
  address_string: text(200).optional(),
  address_id: maybe(AreaCode),
  'attribute[township]': maybe(AreaCode),
  /** The sender's own number: sent again, it is the same report. */
  'attribute[external_id]': maybe(OrderNumber),
  /** As the schema has them: `township=532301102000`. */
  attribute: z.union([text(200), z.array(text(200)).max(20)]).optional(),
})

export const postRequest = operation({
  id: 'partners.postRequest',
  path: '/open311/v2/requests.:format',
  summary: { zh: 'Open311：反映一个问题（需要 api_key）', en: 'Open311: file a service request (needs api_key)' },
  ...posts(Filed),
  returns: z.array(strings('service_request_id', 'token', 'service_notice')),
})

export const getToken = operation({
  id: 'partners.getToken',
  path: '/open311/v2/tokens/:token.:format',
  summary: { zh: 'Open311：凭 token 查现在的编号', en: 'Open311: the request that a token follows now' },
  ...reads,
  params: params.extend({ token: z.string() }),
  returns: z.object({ service_request_id: z.string().optional(), token: z.string() }),
})

export const listRequests = operation({
  id: 'partners.listRequests',
  path: '/open311/v2/requests.:format',
  summary: { zh: 'Open311：公开的问题', en: 'Open311: service requests' },
  ...reads,
  query: dated.extend({
    /** A common extension. */
    page: z.coerce.number().int().min(1).max(1000).default(1),
    page_size: z.coerce.number().int().min(1).max(1000).default(1000),
    service_request_id: text(4000).optional(),
    service_code: text(400).optional(),
    status: z.enum(['', 'open', 'closed', 'open,closed', 'closed,open']).optional(),
  }),
  returns: z.array(Open311Request),
})

export const getRequest = operation({
  id: 'partners.getRequest',
  path: '/open311/v2/request/:number.:format',
  summary: { zh: 'Open311：一个问题', en: 'Open311: one request, as the schema has it' },
  ...reads,
  params: params.extend({ number: z.string() }),
  returns: Open311Request,
})

export const getRequestAsList = operation({
  id: 'partners.getRequestAsList',
  path: '/open311/v2/requests/:number.:format',
  summary: { zh: 'Open311：一个问题，列表形式', en: 'Open311: one request in a list, as the specification has it' },
  ...reads,
  params: params.extend({ number: z.string() }),
  returns: z.array(Open311Request),
})

export const listUpdates = operation({
  id: 'partners.listUpdates',
  path: '/open311/v2/servicerequestupdates.:format',
  summary: { zh: 'Open311：自己转来的问题有什么进展（需要 api_key）', en: 'Open311: updates of what this api_key has filed' },
  ...reads,
  query: dated.extend({ api_key: text(100).optional() }),
  returns: z.array(strings('update_id', 'service_request_id', 'status', 'updated_datetime', 'description')),
  fails: ['KEY_REFUSED', 'NOT_FOUND'],
})

export const postUpdate = operation({
  id: 'partners.postUpdate',
  path: '/open311/v2/servicerequestupdates.:format',
  summary: { zh: 'Open311：反映人说是否解决（需要 api_key）', en: 'Open311: the last word of whoever reported it (needs api_key)' },
  ...posts(said.extend({ service_request_id: text(100), update_id: text(100), status: z.enum(['OPEN', 'FIXED']) }).partial()),
  returns: z.array(strings('update_id')),
})
