/**
 * A case number is the county code, year and month, and seven digits. Numbers whose seven digits start with 9 are leased to counters in
 * ranges. The others are random, so that they cannot be predicted.
 */
import { randomInt } from 'node:crypto'
import { type Context, DomainError, advisoryLock, type Node, type Services, sql, validationError } from '#platform'
import { dayOf } from '#rules'

const firstLeased = 9_000_000
const beyondLeased = 10_000_000
/** Monthly limit per account, so that one user cannot exhaust the county's one million leasable numbers. */
const maxLeasedPerAccount = 10_000

const formatCaseNumber = (county: string, day: string, digits: number): string =>
  `${county}${day.slice(2, 4)}${day.slice(5, 7)}${String(digits).padStart(7, '0')}`

/** Returns a random number outside the leased range. It may already be in use. */
export const randomCaseNumber = (county: string, day: string): string => formatCaseNumber(county, day, randomInt(firstLeased))

/** Returns the keyed hashes used to store and look up a case's secret. */
export const hashCaseSecret = ({ secrets }: Pick<Services, 'secrets'>, number: string, secret: string): Buffer[] =>
  secrets.lookups('case', `${number} ${secret}`)

/** Checks whether a case has this number. */
const isNumberTaken = async (ctx: Context, number: string): Promise<boolean> =>
  (await ctx.query(sql`select from cases.case where county = ${number.slice(0, 6)} and number = ${number}`)).length > 0

/**
 * Generates an unused case number. With 20,000 cases in a county and month, about 22 need a second attempt. If two concurrent transactions
 * pick the same number, the second violates the unique constraint and is retried.
 */
export async function generateCaseNumber(ctx: Context, county: string, day: string, draw = () => randomInt(firstLeased)): Promise<string> {
  for (;;) {
    const number = formatCaseNumber(county, day, draw())
    if (!(await isNumberTaken(ctx, number))) return number
  }
}

/** Checks that no case or slip has this leased number, and locks the number until the transaction ends. */
export async function isLeasedNumberUnused(ctx: Context, number: string): Promise<boolean> {
  const [, taken, slips] = await Promise.all([
    advisoryLock(ctx, `number ${number}`),
    isNumberTaken(ctx, number),
    ctx.query(sql`select from cases.slip where county = ${number.slice(0, 6)} and number = ${number}`),
  ])
  return !taken && slips.length === 0
}

interface NumberRange {
  first: string
  count: number
}

/**
 * Leases the next range of numbers for this county and month. Repeating an id returns the same range.
 * @throws DomainError ID_TAKEN, or WRONG_STATE if no numbers are left
 */
export async function putLease(ctx: Context, { id: nodeId, county }: Node, id: string, count: number): Promise<NumberRange> {
  const today = dayOf(ctx.now)
  const [least, most] = [formatCaseNumber(county, today, firstLeased), formatCaseNumber(county, today, beyondLeased - 1)]
  const ofMonth = sql`county = ${county} and first between ${least} and ${most}`
  const [, existing, last, { own }] = await Promise.all([
    advisoryLock(ctx, `leases ${county}`),
    ctx.find(sql<NumberRange & { nodeId: string; accountId: string }>`
      select first, count, node_id, account_id from cases.lease where county = ${county} and id = ${id}`),
    ctx.find(sql<NumberRange>`select first, count from cases.lease where ${ofMonth} order by first desc limit 1`),
    ctx.get(sql<{ own: number }>`
      select coalesce(sum(count), 0)::int as own from cases.lease where ${ofMonth} and account_id = ${ctx.account.id}`),
  ])
  if (existing !== undefined) {
    if (existing.nodeId !== nodeId || existing.accountId !== ctx.account.id || existing.count !== count) throw new DomainError('ID_TAKEN')
    return { first: existing.first, count }
  }
  const digits = last === undefined ? firstLeased : Number(last.first.slice(10)) + last.count
  if (digits + count > beyondLeased || own + count > maxLeasedPerAccount) {
    const sentence = {
      zh: '本月备用编号已领完。可正常收件，同步后生成编号。',
      en: 'No reserve numbers remain this month. Keep receiving cases; numbers are assigned on sync.',
    }
    throw new DomainError('WRONG_STATE', { sentence })
  }
  const first = formatCaseNumber(county, today, digits)
  await ctx.query(sql`
    insert into cases.lease (county, id, node_id, account_id, first, count, at)
    values (${county}, ${id}, ${nodeId}, ${ctx.account.id}, ${first}, ${count}, ${ctx.now})`)
  return { first, count }
}

/**
 * Returns the time at which this number was leased to this office.
 * @throws DomainError INVALID if it was not leased to this office
 */
export async function getLeaseTime(ctx: Context, node: Pick<Node, 'id'>, number: string): Promise<Date> {
  const lease = await ctx.find(sql<NumberRange & { nodeId: string; at: string }>`
    select first, count, node_id, at from cases.lease where county = ${number.slice(0, 6)} and first <= ${number} order by first desc limit 1`)
  if (lease?.nodeId === node.id && BigInt(number) < BigInt(lease.first) + BigInt(lease.count)) return new Date(lease.at)
  throw validationError(
    'INVALID',
    'body.number',
    '该编号不属于本单位，请更换后重新提交。',
    'This number is not reserved for your office. Resubmit with another.',
  )
}
