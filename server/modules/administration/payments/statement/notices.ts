/** Checks a sheet against its own balances and totals, and lists the parts of it that are not used. */
import type { matchStatement } from '#contract/administration/payments'
import type { ReturnsOf } from '#contract/operation'
import { columnName, compact, parseAmount, type Row, type Sheet } from '#modules/administration/imports'
import { formatFenAsYuan } from '#rules'
import { reasons } from './reasons.ts'
import { type Layout, type Table, textOf } from './tables.ts'
import { readFen, type Transaction } from './transactions.ts'

export type Notice = ReturnsOf<typeof matchStatement>['notices'][number]
type Finding = Omit<Notice, 'sheet'>

/** Names the rows as ranges: 1–4, 9. @returns nothing if there are no rows */
function aboutRows(rows: readonly { row: Row }[], isWarning: boolean, zh: string, en: string): Finding[] {
  const lines = rows.map(({ row }) => row.line).toSorted((a, b) => a - b)
  const ranges = lines
    .map((line, n) => (lines[n - 1] === line - 1 ? (lines[n + 1] === line + 1 ? '' : `–${line}`) : `, ${line}`))
    .join('')
    .slice(2)
  const label = lines.length > 1 ? 'Rows' : 'Row'
  return lines.length === 0 ? [] : [{ isWarning, message: { zh: `第 ${ranges} 行：${zh}`, en: `${label} ${ranges}: ${en}` } }]
}

const movesMoney = ({ leftOut }: Transaction) => leftOut !== reasons.failed && leftOut !== reasons.currency

const listBreaks = (rows: readonly Transaction[]): Transaction[] =>
  rows.filter(({ balance, fen, doubt }, n) => {
    const before = rows[n - 1]?.balance
    if (before === undefined || balance === undefined || fen === undefined) return false
    return fen < 0 || doubt === reasons.direction ? Math.abs(balance - before) !== Math.abs(fen) : balance - before !== fen
  })

/** Lists the rows whose amount is not the change of the balance. @param rows of one table, oldest or newest first */
export function listBalanceBreaks(rows: readonly Transaction[]): Transaction[] {
  const moved = rows.filter(movesMoney)
  const [forward, backward] = [listBreaks(moved), listBreaks(moved.toReversed())]
  const days = moved.flatMap(({ on }) => on ?? [])
  const order = (days[0] ?? '').localeCompare(days.at(-1) ?? '') || forward.length - backward.length
  return order > 0 ? backward : forward
}

/** Reads `收入：2笔 30.00元`, `贷方合计 30.00`, or a row of totals. @returns 分 */
function readStatedIncome({ row, table }: Layout['remarks'][number]): number | undefined {
  const text = textOf(row).normalize('NFKC')
  const [, stated] =
    /(?<!待)(?:收入|贷方)(?:合计|总计|总?金?额|发生额){0,2}[: ]+(?:\d+ ?笔[ ,共]*)?(¥?\d[\d,.]*)(?![\d,.]| ?笔)/.exec(text) ?? []
  if (stated !== undefined) return parseAmount(stated)
  const isTotal = row.cells.some((cell) => /^(人民币)?[合总]计(金额)?:?$/.test(compact(cell)))
  return isTotal && table !== undefined ? readFen(table, row, table.columns.credit) : undefined
}

/** Services differ in whether their total includes refunded transfers. */
function sumIncome(rows: readonly Transaction[]): [gross: number, net: number] {
  const income = rows.filter((each) => (each.fen ?? 0) > 0 && movesMoney(each) && each.leftOut !== reasons.neutral)
  const gross = income.reduce((sum, { fen = 0 }) => sum + fen, 0)
  return [gross, income.reduce((sum, { refundedFen }) => sum - refundedFen, gross)]
}

function checkTotals({ remarks }: Layout, transactions: readonly Transaction[]): Finding[] {
  // A total covers the sheet or one of its tables.
  const scopes = [transactions, ...Map.groupBy(transactions, ({ table }) => table).values()]
  const [sums, counts] = [new Set(scopes.flatMap(sumIncome)), new Set(scopes.map(({ length }) => length))]
  const yuan = formatFenAsYuan(sumIncome(transactions)[0])
  const differing = remarks.filter((remark) => {
    const [fen, count] = [readStatedIncome(remark), /^共[:： ]?(\d+) ?[笔条]记录/.exec(textOf(remark.row))?.[1]]
    return (fen !== undefined && !sums.has(fen)) || (count !== undefined && !counts.has(Number(count)))
  })
  return aboutRows(
    differing,
    true,
    `合计与明细不符（读到 ${transactions.length} 笔交易，收入 ${yuan} 元）。请核实文件是否完整。`,
    `The total differs from the rows (transactions read: ${transactions.length}; income: ${yuan} yuan). Check that the file is complete.`,
  )
}

function listUnusedColumns({ columns, names, rows }: Table): string[] {
  const used = new Set(Object.values(columns).flat())
  const unused = new Set(rows.flatMap(({ cells }) => cells.flatMap((cell, column) => (cell === '' || used.has(column) ? [] : [column]))))
  return [...unused].toSorted((a, b) => a - b).map((column) => `${columnName(column)} ${names[column] ?? ''}`.trim().toWellFormed())
}

/** Describes everything in a sheet that is not an incoming row. @param breaks from `listBalanceBreaks` */
export function listNotices(sheet: Sheet, layout: Layout, transactions: readonly Transaction[], breaks: readonly Transaction[]): Notice[] {
  const columns = [...new Set(layout.tables.flatMap(listUnusedColumns))]
  const orphans = layout.orphans.map((row) => ({ row }))
  const debits = transactions.filter(({ fen = 0 }) => fen < 0)
  const zeros = transactions.filter(({ fen }) => fen === 0)
  const journal = transactions.filter(({ table }) => table.isJournal)
  const findings: Finding[] = [
    ...aboutRows(journal, true, reasons.journal.zh, reasons.journal.en),
    ...(sheet.notices ?? []).map((message) => ({ isWarning: true, message })),
    ...aboutRows(
      layout.tables.length === 0 ? [...orphans, ...layout.remarks] : orphans,
      true,
      '没有对应的“交易日期”“对方户名”“收入金额”表头，未读取。如为交易明细，请补上表头后重新上传。',
      'Not read, for lack of a header with 交易日期, 对方户名 and 收入金额. If these are transactions, add it and upload again.',
    ),
    ...aboutRows(
      breaks,
      true,
      '余额不连续，请核实是否缺行或金额有误。',
      'The balance does not add up. Check for missing rows or wrong amounts.',
    ),
    ...aboutRows(layout.continuations, false, '疑似上一笔交易的续行。', 'Seems to continue the transaction above.'),
    ...aboutRows(debits, false, '支出，不导入。', 'Outgoing, left out.'),
    ...aboutRows(zeros, false, '金额为 0，不导入。', 'The amount is 0.'),
  ]
  if (layout.tables.length > 0)
    findings.push(
      ...checkTotals(layout, transactions),
      ...aboutRows(layout.remarks, false, '标题、合计或说明。', 'Titles, totals or notes.'),
    )
  if (columns.length > 0)
    findings.push({
      isWarning: false,
      message: { zh: `未使用的列：${columns.join('、')}。`, en: `Unused columns: ${columns.join(', ')}.` },
    })
  return findings.map((finding) => ({ sheet: sheet.name, ...finding }))
}
