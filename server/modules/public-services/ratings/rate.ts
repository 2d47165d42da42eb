/** Reads and saves an applicant's rating. Both run anonymously, with row-level security limited to the one case. */
import { hash } from 'node:crypto'
import { readCaseDetail } from '#modules/core/cases'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { type getRating, isBad, type putRating, ratingReasons } from '#contract/public-services/ratings'
import { domainError, type Context, advisoryLock, sql, validationError, type Services } from '#platform'
import { dayOf } from '#rules'
import { getOrderStatus, openOrder } from './order.ts'
import { findRatableCase, isStaffDevice, type Keys, type RatableCase } from './ratable.ts'

type Rating = ReturnsOf<typeof getRating>
type RatingInput = BodyOf<typeof putRating>

interface RatingRow {
  level: string | null
  reasons: string[]
  orderId: string | null
}

export const hashOfSecret = (secret: string): Buffer => hash('sha256', secret, 'buffer')

/** The clerk has seen the receipt code, so it must not use up the rating of an applicant who has a link or an account. */
const isWalkInWithoutPhone = ({ whole, applicant }: RatableCase): boolean => Boolean(whole.rows[0]?.nodeId) && !applicant?.phone

async function loadRating(ctx: Context, keys: Keys, caseId: string, deviceId: string, byReceipt: boolean) {
  const whole = await readCaseDetail(ctx, keys, sql`k.id = ${caseId}`)
  const ratable = await findRatableCase(ctx, keys, whole)
  const served = ratable && (!byReceipt || isWalkInWithoutPhone(ratable)) ? ratable : undefined
  const kept = await ctx.find(
    sql<RatingRow>`select level, reasons, order_id from ratings.rating where county = ${whole.county} and id = ${caseId}`,
  )
  return { whole, served, kept, state: await getRatingState(ctx, served, kept, deviceId) }
}

async function getRatingState(
  ctx: Context,
  served: RatableCase | undefined,
  stored: RatingRow | undefined,
  deviceId: string,
): Promise<Rating['state']> {
  if (served === undefined) return 'NONE'
  if (await isStaffDevice(ctx, served, deviceId)) return 'NOT_HERE'
  if (stored?.level) return 'GIVEN'
  return served.lastDay < dayOf(ctx.now) ? 'OVER' : 'OPEN'
}

export async function getRatingView(ctx: Context, keys: Keys, caseId: string, deviceId: string, byReceipt = false): Promise<Rating> {
  const { whole, served, kept, state } = await loadRating(ctx, keys, caseId, deviceId, byReceipt)
  return {
    state,
    words: whole.defined.words,
    until: served?.lastDay ?? null,
    offices: served?.offices.map(({ id, name }) => ({ id, name })) ?? [],
    canRing: Boolean(served?.applicant?.phone),
    // An order would tell the clerk which applicant gave the bad review.
    order: state === 'GIVEN' && !byReceipt && kept?.orderId ? await getOrderStatus(ctx, keys, kept.orderId) : null,
  }
}

const errorsByState = {
  NONE: [
    'WRONG_STATE',
    '该办件尚未办结或不在评价范围内。留有手机号的，请在办结后通过短信链接或“我的办件”评价。',
    'This case is still open or cannot be rated here. If you gave a phone number, use the SMS link or My applications after it closes.',
  ],
  GIVEN: ['WRONG_STATE', '该办件已评价，不能重复评价。', 'This case has already been rated.'],
  OVER: ['WRONG_STATE', '评价期限已过。', 'The rating period has ended.'],
  NOT_HERE: [
    'NOT_ALLOWED',
    '不能在工作人员使用过的设备上评价，请使用本人、家人的手机或自助终端。',
    'Staff devices cannot rate. Use your own or a relative’s phone, or the kiosk.',
  ],
} as const

/** Saves a rating and opens an order for a bad review. Idempotent. @throws DomainError WRONG_STATE, NOT_ALLOWED, INVALID */
export async function saveRating(
  ctx: Context,
  keys: Services,
  caseId: string,
  deviceId: string,
  input: RatingInput,
  byReceipt = false,
): Promise<void> {
  const normalized = { ...input, words: input.words.trim(), reasons: ratingReasons.filter((reason) => input.reasons.includes(reason)) }
  const { level, reasons } = normalized
  await advisoryLock(ctx, `rating ${caseId}`)
  const { whole, served, kept, state } = await loadRating(ctx, keys, caseId, deviceId, byReceipt)
  // By receipt every repeat gets the same response, so that the clerk cannot find the level by trying each.
  if (state === 'GIVEN' && (byReceipt || (kept?.level === level && kept.reasons.join() === reasons.join()))) return
  if (state !== 'OPEN' || served === undefined) {
    const [code, zh, en] = errorsByState[state === 'OPEN' ? 'NONE' : state]
    throw domainError(code, zh, en)
  }
  if (!isBad(level) && normalized.words !== '')
    throw validationError('INVALID', 'body.words', '仅差评可填写评价内容。', 'Comments are accepted only with negative ratings.')
  const orderId = isBad(level) ? await openOrder(ctx, keys, served, normalized) : null
  const { county, id, receivedBy } = whole
  await ctx.query(sql`
    insert into ratings.rating (county, id, last_day, level, reasons, order_id, by_receipt)
    values (${county}, ${id}, ${served.lastDay}, ${level}, ${reasons}::text[], ${orderId}, ${byReceipt})
    on conflict (county, id) do update set level = excluded.level, reasons = excluded.reasons, order_id = excluded.order_id, by_receipt = excluded.by_receipt`)
  ctx.emit({ type: 'ratings.rating.given', county, nodeId: receivedBy, path: '', subjectId: id })
  ctx.audit({ operation: 'ratings.putRating', county, subjectId: null, rows: 1 })
}
