/** GeoReport v2 endpoints that need no API key. They read reports through `readPublic` and filter only on public fields. */
import { actsAsCounty } from '#modules/directory/areas'
import type * as contract from '#contract/public-services/georeport'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { type Context, DomainError, isId, sql, validationError } from '#platform'
import { categories, categoryOf, categoryGroups, fallbackCategoryCode, getCategorySettings } from '#procedures/reports'
import { findDelisted, getRoutingRules, type PublicReport, readPublic, reportStateLabel } from '#modules/public-services/reports'
import { addDays, dayOf } from '#rules'

/** Source: GeoReport v2, GET Service Requests. */
const maxRangeDays = 90
/** When this interface last changed. */
const changeset = '2026-12-25T00:00:00+08:00'

const localize = ({ caller }: Context, zh: string, en: string) => ({ zh, en })[caller.language]
export const missingParameterError = (name: string) => validationError('INVALID', `query.${name}`, '此项为必填项。', 'This is required.')
export const unknownParameterError = (name: string) =>
  new DomainError('NOT_FOUND', { sentence: { zh: `${name} 不存在。`, en: `No such ${name}.` } })
export const startOfDay = (day: string) => `${day}T00:00:00+08:00`

/** Validates `jurisdiction_id` and returns it as a county code. @throws DomainError INVALID, NOT_FOUND */
export async function getJurisdiction(
  ctx: Context,
  { jurisdiction_id: county }: { jurisdiction_id?: string | undefined },
): Promise<string> {
  if (!county) throw missingParameterError('jurisdiction_id')
  if (await ctx.find(sql`select from areas.area where code = ${`${county}000000`} and ${actsAsCounty('area')}`)) return county
  throw unknownParameterError('jurisdiction_id')
}

export const discovery = (ctx: Context, origin: string, demo: boolean) => ({
  changeset,
  contact: `${localize(ctx, 'jurisdiction_id 是 6 位县级区划代码。', 'jurisdiction_id is the six-digit code of a county.')} ${origin}/api/docs`,
  key_service: localize(ctx, '请向当地受理中心申请 api_key。', 'Request an api_key from the county intake centre.'),
  endpoints: [
    {
      specification: 'http://wiki.open311.org/GeoReport_v2',
      url: `${origin}/open311/v2`,
      changeset,
      type: demo ? 'test' : 'production',
      formats: ['application/json', 'text/xml'],
    },
  ],
})

export async function listServices(ctx: Context, county: string) {
  const rules = await getRoutingRules(ctx, county)
  return categories
    .filter(({ code }) => !getCategorySettings(rules, code).ended)
    .map(({ code, words, signs }) => ({
      service_code: code,
      service_name: words[ctx.caller.language],
      description: localize(ctx, getCategorySettings(rules, code).opens, words.en),
      metadata: true,
      type: 'realtime',
      keywords: signs.join(','),
      group: categoryGroups[code.slice(0, 3)]?.[ctx.caller.language] ?? '',
    }))
}

/**
 * Returns a service definition. The township is always required, because coordinates identify an area only where grids are drawn.
 * @throws DomainError NOT_FOUND
 */
export async function getService(ctx: Context, county: string, code: string) {
  if (categoryOf(code).code !== code) throw unknownParameterError('service_code')
  const values = await ctx.query(sql<{ key: string; name: string }>`
    select code as key, short_name as name from areas.area where level = 'TOWNSHIP' and retired_on is null and starts_with(code, ${county}) order by code`)
  const words = {
    description: localize(ctx, '所在乡镇（街道）', 'Township'),
    datatype_description: localize(ctx, '单选', 'Choose one'),
  }
  return {
    service_code: code,
    attributes: [{ variable: true, code: 'township', datatype: 'singlevaluelist', required: true, order: 1, ...words, values }],
  }
}

const toServiceRequest = ({ caller: { language } }: Context, origin: string, one: PublicReport) => ({
  service_request_id: one.number,
  status: one.isOpen ? 'open' : 'closed',
  status_notes: one.stateWords[language],
  service_name: categoryOf(one.category).words[language],
  service_code: one.category,
  description: one.summary,
  agency_responsible: one.unitName ?? undefined,
  requested_datetime: startOfDay(one.madeOn),
  updated_datetime: startOfDay(one.movedOn),
  expected_datetime: one.dueOn === null ? undefined : `${one.dueOn}T23:59:59+08:00`,
  address: one.areaName,
  lat: one.spot?.[1],
  long: one.spot?.[0],
  media_url: one.photoIds[0] && `${origin}/api/reports/${one.id}/photos/${one.photoIds[0]}`,
})

/** SQL condition: the report has one of these numbers. The first six digits of a number are its county. */
const hasNumber = (numbers: string[]) => sql`r.id = any(array(
  select k.id from unnest(${numbers}::text[]) n join cases.case k on k.county = left(n, 6) and k.number = n))`

/**
 * Finds a partner's order that is not public under its own number. Returns the public report that it became, or else only its status. A
 * complaint looks like any other report that is handled elsewhere.
 */
async function findPartnerRequest(ctx: Context, origin: string, number: string) {
  const order = await ctx.find(sql<{ caseId: string | null; state: string | null; category: string; madeAt: string }>`
    select t.case_id, t.made_at, r.state, r.category from partners.order o join reports.token t on t.id = o.token_id left join reports.report r on r.id = t.case_id
    where o.number = ${number} order by t.made_at limit 1`)
  if (order === undefined) return undefined
  const [current] = await readPublic(ctx, sql`r.id = ${order.caseId}`, 1)
  if (current !== undefined) return { ...toServiceRequest(ctx, origin, current), service_request_id: number }
  const state = order.state ?? (order.caseId === null ? 'WITHDRAWN' : 'ELSEWHERE')
  return {
    service_request_id: number,
    service_code: state === 'NEW' ? order.category : fallbackCategoryCode,
    requested_datetime: startOfDay(dayOf(new Date(order.madeAt))),
    status: state === 'NEW' ? 'open' : 'closed',
    status_notes: reportStateLabel(state)[ctx.caller.language],
  }
}

/** Finds a request that the public list lacks: a partner's order, or a published report that was merged, rejected or referred. */
async function findUnlistedRequest(ctx: Context, origin: string, number: string) {
  const order = await findPartnerRequest(ctx, origin, number)
  if (order !== undefined) return order
  const report = await findDelisted(ctx, hasNumber([number]))
  if (report === undefined) return undefined
  return {
    service_request_id: number,
    service_code: fallbackCategoryCode,
    requested_datetime: startOfDay(report.madeOn),
    status: 'closed',
    status_notes: `${reportStateLabel(report.state)[ctx.caller.language]} ${report.mergedInto ?? ''}`.trim(),
  }
}

/** Returns one service request. @throws DomainError NOT_FOUND, also for an unpublished or withdrawn report from the mobile app */
export async function getRequest(ctx: Context, origin: string, number: string) {
  const [one] = await readPublic(ctx, hasNumber([number]), 1)
  const found = one === undefined ? await findUnlistedRequest(ctx, origin, number) : toServiceRequest(ctx, origin, one)
  if (found === undefined) throw unknownParameterError('service_request_id')
  return found
}

/**
 * Builds the date filter in whole days (Asia/Shanghai), so that a binary search cannot reveal the minute of a report.
 * @throws DomainError INVALID
 */
function inDateRange({ now }: Context, dates: (string | undefined)[]) {
  const [from, until] = dates.map((moment) => (moment ? dayOf(new Date(moment)) : undefined))
  const last = until ?? (from === undefined ? dayOf(now) : addDays(from, maxRangeDays))
  const first = from ?? addDays(last, -maxRangeDays)
  if (first > last || addDays(first, maxRangeDays) < last)
    throw validationError(
      'INVALID',
      'query.end_date',
      `应在 start_date 之后${maxRangeDays}天内。`,
      `Must be within ${maxRangeDays} days after start_date.`,
    )
  return sql`r.made_at >= ${startOfDay(first)}::timestamptz and r.made_at < ${startOfDay(addDays(last, 1))}::timestamptz`
}

/** Lists the requests with these numbers, the public ones first. */
async function listRequestsByNumber(ctx: Context, origin: string, numbers: string[]) {
  const listed = await readPublic(ctx, hasNumber(numbers), numbers.length)
  const requests: ReturnsOf<typeof contract.listRequests> = listed.map((one) => toServiceRequest(ctx, origin, one))
  for (const number of new Set(numbers)) {
    const unlisted = listed.some((one) => one.number === number) ? undefined : await findUnlistedRequest(ctx, origin, number)
    if (unlisted !== undefined) requests.push(unlisted)
  }
  return requests
}

/**
 * Only the day of an update is public, and FixMyStreet drops a request whose update time is before the hour that it asked for. So an update
 * on the first day of the range is dated at the start of the range.
 */
const updateTimeOf = ({ movedOn }: PublicReport, start?: string): string =>
  start && dayOf(new Date(start)) === movedOn ? start : startOfDay(movedOn)

export async function listRequests(ctx: Context, origin: string, query: QueryOf<typeof contract.listRequests>) {
  const { service_request_id: numbers, service_code: codes, page_size: limit } = query
  const status = query.status?.toLowerCase()
  const offset = (query.page - 1) * limit
  if (numbers) return (await listRequestsByNumber(ctx, origin, numbers.match(/\d{12,}/g) ?? [])).slice(offset, offset + limit)
  const which = [
    sql`r.county = ${await getJurisdiction(ctx, query)}`,
    inDateRange(ctx, [query.start_date, query.end_date]),
    ...(codes ? [sql`r.category = any(${codes.split(/,\s*/)}::text[])`] : []),
    ...(status === 'open' || status === 'closed' ? [sql`r.is_open = ${status === 'open'}`] : []),
  ]
  const reports = await readPublic(ctx, sql.join(which, sql` and `), limit, offset)
  return reports.map((one) => ({ ...toServiceRequest(ctx, origin, one), updated_datetime: updateTimeOf(one, query.start_date) }))
}

/**
 * Resolves the token of a partner's order. Tokens from the mobile app need their secret and are not accepted. @throws DomainError NOT_FOUND
 */
export async function getToken(ctx: Context, token: string) {
  const order = isId(token)
    ? await ctx.find(sql<{ number: string }>`select number from partners.order where token_id = ${token}`)
    : undefined
  if (order === undefined) throw unknownParameterError('token')
  const [one] = await readPublic(ctx, sql`r.id = (select case_id from reports.token where id = ${token})`, 1)
  return { service_request_id: one?.number ?? order.number, token }
}
