/**
 * GeoReport v2 endpoints that need an API key. A service request becomes an order. The FixMyStreet update extension lets a partner track
 * and respond to its own orders.
 */
import { assertServed, findServedArea } from '#modules/directory/agencies'
import type * as contract from '#contract/public-services/georeport'
import type { BodyOf, QueryOf } from '#contract/operation'
import { OrderNumber } from '#contract/public-services/partners'
import { type Context, hashOf, idOf, type Services, sql, validationError } from '#platform'
import { categoryOf } from '#procedures/reports'
import { findArea, type Keys, type Reporter, unsigned } from '#modules/public-services/reports'
import { countyOf, missing, unknown } from './open311Public.ts'
import { answerOrder, getOrder, isOf, putOrder } from './orders.ts'
import { partnerOf } from './partners.ts'

type Filed = BodyOf<typeof contract.postRequest>

const notice = {
  zh: '已收到。media_url 不会被读取。紧急情况请打110、119或120。',
  en: 'Received. media_url is not fetched. In an emergency ring 110, 119 or 120.',
}
const mostUpdates = 100
const dayMilliseconds = 86_400_000

function reporterIn({ first_name: first = '', last_name: last = '', phone = '' }: Filed): Reporter {
  return { name: /\p{Script=Han}/u.test(last) ? last + first : `${first} ${last}`.trim(), phone }
}

/** Masks the reporter's name, phone and email in a text. The email is used for nothing else. */
const wordsIn = (sent: Filed, words = '') =>
  [sent.first_name, sent.last_name].reduce<string>(
    (left, name = '') => unsigned(left, { name }),
    unsigned(unsigned(words, { name: sent.email ?? '' }), reporterIn(sent)),
  )

function attributeOf(sent: Filed, code: 'township' | 'external_id'): string | undefined {
  const pair = [sent.attribute ?? []].flat().find((each) => each.startsWith(`${code}=`))
  return sent[`attribute[${code}]`] || pair?.slice(code.length + 1) || undefined
}

/**
 * Creates an order. Its area comes from `address_id`, else the grid containing the coordinates, else the township attribute.
 * @throws DomainError KEY_REFUSED, INVALID, NOT_FOUND
 */
export async function postRequest(ctx: Context, services: Services, origin: string, sent: Filed) {
  const partner = await partnerOf(ctx, sent.api_key)
  const county = await countyOf(ctx, sent)
  const served = await findServedArea(ctx)
  if (served?.code.startsWith(county) === false) assertServed(served, `${county}000000`, 'INVALID')
  const { service_code: category, lat, long } = sent
  if (!category) throw missing('service_code')
  if (categoryOf(category).code !== category) throw unknown('service_code')
  if (!lat !== !long) throw missing(lat ? 'long' : 'lat')
  if (!lat && !sent.address_string && !sent.address_id) throw missing('address_string')
  const spot = lat ? ([Number(long), Number(lat)] as const) : undefined
  const township = attributeOf(sent, 'township')
  const area =
    (await findArea(ctx, { areaCode: sent.address_id || undefined, spot }, township ?? `${county}000000`)) ??
    (await findArea(ctx, { areaCode: township }))
  if (!area?.code.startsWith(county))
    throw validationError('INVALID', 'body.attribute[township]', '请选本县的一个乡镇（街道）。', 'Choose a township of this county.')
  const orderNumber = attributeOf(sent, 'external_id')
  if (!OrderNumber.optional().safeParse(orderNumber).success)
    throw validationError('INVALID', 'body.attribute[external_id]', '最多 64 位字母、数字或短横。', 'Up to 64 letters, digits and hyphens.')
  const words = { what: wordsIn(sent, sent.description), address: wordsIn(sent, sent.address_string) }
  const order = { ...words, orderNumber, category, areaCode: area.code, spot, fileIds: [], reporter: reporterIn(sent) }
  const { number, tokenId } = await putOrder(ctx, services, partner, origin, order)
  return [{ service_request_id: number, token: tokenId, service_notice: notice[ctx.caller.language] }]
}

/** Lists the status of each order last updated in the time range, oldest first. The default range is the last 24 hours. */
export async function listUpdates(ctx: Context, keys: Keys, asked: QueryOf<typeof contract.listUpdates>) {
  const partner = await partnerOf(ctx, asked.api_key)
  const county = await countyOf(ctx, asked)
  const until = new Date(asked.end_date || ctx.now)
  const from = new Date(asked.start_date || until.getTime() - dayMilliseconds)
  // An order that was merged into another report counts as updated when either report changes.
  const moved = await ctx.query(sql<{ orderNumber: string; at: string; entries: number }>`
    select o.order_number, max(r.moved_at) as at, sum(r.entries)::int as entries
    from partners.order o join reports.token t on t.id = o.token_id join reports.report r on r.id in (t.case_id, o.case_id)
    where ${isOf(partner)} and starts_with(o.number, ${county}) group by 1 having max(r.moved_at) between ${from} and ${until} order by at limit ${mostUpdates}`)
  const { language } = ctx.caller
  const updates = []
  for (const { orderNumber, at, entries } of moved) {
    const { number, state, stateWords, report } = await getOrder(ctx, keys, partner, orderNumber)
    const last = report?.line.at(-1)
    updates.push({
      // An update that the partner posted is listed with the id that the POST returned.
      update_id: last?.id ?? `${number}-${entries}`,
      service_request_id: number,
      status: ['FIXED', 'CONFIRMED'].includes(state)
        ? 'FIXED'
        : report?.isOpen && !['REJECTED', 'REFERRED'].includes(state)
          ? 'OPEN'
          : 'CLOSED',
      updated_datetime: at,
      description: `${stateWords[language]}\n${last?.note[language] ?? ''}`.trim(),
    })
  }
  return updates
}

/**
 * Applies the reporter's response: OPEN reopens or objects, and FIXED confirms. Idempotent by `update_id`.
 * @throws DomainError WRONG_STATE while the report is still being handled
 */
export async function postUpdate(ctx: Context, keys: Services, sent: BodyOf<typeof contract.postUpdate>) {
  const partner = await partnerOf(ctx, sent.api_key)
  for (const name of ['service_request_id', 'update_id', 'status'] as const) if (!sent[name]) throw missing(name)
  const order = await ctx.find(sql<{ orderNumber: string }>`
    select order_number from partners.order o where ${isOf(partner)} and number = ${sent.service_request_id} for update`)
  if (order === undefined) throw unknown('service_request_id')
  const entryId = idOf(hashOf([partner.id, order.orderNumber, sent.update_id]))
  const { report } = await getOrder(ctx, keys, partner, order.orderNumber)
  const against = (['dispute', 'object'] as const).find((step) => report?.steps.includes(step)) ?? 'reopen'
  const said = { step: sent.status === 'OPEN' ? against : 'confirm', note: wordsIn(sent, sent.description) } as const
  if (!report?.line.some(({ id }) => id === entryId)) await answerOrder(ctx, keys, partner, { ...order, entryId }, said)
  return [{ update_id: entryId }]
}
