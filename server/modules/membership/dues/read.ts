/** Queries for the two dues pages: a member's own dues and an organisation's ledger. */
import type { getBook, getMyDues } from '#contract/membership/dues'
import type { ReturnsOf } from '#contract/operation'
import { apart } from '#modules/directory/members'
import { findNode } from '#modules/directory/organisations'
import { type Context, type Node, type Secrets, type Services, sql } from '#platform'
import { accountsAt, findAccount, present } from './accounts.ts'
import { proposalsFor } from './assess.ts'
import { booksBelow, centre, collects, committeesAbove, findSuperior, readBook } from './clerks.ts'
import { listEntries, listRemittances, moneyOf } from './entries.ts'
import { providersOf } from './providers.ts'
import { listPublications } from './publish.ts'

export async function readOwn(ctx: Context, services: Services): Promise<ReturnsOf<typeof getMyDues>> {
  const own = await findAccount(ctx, ctx.account.subjectId)
  const account = own === undefined ? null : await present(ctx, services.secrets, own)
  const home = own?.isAtHome === true ? await findNode(ctx, own.organisationId) : undefined
  if (home === undefined || !collects(home)) return { account, clerks: [], day: null, providers: [], publications: [] }
  const [{ clerks, day }, above] = await Promise.all([readBook(ctx, home), committeesAbove(ctx, home)])
  return {
    account,
    clerks: clerks.map(({ name }) => name),
    day,
    providers: providersOf(services).map(({ code, words }) => ({ code, words })),
    publications: await listPublications(ctx, [home.id, ...above.map(({ id }) => id)]),
  }
}

type Shown = ReturnsOf<typeof getBook>

/**
 * Lists each member's payment status. Only clerks see amounts. Other officers see the paid-until month, because they must talk to members
 * with six unpaid months.
 */
async function peopleOf(ctx: Context, secrets: Secrets, branch: Node, keeps: boolean): Promise<Shown['people']> {
  const accounts = await accountsAt(ctx, branch)
  const [twins, proposed] = await Promise.all([
    apart(ctx, branch.county, accounts, true),
    keeps ? proposalsFor(ctx, secrets, branch, accounts) : [],
  ])
  return accounts.map(({ memberId, name, paidUntil, months }, n) => ({
    memberId,
    name,
    apart: twins.get(memberId) ?? null,
    paidUntil,
    openFrom: months.find(({ due, paid }) => paid < due)?.month ?? null,
    months: keeps ? months.filter(({ due, paid }) => due !== paid) : [],
    proposed: proposed[n] ?? null,
  }))
}

/** Loads the ledger page. Balances and entries are included only for clerks. @throws DomainError KIND_NOT_APPLICABLE */
export async function showBook(ctx: Context, secrets: Secrets, node: Node): Promise<Shown> {
  const [{ clerks: _clerks, ...book }, above] = await Promise.all([readBook(ctx, node), findSuperior(ctx, node)])
  const [people, publications, theirs] = await Promise.all([
    book.collects ? peopleOf(ctx, secrets, node, book.keeps) : [],
    listPublications(ctx, [node.id]),
    above === undefined ? undefined : readBook(ctx, above),
  ])
  const shown = {
    ...book,
    people,
    publications,
    superior: { name: above?.name ?? centre, isCentre: above === undefined, account: theirs?.account ?? null },
  }
  ctx.audit({ operation: 'dues.getBook', county: node.county, subjectId: node.id, rows: people.length })
  if (!book.keeps) return { ...shown, money: null, entries: [], remitted: [], incoming: [], below: [] }
  const [money, entries, remitted, incoming, below] = await Promise.all([
    moneyOf(ctx, node.id, book.collects),
    listEntries(ctx, sql`e.organisation_id = ${node.id}`, 200),
    listRemittances(ctx, sql`e.organisation_id = ${node.id}`),
    listRemittances(ctx, sql`e.other_id = ${node.id}`),
    booksBelow(ctx, node),
  ])
  return { ...shown, money, entries, remitted, incoming, below }
}
