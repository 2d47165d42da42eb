/**
 * Dues clerks and ledger settings. A branch appoints one or two officers as clerks. No other officer sees a member's dues base or amount.
 */
import type { z } from 'zod'
import type { DuesBook, putBankAccount, putClerks } from '#contract/membership/dues'
import type { BodyOf } from '#contract/operation'
import { holds, roleNames } from '#contract/roles'
import { findNode, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import { accountsOf, domainError, type Context, holdersOf, advisoryLock, type Node, put, sql, notifyAll, validationError } from '#platform'
import { accountsAt } from './accounts.ts'

type Shown = z.output<typeof DuesBook>
export type Book = Pick<Shown, 'collects' | 'keeps' | 'arranges' | 'day' | 'account' | 'officers'> & { clerks: Shown['officers'] }

const collecting = ['BRANCH', 'JOINT_BRANCH', 'FLOATING_ORG']
const receiving = ['LOCAL_COMMITTEE', 'ORG_DEPT', 'WORK_COMMITTEE', 'GRASSROOTS_COMMITTEE']
const offices = roleNames.filter((role) => holds(role, 'keep:dues', true))

export const collects = ({ kind }: Pick<Node, 'kind'>): boolean => collecting.includes(kind)
export const hasBook = (node: Pick<Node, 'kind'>): boolean => collects(node) || receiving.includes(node.kind)

export const keepsNone = ({ name }: Node) =>
  domainError(
    'KIND_NOT_APPLICABLE',
    `${name}不收党费：党员把党费交给组织关系所在的支部，支部上缴党委。`,
    `${name} collects no dues: members pay them to their home branch, which remits them to its committee.`,
  )

/**
 * Loads the ledger settings and the caller's rights: `keeps` (is a clerk) and `arranges` (may appoint clerks).
 * @throws DomainError KIND_NOT_APPLICABLE
 */
export async function readBook(ctx: Context, node: Node): Promise<Book> {
  if (!hasBook(node)) throw keepsNone(node)
  const [row, holders] = await Promise.all([
    ctx.find(sql<Pick<Book, 'day' | 'account'> & { clerks: string[] }>`
      select day, clerks, bank as account from dues.book where county = ${node.county} and organisation_id = ${node.id}`),
    holdersOf(ctx, node.id, offices),
  ])
  const people = await ctx.query(sql<{ accountId: string; name: string }>`
    select id as "accountId", name from platform.account where id = any(${holders}::uuid[]) and closed_at is null order by name, id`)
  const officers = people.map((person) => ({
    ...person,
    keeps: !collects(node) || row?.clerks.includes(person.accountId) === true,
    isMe: person.accountId === ctx.caller.account?.id,
  }))
  const clerks = officers.filter(({ keeps }) => keeps)
  return {
    collects: collects(node),
    keeps: clerks.some(({ isMe }) => isMe),
    arranges: collects(node) && (clerks.length === 0 || ctx.caller.post?.role === 'BRANCH_SECRETARY'),
    day: row?.day ?? null,
    account: row?.account ?? null,
    officers,
    clerks,
  }
}

const notTheClerk = ({ clerks }: Book) => {
  const names = clerks.map(({ name }) => name)
  return names.length === 0
    ? domainError('NOT_THE_CLERK', '请先定下支部由谁管党费。', 'Say first who keeps the dues of the branch.')
    : domainError(
        'NOT_THE_CLERK',
        `党费由${names.join('、')}管，基数和每个人的金额别人看不到。要换人，请支部书记办理。`,
        `The dues are kept by ${names.join(', ')}; nobody else sees bases and single amounts. The secretary can name another clerk.`,
      )
}

/** Loads the ledger settings and checks that the caller is a clerk. @throws DomainError KIND_NOT_APPLICABLE, NOT_THE_CLERK */
export async function mustKeep(ctx: Context, node: Node): Promise<Book> {
  const book = await readBook(ctx, node)
  if (!book.keeps) throw notTheClerk(book)
  return book
}

/** Lists the committees above, nearest first. General branches are skipped because they have no ledger. */
export const committeesAbove = async (ctx: Context, { path }: Node): Promise<{ id: string }[]> =>
  ancestorsOf(path, await superiorsOf(ctx, [path]))
    .filter(({ kind }) => receiving.includes(kind))
    .toReversed()

/** Finds the committee that receives this organisation's dues. Returns undefined for the top one, which remits to 中央组织部. */
export async function findSuperior(ctx: Context, node: Node): Promise<Node | undefined> {
  const [nearest] = await committeesAbove(ctx, node)
  return nearest === undefined ? undefined : findNode(ctx, nearest.id)
}

/** Lists the organisations that remit directly to this committee. */
export const booksBelow = (ctx: Context, node: Node): Promise<Shown['below']> =>
  ctx.query(sql<Shown['below'][number]>`
    with recursive below as (
      select id, kind, short_name from organisations.organisation where parent_id = ${node.id} and dissolved_on is null and ${!collects(node)}
      union all
      select o.id, o.kind, o.short_name from below b join organisations.organisation o on o.parent_id = b.id
      where b.kind <> all(${receiving}::text[]) and o.dissolved_on is null)
    select id, short_name as name from below where kind = any(${[...collecting, ...receiving]}::text[]) order by 2, 1`)

export const centre = '中央组织部'

/** Lists the user account ids of a branch's members. */
export async function everybodyAt(ctx: Context, branch: Node): Promise<string[]> {
  const ids = (await accountsAt(ctx, branch)).map(({ memberId }) => memberId)
  return [...(await accountsOf(ctx, ids)).values()]
}

/**
 * Appoints the clerks and notifies the members, so that they always know who can see their dues base.
 * @throws DomainError NOT_THE_CLERK, KIND_NOT_APPLICABLE, INVALID
 */
export async function nameClerks(ctx: Context, branch: Node, { day, clerks }: BodyOf<typeof putClerks>): Promise<void> {
  await advisoryLock(ctx, `book of ${branch.id}`)
  const book = await readBook(ctx, branch)
  if (!book.collects) throw keepsNone(branch)
  const named = book.officers.filter(({ accountId }) => clerks.includes(accountId))
  if (named.length !== clerks.length)
    throw validationError(
      'INVALID',
      'body.clerks',
      '请从本支部的书记和记录人里选。',
      'Choose among the secretary and the recorders of this branch.',
    )
  if (day === book.day && named.length === book.clerks.length && named.every(({ keeps }) => keeps)) return
  if (!book.arranges) throw notTheClerk(book)
  await ctx.query(put('dues.book', ['county', 'organisationId'], { county: branch.county, organisationId: branch.id, day, clerks }))
  ctx.happened('dues.clerks.named', branch, branch.id)
  const names = named.map(({ name }) => name)
  await notifyAll(ctx, await everybodyAt(ctx, branch), {
    kind: 'dues.clerks',
    title: { zh: `党费每月${day}日交给${names.join('、')}`, en: `Dues are paid to ${names.join(', ')} on day ${day} of each month` },
    body: {
      zh: `您的党费基数和金额，只有您本人和${names.join('、')}看得到。`,
      en: `Your base and your amount are seen by you and by ${names.join(', ')} alone.`,
    },
    because: { zh: `您是${branch.name}的党员。`, en: `You belong to ${branch.name}.` },
    href: '/dues',
    once: `dues.clerks:${branch.id}:${ctx.now.getTime()}`,
  })
}

/**
 * Sets a committee's bank account and notifies its other clerks, because a changed account could be used to divert money.
 * @throws DomainError KIND_NOT_APPLICABLE
 */
export async function setBankAccount(ctx: Context, node: Node, bank: BodyOf<typeof putBankAccount>): Promise<void> {
  const book = await readBook(ctx, node)
  if (book.collects) throw domainError('KIND_NOT_APPLICABLE', '党费专户由党委登记。', 'The account for dues is that of a committee.')
  await ctx.query(put('dues.book', ['county', 'organisationId'], { county: node.county, organisationId: node.id, bank }))
  ctx.happened('dues.account.set', node, node.id)
  const others = book.clerks.filter(({ isMe }) => !isMe)
  const end = bank.number.slice(-4)
  await notifyAll(ctx, others, {
    kind: 'dues.account',
    title: { zh: `${ctx.account.name}登记了党费专户`, en: `${ctx.account.name} has set the account for dues` },
    body: {
      zh: `${bank.name}，尾号${end}。不对的请马上改正。`,
      en: `${bank.name}, ending in ${end}. If that is wrong, correct it at once.`,
    },
    because: { zh: `您管${node.name}的党费。`, en: `You keep the dues of ${node.name}.` },
    href: '/dues/book',
    once: `dues.account:${node.id}:${ctx.now.getTime()}`,
  })
}
