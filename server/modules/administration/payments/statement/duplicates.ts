/** Compares the rows of all sheets: a transfer may be listed twice, or be reversed by another row. */
import { reasons, repeats } from './reasons.ts'
import type { Transaction } from './transactions.ts'

/** What tells two transfers of the same day, payer and amount apart. */
export interface Identity {
  time?: string | null
  referenceHash?: string | null
}

/** Compares two identities. Each result is undefined if one side lacks the value. Seconds count only if both have them. */
export const compareIdentities = (a: Identity, b: Identity): Record<'sameTime' | 'sameReference', boolean | undefined> => ({
  sameTime: a.time && b.time ? a.time.startsWith(b.time) || b.time.startsWith(a.time) : undefined,
  sameReference: a.referenceHash && b.referenceHash ? a.referenceHash === b.referenceHash : undefined,
})

function compare(a: Transaction, b: Transaction): 'same' | 'unsure' | 'different' {
  const { sameTime, sameReference } = compareIdentities(a, b)
  const sameBalance = a.balance === undefined || b.balance === undefined ? undefined : a.balance === b.balance
  const isOneTable = a.table === b.table
  if (sameBalance === false && (isOneTable || !sameReference)) return 'different'
  // The rows of one batch may share a reference, and two export formats may give one transfer different references.
  if (sameReference) return (sameTime ?? sameBalance ?? !isOneTable) ? 'same' : 'unsure'
  if (sameReference === false) return !isOneTable && (sameTime ?? sameBalance) ? 'unsure' : 'different'
  if (sameTime === false) return 'different'
  if (sameTime && sameBalance) return 'same'
  return sameTime || sameBalance || !isOneTable ? 'unsure' : 'different'
}

const isHidden = ({ doubt }: Transaction) => Number(doubt === reasons.hidden)

/**
 * Leaves out sure copies, and puts a doubt on possible ones. Of a transfer's rows, the one that knows of a refund is kept.
 * @param equal rows of the same day, payer and amount
 * @returns the rows that are no sure copy, each with its copies
 */
export function markDuplicates(equal: readonly Transaction[]): Map<Transaction, Transaction[]> {
  const copies = new Map<Transaction, Transaction[]>()
  const kept: Transaction[] = []
  const failed = equal.filter(({ leftOut }) => leftOut === reasons.failed)
  const received = equal.filter(({ leftOut }) => leftOut === undefined || leftOut === reasons.refunded)
  for (const each of received.toSorted((a, b) => b.refundedFen - a.refundedFen || isHidden(a) - isHidden(b))) {
    const original = kept.find((other) => compare(each, other) === 'same')
    if (original !== undefined) {
      each.leftOut = repeats(original.table.sheet.name, original.row.line, true)
      // A copy breaks the running balance and may be hidden, which says nothing about the transfer.
      if (![reasons.hidden, reasons.balance, reasons.merged].some((reason) => reason === each.doubt)) original.doubt ??= each.doubt
      copies.get(original)?.push(each)
      continue
    }
    const similar = kept.find((other) => compare(each, other) === 'unsure')
    if (similar !== undefined) each.doubt = repeats(similar.table.sheet.name, similar.row.line, false)
    if (failed.some((other) => compare(each, other) === 'same')) each.doubt ??= reasons.reversal
    kept.push(each)
    copies.set(each, [])
  }
  return copies
}

function isBefore(a: Transaction, b: Transaction): boolean {
  if (a.on !== b.on) return (a.on ?? '9999') < (b.on ?? '')
  return compareIdentities(a, b).sameTime === false && (a.time ?? '') < (b.time ?? '')
}

/** Puts a doubt on each transfer whose payer later got money back, whatever the memo. More than the payer sent in all is no repayment. */
export function markSentBack(transactions: readonly Transaction[]): void {
  const moved = transactions.filter(({ leftOut }) => leftOut === undefined || leftOut === reasons.date)
  const outgoing = moved.filter(({ fen = 0, payee, doubt }) => fen < 0 || (payee !== '' && doubt === reasons.direction))
  const incoming = moved.filter(({ fen = 0, payer }) => fen > 0 && /\p{L}/u.test(payer))
  const byRecipient = Map.groupBy(outgoing, ({ payee, payer }) => (/\p{L}/u.test(payee) ? payee : payer))
  for (const [name, received] of Map.groupBy(incoming, ({ payer }) => payer)) {
    const total = received.reduce((sum, { fen = 0 }) => sum + fen, 0)
    const repayments = byRecipient.get(name)?.filter(({ fen = 0 }) => Math.abs(fen) <= total) ?? []
    for (const each of received) if (repayments.some((other) => !isBefore(other, each))) each.doubt ??= reasons.sentBack
  }
}

/** Puts a doubt on each transfer that another row may take back, in full or in part. */
export function markReversed(transactions: readonly Transaction[]): void {
  const lastDays = new Map<string, string>()
  for (const { isReversal, leftOut, payer, fen = 0, on = '9999', referenceHash } of transactions) {
    if (!isReversal || leftOut === reasons.failed) continue
    // A bank's own reversal often names no payer.
    const keys = fen > 0 ? [`${payer} ${fen}`] : [/\p{L}/u.test(payer) ? payer : ` ${-fen}`, referenceHash]
    for (const key of keys) if (key !== undefined && on > (lastDays.get(key) ?? '')) lastDays.set(key, on)
  }
  for (const each of transactions) {
    const { payer, fen, on = '9999', referenceHash = '' } = each
    const isReversed = [payer, `${payer} ${fen}`, ` ${fen}`, referenceHash].some((key) => (lastDays.get(key) ?? '') >= on)
    if (isReversed && each.refundedFen === 0) each.doubt = reasons.reversal
  }
}
