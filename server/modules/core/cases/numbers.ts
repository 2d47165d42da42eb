/**
 * Numbers of cases: county, year and month, seven digits. Those whose seven digits begin with 9 are leased to counters in ranges; the others are drawn, so that
 * nobody can count on them.
 */
import { randomInt } from 'node:crypto'
import { type Context, DomainError, advisoryLock, type Node, type Services, sql, validationError } from '#platform'
import { dayOf } from '#rules'

const firstLeased = 9_000_000
const beyondLeased = 10_000_000
/** What one person may lease in a month: a county has a million, and nobody uses them up for the others. */
const mostLeasedByOne = 10_000

const numberOf = (county: string, day: string, digits: number): string =>
  `${county}${day.slice(2, 4)}${day.slice(5, 7)}${String(digits).padStart(7, '0')}`

/** One that is not leased; a case may bear it already. */
export const anyNumber = (county: string, day: string): string => numberOf(county, day, randomInt(firstLeased))

/** The keyed hash under which the secret of a case is kept. */
export const secretOf = ({ secrets }: Pick<Services, 'secrets'>, number: string, secret: string): Buffer[] =>
  secrets.lookups('case', `${number} ${secret}`)

/** Does a case bear it? */
const isBorne = async (ctx: Context, number: string): Promise<boolean> =>
  (await ctx.query(sql`select from cases.case where county = ${number.slice(0, 6)} and number = ${number}`)).length > 0

/**
 * A number that no case bears. Of 20,000 cases in a county and month about 22 draw one that is taken. Two that draw the same at the same moment collide in the
 * table, and the second is done again.
 */
export async function drawNumber(ctx: Context, county: string, day: string, draw = () => randomInt(firstLeased)): Promise<string> {
  for (;;) {
    const number = numberOf(county, day, draw())
    if (!(await isBorne(ctx, number))) return number
  }
}

/** Has this leased number not arrived before? Whoever brings it too waits until this transaction has ended. */
export async function isUnused(ctx: Context, number: string): Promise<boolean> {
  const [, borne, slips] = await Promise.all([
    advisoryLock(ctx, `number ${number}`),
    isBorne(ctx, number),
    ctx.query(sql`select from cases.slip where county = ${number.slice(0, 6)} and number = ${number}`),
  ])
  return !borne && slips.length === 0
}

interface Range {
  first: string
  count: number
}

/** The next range of this county and month; under the same id again, the same. @throws DomainError ID_TAKEN, WRONG_STATE when there are none left */
export async function putLease(ctx: Context, { id: nodeId, county }: Node, id: string, count: number): Promise<Range> {
  const today = dayOf(ctx.now)
  const [least, most] = [numberOf(county, today, firstLeased), numberOf(county, today, beyondLeased - 1)]
  const ofMonth = sql`county = ${county} and first between ${least} and ${most}`
  const [, before, last, { own }] = await Promise.all([
    advisoryLock(ctx, `leases ${county}`),
    ctx.find(sql<Range & { nodeId: string; accountId: string }>`
      select first, count, node_id, account_id from cases.lease where county = ${county} and id = ${id}`),
    ctx.find(sql<Range>`select first, count from cases.lease where ${ofMonth} order by first desc limit 1`),
    ctx.get(sql<{ own: number }>`
      select coalesce(sum(count), 0)::int as own from cases.lease where ${ofMonth} and account_id = ${ctx.account.id}`),
  ])
  if (before !== undefined) {
    if (before.nodeId !== nodeId || before.accountId !== ctx.account.id || before.count !== count) throw new DomainError('ID_TAKEN')
    return { first: before.first, count }
  }
  const digits = last === undefined ? firstLeased : Number(last.first.slice(10)) + last.count
  if (digits + count > beyondLeased || own + count > mostLeasedByOne) {
    const sentence = {
      zh: '本月可以预领的编号已经领完。照常收件，编号在送达时给出。',
      en: 'No more numbers can be leased this month. Go on taking cases; each is numbered when it arrives.',
    }
    throw new DomainError('WRONG_STATE', { sentence })
  }
  const first = numberOf(county, today, digits)
  await ctx.query(sql`
    insert into cases.lease (county, id, node_id, account_id, first, count, at)
    values (${county}, ${id}, ${nodeId}, ${ctx.account.id}, ${first}, ${count}, ${ctx.now})`)
  return { first, count }
}

/** When this number was leased to this office. @throws DomainError INVALID if it never was */
export async function leasedAt(ctx: Context, node: Pick<Node, 'id'>, number: string): Promise<Date> {
  const lease = await ctx.find(sql<Range & { nodeId: string; at: string }>`
    select first, count, node_id, at from cases.lease where county = ${number.slice(0, 6)} and first <= ${number} order by first desc limit 1`)
  if (lease?.nodeId === node.id && BigInt(number) < BigInt(lease.first) + BigInt(lease.count)) return new Date(lease.at)
  throw validationError(
    'INVALID',
    'body.number',
    '这个编号不是本单位领的，请换一个编号再送。',
    'This number was not leased to this office; send it with another.',
  )
}
