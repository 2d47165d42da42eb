/** Matches bank transfers to a branch's members by name and amount, and books those that the clerk confirms. */
import { randomUUID } from 'node:crypto'
import type { z } from 'zod'
import type { bookStatement, matchStatement, StatementLine } from '#contract/administration/payments'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { normalizeName } from '#modules/administration/imports'
import { collectDues, type DuesAccount, listBranchAccounts } from '#modules/membership/dues'
import { advisoryLock, type Context, DomainError, type LocalizedText, type Node, put, sql } from '#platform'
import { addDays, addMonths, calculatePaymentDue, dayOf, formatFenAsYuan, formatMonthRange, ruleInteger } from '#rules'
import { type IdentifiedTransfer, identifyTransfers, isNotReversed, loadBookings } from './ids.ts'
import { isPlainMemo } from './memo.ts'
import { fitsMonths } from './memoMonths.ts'
import type { Statement, Transfer } from './read.ts'
import { otherMonths, reasons } from './reasons.ts'

type Line = z.output<typeof StatementLine>
type Verdict = Pick<Line, 'state' | 'matches' | 'why'>

/** An entry of the same amount within this many days of a transfer may be that transfer. */
const duplicateDays = 15

/** Some banks hide part of a name: `*小明`. */
function hasName(payer: string, name: string): boolean {
  const [given, own] = [Array.from(payer.replaceAll('＊', '*')), Array.from(normalizeName(name))]
  return (
    given.some((letter) => letter !== '*') && given.length === own.length && given.every((letter, n) => letter === '*' || letter === own[n])
  )
}

/** The first month up to which the member owes exactly this amount. */
const findLastMonth = ({ months }: DuesAccount, { fen, on }: Pick<Transfer, 'fen' | 'on'>, at: string): string | undefined =>
  months.find(({ month, due, paid }) => paid < due && calculatePaymentDue(months, month, { on, at }).fen === fen)?.month

function explainMismatch(
  named: readonly DuesAccount[],
  all: readonly DuesAccount[],
  { memo, on, fen }: Transfer,
  at: string,
): LocalizedText {
  const [account] = named
  if (account === undefined) {
    const mentioned = all.find(({ name }) => memo.includes(name))?.name
    return mentioned === undefined
      ? { zh: '付款人不是本支部党员。', en: 'The payer is not a member of this branch.' }
      : {
          zh: `附言提到${mentioned}。他人代交的，请在“收缴”中登记。`,
          en: `The memo names ${mentioned}. Record a payment by another person under Collect.`,
        }
  }
  const first = account.months.find(({ due, paid }) => paid < due)?.month
  if (first === undefined) return { zh: '该党员暂无应交党费，或尚未核定。', en: 'This member owes nothing, or has no assessment yet.' }
  const last = account.months.at(-1)?.month ?? first
  if (fen > calculatePaymentDue(account.months, last, { on, at }).fen)
    return {
      zh: `金额超过应交党费，最多可预交至${formatMonthRange(last).zh}，请核实。`,
      en: `The amount is more than is due. Dues can be paid ahead until ${formatMonthRange(last).en}.`,
    }
  const [month, yuan] = [formatMonthRange(first), formatFenAsYuan(calculatePaymentDue(account.months, first, { on, at }).fen)]
  return {
    zh: `金额与整月党费不符（${month.zh}应交${yuan}元），请核实。`,
    en: `The amount is not that of whole months (${yuan} yuan for ${month.en}).`,
  }
}

/** Why the clerk must look at a transfer although its name and amount fit a member. */
function findDoubt(
  { doubt, payer, memo }: Transfer,
  named: readonly DuesAccount[],
  all: readonly DuesAccount[],
  branch: Node,
): LocalizedText | undefined {
  if (doubt !== undefined) return doubt
  if (named.length > 1 || /[*＊]/.test(payer))
    return { zh: '有同名党员或户名不完整，请确认交纳人。', en: 'The name is shared or incomplete. Confirm the payer.' }
  const otherWords = memo.replaceAll(payer, ' ')
  if (/[代替帮].{0,8}[交缴]/.test(otherWords) || all.some(({ name }) => otherWords.includes(name)))
    return {
      zh: '附言显示可能是替他人代交，请确认交纳人。',
      en: 'The memo suggests a payment for someone else. Confirm whose dues these are.',
    }
  if (!isPlainMemo(memo, payer, branch.name))
    return { zh: '附言显示可能不是按月交纳的党费，请核实。', en: 'The memo suggests that these are not monthly dues. Check it.' }
  return undefined
}

/** Matches the transfers in order of date, so that a member's second transfer pays the months after the first. Stores nothing. */
async function matchTransfers(ctx: Context, branch: Node, transfers: readonly IdentifiedTransfer[]): Promise<Line[]> {
  const accounts = await listBranchAccounts(ctx, branch)
  const ids = transfers.map(({ id }) => id)
  const otherEntries = await ctx.query(sql<{ memberId: string; fen: number; on: string; isImported: boolean }>`
    select e.member_id, e.fen::float8, e.on_day as "on", l.id is not null as is_imported
    from dues.entry e left join payments.statement_line l on l.entry_id = e.id
    where e.member_id = any(${accounts.map(({ memberId }) => memberId)}::uuid[]) and e.kind = 'DUES' and e.way <> 'ONLINE' and e.reverses is null
      and ${isNotReversed} and (l.id is null or l.id <> all(${ids}::uuid[]))`)
  const today = dayOf(ctx.now)
  const maxMonths = ruleInteger('FEE-TIMES', 'monthsBack', { on: today, at: branch.county })

  function judge(transfer: IdentifiedTransfer): Verdict {
    if (transfer.bookedFen > transfer.fen) return { state: 'BOOKED', matches: [], why: reasons.overbooked }
    if (transfer.bookedFen > 0)
      return { state: 'BOOKED', matches: [], why: [reasons.reversal, reasons.sentBack].find((reason) => reason === transfer.doubt) ?? null }
    if (transfer.on > today || transfer.on < addMonths(today, -maxMonths))
      return {
        state: 'UNMATCHED',
        matches: [],
        why: {
          zh: `只能导入交易日期在最近${maxMonths}个月内的流水。`,
          en: `Only transfers of the last ${maxMonths} months can be booked.`,
        },
      }
    const named = accounts.filter(({ name }) => hasName(transfer.payer, name))
    const matches = named.flatMap((account) => {
      const until = findLastMonth(account, transfer, branch.county)
      return until === undefined ? [] : { memberId: account.memberId, until }
    })
    const [from, to] = [addDays(transfer.on, -duplicateDays), addDays(transfer.on, duplicateDays)]
    const duplicate = otherEntries.find(
      ({ memberId, fen, on, isImported }) =>
        fen === transfer.fen &&
        (isImported ? on === transfer.on : on >= from && on <= to) &&
        named.some((each) => each.memberId === memberId),
    )
    const state = matches.length === 0 ? 'UNMATCHED' : 'TO_CONFIRM'
    if (duplicate !== undefined)
      return {
        state,
        matches,
        why: {
          zh: '前后已登记过相同金额，请确认不是同一笔。',
          en: 'The same amount was recorded around that day. Check that it is another payment.',
        },
      }
    const [match, account] = [matches[0], named[0]]
    if (match === undefined || account === undefined)
      return { state, matches, why: explainMismatch(named, accounts, transfer, branch.county) }
    const doubt = findDoubt(transfer, named, accounts, branch)
    if (doubt !== undefined) return { state, matches, why: doubt }
    const { parts } = calculatePaymentDue(account.months, match.until, { on: transfer.on, at: branch.county })
    const paid = parts.flatMap(({ month, fen }) => (fen > 0 ? month : []))
    if (!fitsMonths(transfer.memo.replaceAll(transfer.payer, ';'), transfer.on, paid))
      return { state, matches, why: otherMonths(formatMonthRange(paid[0] ?? match.until, match.until)) }
    account.months = account.months.map((each) => ({
      ...each,
      paid: each.paid + (parts.find(({ month }) => month === each.month)?.fen ?? 0),
    }))
    return { state: 'MATCHED', matches, why: null }
  }

  ctx.audit({ operation: 'payments.matchStatement', county: branch.county, subjectId: branch.id, rows: transfers.length })
  return transfers
    .toSorted((a, b) => a.on.localeCompare(b.on) || a.line - b.line)
    .map((transfer) => {
      const { id, sheet, line, on, time, referenceHash, payer, memo, fen, doubt } = transfer
      const { state, matches, why } = judge(transfer)
      // The clerk may record an unmatched line by hand, so another reason must not hide the doubt.
      const hasBoth = state !== 'BOOKED' && doubt !== undefined && why !== null && why !== doubt
      const allReasons = hasBoth ? { zh: `${why.zh}${doubt.zh}`, en: `${why.en} ${doubt.en}` } : why
      return { id, sheet, line, on, time, referenceHash, payer, memo, fen, state, matches, why: allReasons }
    })
}

/** Compares a statement with the members and the ledger. Warns of transfers that were booked and then refunded. */
export async function previewStatement(
  ctx: Context,
  branch: Node,
  { transfers, notices, ...rest }: Statement,
): Promise<ReturnsOf<typeof matchStatement>> {
  const identified = await identifyTransfers(ctx, branch.id, transfers)
  const { zh, en } = reasons.overbooked
  const warnings = identified
    .filter(({ fen, bookedFen }) => fen === 0 && bookedFen > 0)
    .map(({ sheet, line, payer }) => ({
      sheet,
      isWarning: true,
      message: { zh: `第 ${line} 行（${payer}）：${zh}`, en: `Row ${line} (${payer}): ${en}` },
    }))
  const received = identified.filter(({ fen }) => fen > 0)
  return { ...rest, lines: await matchTransfers(ctx, branch, received), notices: [...warnings, ...notices] }
}

/** Books each line as a transfer on its day. A line that is booked already, or that the dues rules refuse, is passed over with the reason. */
export async function bookTransfers(
  ctx: Context,
  branch: Node,
  { items, reason }: BodyOf<typeof bookStatement>,
): Promise<ReturnsOf<typeof bookStatement>> {
  await advisoryLock(ctx, `statement of ${branch.id}`)
  const ids = items.map(({ id }) => id)
  const booked = new Set((await loadBookings(ctx, ids)).keys())
  const result: ReturnsOf<typeof bookStatement> = { booked: [], passedOver: [] }

  /** @returns why the line was not booked */
  async function book({ id, on, time, referenceHash, ...item }: (typeof items)[number]): Promise<LocalizedText | undefined> {
    if (booked.has(id)) return { zh: '该笔流水已入账，未重复登记。', en: 'This line is already booked.' }
    // If the clerk left out an earlier transfer of this member, this one pays the earlier months.
    const [account] = await listBranchAccounts(ctx, branch, [item.memberId])
    const month = account && findLastMonth(account, { on, fen: item.fen }, branch.county)
    const until = month !== undefined && month < item.until ? month : item.until
    const collected = await ctx.as(ctx.caller, (part) =>
      collectDues(part, branch, randomUUID(), { items: [{ ...item, until }], way: 'TRANSFER', on, reason }),
    )
    const [entry] = collected.booked
    if (entry === undefined) return collected.passedOver[0]?.why
    await ctx.query(
      put('payments.statement_line', ['id'], { id, entryId: entry.entryId, timeOfDay: time ?? null, referenceHash: referenceHash ?? null }),
    )
    booked.add(id)
    return undefined
  }

  for (const item of items.toSorted((a, b) => a.until.localeCompare(b.until))) {
    const why = await book(item).catch((error: unknown) => {
      if (error instanceof DomainError) return error.sentence
      throw error
    })
    if (why === undefined) result.booked.push(item.id)
    else result.passedOver.push({ id: item.id, why })
  }
  return result
}
