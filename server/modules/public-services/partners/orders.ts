/** Orders (工单): reports that a partner submits for a resident. The partner tracks them with the rights of a token holder. */
import { randomBytes, randomUUID } from 'node:crypto'
import { getAgencyAreaCode } from '#modules/directory/agencies'
import { areaCodePrefix } from '#modules/directory/areas'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/public-services/partners'
import { rateLimit, domainError, type Context, DomainError, insert, advisoryLock, type Services, sql, validationError } from '#platform'
import {
  respondToReport,
  fileReport,
  findArea,
  trackReport,
  type Keys,
  type Reporter,
  withRecordAccess,
  sendLink,
  type ReportSubmission,
  reportStateLabel,
  type Token,
  maskReporter,
} from '#modules/public-services/reports'
import type { Partner } from './partners.ts'

type Order = Omit<ReportSubmission, 'source' | 'called'> & { orderNumber: string | undefined; reporter: Reporter }
type Receipt = { number: string; tokenId: string }

/** Rate limit per partner per ten minutes. */
const maxOrders = 3000

/** SQL condition: order `o` belongs to this partner. */
export const isOrderOf = ({ county, id }: Partner) => sql`o.county = ${county} and o.partner_id = ${id}`

/** Extracts a mobile number. Other numbers are dropped, because they cannot receive SMS. */
const parseMobileNumber = (phone: string): string => /^(?:(?:\+|00)?86)?(1\d{10})$/.exec(phone.replaceAll(/[\s()-]/g, ''))?.[1] ?? ''

/**
 * Files an order, and texts a tracking link to a reporter who gave a mobile number. A repeated order number returns the first receipt, even
 * with different content.
 * @throws DomainError INVALID outside the agency's area, FILE_MISSING, TOO_MANY_ATTEMPTS
 */
export async function putOrder(ctx: Context, services: Services, partner: Partner, origin: string, order: Order): Promise<Receipt> {
  const [tokenId, secret] = [randomUUID(), randomBytes(16).toString('hex')]
  const { orderNumber = tokenId, reporter, ...input } = order
  await advisoryLock(ctx, `order ${partner.id} ${orderNumber}`)
  const existing = await ctx.find(
    sql<Receipt>`select number, token_id from partners.order o where ${isOrderOf(partner)} and order_number = ${orderNumber}`,
  )
  if (existing !== undefined) return existing
  await rateLimit(ctx, 'order', services.secrets.passing('partner', partner.id), maxOrders, 600)
  const area = await findArea(ctx, input)
  if (area !== undefined && !area.code.startsWith(areaCodePrefix(await getAgencyAreaCode(ctx, partner.agencyId))))
    throw validationError(
      'INVALID',
      'body.areaCode',
      '该地点不在登记单位辖区内。',
      'This location is outside the registering agency’s area.',
    )
  const phone = parseMobileNumber(reporter.phone)
  const token = { id: tokenId, secret, reporter: { ...reporter, phone } }
  const texts = { what: maskReporter(input.what, reporter), address: maskReporter(input.address, reporter), called: '' }
  const number = await fileReport(ctx, services, token, { ...input, ...texts, source: partner.kind === 'HOTLINE' ? 'HOTLINE' : 'PARTNER' })
  const { caseId } = await ctx.get(sql<Token>`select case_id from reports.token where id = ${tokenId}`)
  await ctx.query(insert('partners.order', { county: partner.county, partnerId: partner.id, orderNumber, tokenId, caseId, number }))
  await sendLink(ctx, services, partner.id, origin, token, number)
  return { number, tokenId }
}

/** Loads an order's token. `state` is null if the order was withdrawn or became a complaint. @throws DomainError NOT_FOUND */
const getOrderToken = (ctx: Context, partner: Partner, orderNumber: string) =>
  ctx.get(sql<Token & { number: string; state: string | null; isOfUnit: boolean; withdrawn: boolean }>`
    select t.county, t.id, t.case_id, t.part, t.own_case_id, t.case_id is null as withdrawn, o.number, r.state,
      exists (select from agencies.agency u, agencies.agency p where u.id = r.unit_id and p.id = ${partner.agencyId} and starts_with(p.path, u.path)) as is_of_unit
    from partners.order o join reports.token t on t.id = o.token_id left join reports.report r on r.id = t.case_id
    where ${isOrderOf(partner)} and o.order_number = ${orderNumber}`)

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
  const token = await getOrderToken(ctx, partner, orderNumber)
  const state = token.state ?? (token.withdrawn ? 'WITHDRAWN' : 'ELSEWHERE')
  const status = { number: token.number, state, stateWords: reportStateLabel(state) }
  if (token.state === null) return { ...status, report: null }
  const { unsealed: _theirOwn, ...report } = await withRecordAccess(ctx, token.caseId, (caseCtx) => trackReport(caseCtx, keys, token))
  return { ...status, report }
}

/**
 * Takes a reporter's step on an order, such as confirming or reopening it. @throws DomainError NOT_FOUND, WRONG_STATE, INVALID, ID_TAKEN
 */
export async function answerOrder(
  ctx: Context,
  keys: Services,
  partner: Partner,
  { orderNumber, entryId }: { orderNumber: string; entryId: string },
  input: BodyOf<typeof contract.answerOrder>,
): Promise<void> {
  const token = await getOrderToken(ctx, partner, orderNumber)
  if (token.state === null) throw new DomainError('WRONG_STATE')
  if (input.step === 'confirm' && token.isOfUnit)
    throw domainError('WRONG_STATE', '承办单位系统不能代反映人确认。', 'The handling unit’s system cannot confirm for the reporter.')
  await withRecordAccess(ctx, token.caseId, (caseCtx) => respondToReport(caseCtx, keys, token, entryId, { ...input, fileIds: [] }))
}
