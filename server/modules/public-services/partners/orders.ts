/** Orders (工单): reports that a partner submits for a resident. The partner tracks them with the rights of a token holder. */
import { randomBytes, randomUUID } from 'node:crypto'
import { areaOf } from '#modules/directory/agencies'
import { prefixOf } from '#modules/directory/areas'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/public-services/partners'
import { rateLimit, domainError, type Context, DomainError, insert, advisoryLock, type Services, sql, validationError } from '#platform'
import {
  answer,
  fileReport,
  findArea,
  follow,
  type Keys,
  type Reporter,
  seeing,
  sendLink,
  type Sent,
  stateWords,
  type Token,
  unsigned,
} from '#modules/public-services/reports'
import type { Partner } from './partners.ts'

type Order = Omit<Sent, 'source' | 'called'> & { orderNumber: string | undefined; reporter: Reporter }
type Receipt = { number: string; tokenId: string }

/** Rate limit per partner per ten minutes. */
const mostOrders = 3000

/** SQL condition: order `o` belongs to this partner. */
export const isOf = ({ county, id }: Partner) => sql`o.county = ${county} and o.partner_id = ${id}`

/** Extracts a mobile number. Other numbers are dropped, because they cannot receive SMS. */
const mobileIn = (phone: string): string => /^(?:(?:\+|00)?86)?(1\d{10})$/.exec(phone.replaceAll(/[\s()-]/g, ''))?.[1] ?? ''

/**
 * Files an order, and texts a tracking link to a reporter who gave a mobile number. A repeated order number returns the first receipt, even
 * with different content.
 * @throws DomainError INVALID outside the agency's area, FILE_MISSING, TOO_MANY_ATTEMPTS
 */
export async function putOrder(ctx: Context, services: Services, partner: Partner, origin: string, order: Order): Promise<Receipt> {
  const [tokenId, secret] = [randomUUID(), randomBytes(16).toString('hex')]
  const { orderNumber = tokenId, reporter, ...sent } = order
  await advisoryLock(ctx, `order ${partner.id} ${orderNumber}`)
  const before = await ctx.find(
    sql<Receipt>`select number, token_id from partners.order o where ${isOf(partner)} and order_number = ${orderNumber}`,
  )
  if (before !== undefined) return before
  await rateLimit(ctx, 'order', services.secrets.passing('partner', partner.id), mostOrders, 600)
  const area = await findArea(ctx, sent)
  if (area !== undefined && !area.code.startsWith(prefixOf(await areaOf(ctx, partner.agencyId))))
    throw validationError(
      'INVALID',
      'body.areaCode',
      '这个地方不在登记单位的辖区内。',
      'This place is outside the area of the agency that gave the key.',
    )
  const phone = mobileIn(reporter.phone)
  const token = { id: tokenId, secret, reporter: { ...reporter, phone } }
  const words = { what: unsigned(sent.what, reporter), address: unsigned(sent.address, reporter), called: '' }
  const number = await fileReport(ctx, services, token, { ...sent, ...words, source: partner.kind === 'HOTLINE' ? 'HOTLINE' : 'PARTNER' })
  const { caseId } = await ctx.get(sql<Token>`select case_id from reports.token where id = ${tokenId}`)
  await ctx.query(insert('partners.order', { county: partner.county, partnerId: partner.id, orderNumber, tokenId, caseId, number }))
  await sendLink(ctx, services, partner.id, origin, token, number)
  return { number, tokenId }
}

/** Loads an order's token. `state` is null if the order was withdrawn or became a complaint. @throws DomainError NOT_FOUND */
const tokenOf = (ctx: Context, partner: Partner, orderNumber: string) =>
  ctx.get(sql<Token & { number: string; state: string | null; isOfUnit: boolean; withdrawn: boolean }>`
    select t.county, t.id, t.case_id, t.part, t.own_case_id, t.case_id is null as withdrawn, o.number, r.state,
      exists (select from agencies.agency u, agencies.agency p where u.id = r.unit_id and p.id = ${partner.agencyId} and starts_with(p.path, u.path)) as is_of_unit
    from partners.order o join reports.token t on t.id = o.token_id left join reports.report r on r.id = t.case_id
    where ${isOf(partner)} and o.order_number = ${orderNumber}`)

/**
 * Returns an order's status. A complaint is shown only as handled elsewhere, because the accused may work at the partner's agency.
 * @throws DomainError NOT_FOUND
 */
export async function getOrder(
  ctx: Context,
  keys: Keys,
  partner: Partner,
  orderNumber: string,
): Promise<ReturnsOf<typeof contract.getOrder>> {
  const token = await tokenOf(ctx, partner, orderNumber)
  const state = token.state ?? (token.withdrawn ? 'WITHDRAWN' : 'ELSEWHERE')
  const standing = { number: token.number, state, stateWords: stateWords(state) }
  if (token.state === null) return { ...standing, report: null }
  const { unsealed: _theirOwn, ...report } = await seeing(ctx, token.caseId, (part) => follow(part, keys, token))
  return { ...standing, report }
}

/**
 * Takes a reporter's step on an order, such as confirming or reopening it. @throws DomainError NOT_FOUND, WRONG_STATE, INVALID, ID_TAKEN
 */
export async function answerOrder(
  ctx: Context,
  keys: Services,
  partner: Partner,
  { orderNumber, entryId }: { orderNumber: string; entryId: string },
  said: BodyOf<typeof contract.answerOrder>,
): Promise<void> {
  const token = await tokenOf(ctx, partner, orderNumber)
  if (token.state === null) throw new DomainError('WRONG_STATE')
  if (said.step === 'confirm' && token.isOfUnit)
    throw domainError('WRONG_STATE', '承办单位的系统不能替反映人确认。', 'A system of the unit that did the work cannot confirm it.')
  await seeing(ctx, token.caseId, (part) => answer(part, keys, token, entryId, { ...said, fileIds: [] }))
}
