/** Finds the incoming transfers in a statement of a bank, WeChat Pay or Alipay, and accounts for every other row. */
import { type matchStatement, maxStatementLines } from '#contract/administration/payments'
import type { ReturnsOf } from '#contract/operation'
import { fileError, readWorkbookInWorker, type Sheet } from '#modules/administration/imports'
import { listMissing } from './columns.ts'
import { markDuplicates, markReversed, markSentBack } from './duplicates.ts'
import { listBalanceBreaks, listNotices, type Notice } from './notices.ts'
import { continued, reasons } from './reasons.ts'
import { findTables, textOf } from './tables.ts'
import { type Correction, creditColumn, findHolder, readTransaction, type Transaction, usesSigns } from './transactions.ts'

export interface Transfer extends Pick<Transaction, 'time' | 'referenceHash' | 'payer' | 'memo' | 'refundedFen' | 'doubt'> {
  sheet: string
  line: number
  on: string
  /** After refunds. A transfer of 0 is also among the skipped rows. */
  fen: number
  /** The positions of its row and of the copies among the rows of the same day, payer and amount, from 0. */
  positions: number[]
}

export type Statement = { transfers: Transfer[] } & Omit<ReturnsOf<typeof matchStatement>, 'lines'>

/** Reads the sheets of an upload. @throws DomainError INVALID, with the remedy for the archives and PDF files in which bills are sent */
export async function openStatement(file: unknown): Promise<Sheet[]> {
  const bytes = Buffer.isBuffer(file) ? file : Buffer.alloc(0)
  const signature = bytes.toString('hex', 0, 4)
  if (/^(25504446|89504e47|ffd8ff)/.test(signature))
    throw fileError(
      '无法读取 PDF 或图片账单。请在网银中导出 Excel 或 CSV；微信、支付宝下载账单时请选择“用于个人对账”。',
      'A PDF or a picture cannot be read. Export Excel or CSV from the bank. In WeChat or Alipay, choose the bill for personal reconciliation.',
    )
  if (/^(52617221|377abcaf|1f8b)/.test(signature) || (signature === '504b0304' && !bytes.includes('.xml')))
    throw fileError(
      '这是压缩包。请先解压（解压密码见微信、支付宝或银行的通知），再上传其中的 Excel 或 CSV 文件。',
      'This is an archive. Unpack it with the password from WeChat, Alipay or the bank, and upload the Excel or CSV file inside.',
    )
  return readWorkbookInWorker(bytes, '')
}

/** A cell that is merged downwards has its text in each row, but the money came once. */
function markMergedAmounts({ merges }: Sheet, transactions: readonly Transaction[]): void {
  const bottoms = new Map(merges.map(({ top, left, bottom }) => [`${top} ${left}`, bottom]))
  let mergedUntil = 0
  for (const each of transactions) {
    if (each.row.line <= mergedUntil) each.doubt = reasons.merged
    mergedUntil = bottoms.get(`${each.row.line} ${creditColumn(each.table)}`) ?? mergedUntil
  }
}

function readSheet(
  sheet: Sheet,
  corrections: readonly Correction[],
): { transactions: Transaction[]; notices: Notice[]; missing: string[] } {
  const layout = findTables(sheet)
  const corrected = new Map(corrections.filter((each) => each.sheet === sheet.name).map((each) => [each.line, each]))
  const signedHeaders = new Set(layout.tables.filter(usesSigns).map(({ names }) => names.join()))
  const tables = layout.tables.map((table) => {
    const hints = { hasSigns: signedHeaders.has(table.names.join()), holder: findHolder(table) }
    return table.rows.map((row) => readTransaction(table, row, hints, corrected.get(row.line)))
  })
  const [transactions, breaks] = [tables.flat(), tables.flatMap(listBalanceBreaks)]
  // Wrapped text is quoted, not joined: the payer is part of the id.
  const continuations = Map.groupBy(layout.continuations, ({ owner }) => owner)
  for (const each of transactions) {
    const rows = continuations.get(each.row)?.map(({ row }) => row) ?? []
    if (rows[0] !== undefined) each.doubt ??= continued(rows[0].line, rows.slice(0, 3).map(textOf).join(' '))
  }
  for (const each of breaks) each.doubt ??= reasons.balance
  markMergedAmounts(sheet, transactions)
  // A picture is the bank's seal or logo.
  const annotated = new Set(sheet.annotations?.filter(({ kind }) => kind !== 'picture').map(({ line }) => line))
  for (const each of transactions) if (annotated.has(each.row.line)) each.doubt ??= reasons.annotated
  return { transactions, notices: listNotices(sheet, layout, transactions, breaks), missing: layout.missing }
}

/** @param equal rows of the same day, payer and amount, in the order of the file */
function listTransfers(equal: readonly Transaction[]): Transfer[] {
  // Refunded, neutral and repeated rows keep their position, because the ids of booked transfers count them.
  const counted = equal.filter(({ isUncounted }) => !isUncounted)
  return [...markDuplicates(equal.filter(({ keepsPosition }) => !keepsPosition))].map(([original, copies]) => {
    const { table, row, on = '', fen = 0, time, referenceHash, payer, memo, doubt } = original
    const refundedFen = Math.min(fen, original.refundedFen)
    const positions = [original, ...copies].map((each) => counted.indexOf(each)).toSorted((a, b) => a - b)
    return {
      sheet: table.sheet.name,
      line: row.line,
      on,
      time,
      referenceHash,
      payer,
      memo,
      fen: fen - refundedFen,
      refundedFen,
      doubt,
      positions,
    }
  })
}

/**
 * Reads every table that has the needed columns.
 * @throws DomainError INVALID if no sheet has the columns, or there are too many transfers
 */
export function readStatement(sheets: readonly Sheet[], corrections: readonly Correction[] = []): Statement {
  const results = sheets.map((sheet) => readSheet(sheet, corrections))
  const missing = results.reduce((best, next) => (next.missing.length < best.length ? next.missing : best), listMissing())
  if (missing.length > 0)
    throw fileError(
      `未找到“${missing.join('”“')}”列。请上传银行导出的交易明细，或将表头改为上述名称。`,
      `The column ${missing.join(', ')} was not found. Upload the bank’s list of transactions, or rename the header.`,
    )
  const transactions = results.flatMap((result) => result.transactions)
  const incoming = transactions.filter(({ fen }) => fen === undefined || fen > 0)
  if (incoming.length > maxStatementLines)
    throw fileError(
      `收入流水超过 ${maxStatementLines} 笔，请缩短日期范围后重新导出。`,
      `There are more than ${maxStatementLines} incoming transfers. Export a shorter period.`,
    )
  markReversed(transactions)
  markSentBack(transactions)
  const positioned = transactions.filter(({ fen = 0, keepsPosition }) => fen > 0 || keepsPosition)
  const transfers = [...Map.groupBy(positioned, ({ on, payer, fen = 0 }) => `${on} ${payer} ${Math.abs(fen)}`).values()].flatMap(
    listTransfers,
  )
  const skipped = incoming.flatMap(({ table, row, leftOut: why, on, payer, fen }) => {
    const draft = why === reasons.date || why === reasons.amount ? { on, payer, fen } : undefined
    return why === undefined ? [] : { sheet: table.sheet.name, line: row.line, text: textOf(row), why, draft }
  })
  return {
    transfers,
    skipped,
    debits: transactions.filter(({ fen = 0 }) => fen < 0).length,
    notices: results.flatMap(({ notices }) => notices),
  }
}
