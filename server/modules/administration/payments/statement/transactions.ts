/** Reads each row of a table on its own: its values, its direction, and whether the money arrived and stayed. */
import type { correctStatement } from '#contract/administration/payments'
import type { BodyOf } from '#contract/operation'
import { columnName, compact, isBlank, normalizeName, parseAmount, parseDate, parseYesNo, type Row } from '#modules/administration/imports'
import { hashOf, type LocalizedText } from '#platform'
import { isPlainMemo } from './memo.ts'
import { partlyRefunded, reasons, unknownStatus, unknownText } from './reasons.ts'
import { cellOf, type Table } from './tables.ts'

export type Correction = BodyOf<typeof correctStatement>['corrections'][number]

export interface Transaction {
  table: Table
  row: Row
  on: string | undefined
  /** HH:MM or HH:MM:SS. */
  time: string | undefined
  referenceHash: string | undefined
  payer: string
  /** '' unless the table names both parties. */
  payee: string
  memo: string
  /** Before refunds; negative for money that left the account. */
  fen: number | undefined
  refundedFen: number
  balance: number | undefined
  isReversal: boolean
  /** It is outgoing, but the ids of booked transfers count it among the equal incoming rows. */
  keepsPosition: boolean
  /** The ids of booked transfers do not count it. */
  isUncounted: boolean
  /** Why the row is not offered for booking. */
  leftOut: LocalizedText | undefined
  /** Why the clerk must confirm the row. */
  doubt: LocalizedText | undefined
}

/** What the other rows say about a row's direction. */
interface DirectionHints {
  /** Outgoing amounts of this layout are negative. */
  hasSigns: boolean
  holder: string | undefined
}

const englishOut = /^(out(go|going|flow)?|expenses?|expenditure|withdraw(al)?)$/i
const englishIn = /^(in(come|coming|flow)?|deposit|receipt)$/i
const yuanPerUnit: Record<string, number> = { 万元: 10_000, 千元: 1000, 分: 0.01 }
const foreignCurrency = /美元|港[元币]|欧元|日元|英镑|USD|HKD|EUR|JPY|GBP|[$€£]/
const reversalWords = /冲正|冲销|冲账|抹账|红冲|撤销|退回|退汇|退款|退还|退费|退.{0,4}党费/
const failure = /失败|撤销|关闭|处理中|未成功|不成功|取消|作废|过期|拒收|[待未](付款|支付)|fail|closed|cancel/i
const success =
  /^((交易|支付|转账|收款|入账|(银行)?处理|充值)?已?(成功|完成)|正常|已(存入.{0,6}|收[钱款入]|[到入记转]账|支付|结算)|[未无]退款|success|completed)$/i

/** Reads an amount in the unit of its heading or of the table. @returns signed 分; undefined for a blank or unreadable cell */
export function readFen({ names, unit }: Table, row: Row, column: number): number | undefined {
  const text = cellOf(row, column).replace(/[(（]已.*/s, '')
  if (isBlank(text)) return undefined
  const factor = yuanPerUnit[/[万千]?元|分(?=\)|$)/.exec(names[column] ?? '')?.[0] ?? unit]
  const number = Number(text.replaceAll(/,(?=\d{3})/g, ''))
  if (factor === undefined || text.endsWith('元')) return parseAmount(text)
  return parseAmount(String(Number((number * factor).toPrecision(15))))
}

/** The column that holds the amount of an incoming transfer. */
export const creditColumn = ({ columns: { credit, amount } }: Table): number => (credit >= 0 ? credit : amount)

/** Some banks write the account number into the same cell, and Alipay adds the login. */
const readPayer = (text: string): string =>
  normalizeName(
    text
      .replace(/\([\w.*@+-]{6,}\)$/, '')
      .replaceAll(/\/?\d[\d*]{5,}\/?/g, '')
      .trim() || text,
  )
    .slice(0, 100)
    .toWellFormed()

function readTime(row: Row, column: number, isTimeOnly: boolean): string | undefined {
  const text = row.times?.[column] ?? cellOf(row, column).replace(/^20\d{6}/, ' ')
  const [, hour, minute, second = '00'] =
    /(\d\d?):(\d\d)(?::(\d\d))?/.exec(text) ?? (isTimeOnly ? /^ *(\d\d?)(\d\d)(\d\d)$/ : /^ +(\d\d)(\d\d)(\d\d)$/).exec(text) ?? []
  // Excel drops the seconds when it saves a CSV file, and midnight stands for no time at all.
  const time = hour && `${hour.padStart(2, '0')}:${minute}${second === '00' ? '' : `:${second}`}`
  return time === '00:00' ? undefined : time
}

/** Placeholders, masked numbers and numbers that Excel has rounded do not identify a transaction. */
function hashReference(cell: string): string | undefined {
  const text = compact(cell).replaceAll('"', '').replace(/^0+/, '')
  return isBlank(text) || /\*|^[\d.]+E\+\d+$|^\d{15}0{3,}$/i.test(text) ? undefined : hashOf(text).toString('hex', 0, 8)
}

/** Returns what the row's words say about a positive amount. */
function readDirection({ columns, names }: Table, row: Row, { hasSigns, holder }: DirectionHints): 'in' | 'out' | 'neutral' | undefined {
  const [word, kind] = [compact(cellOf(row, columns.direction)), compact(cellOf(row, columns.kind))]
  if (/^(借|支|付|出|取|转出|往|D(?!eposit))/i.test(word) || englishOut.test(word)) return 'out'
  if (/^(\/$|不计|中性|其[他它])/.test(word) || /^(零钱(提现|充值|通转出)|转入零钱通)/.test(kind)) return 'neutral'
  if (columns.credit >= 0 || /^(贷|收|入|存|进|转入|来|C|\+)/i.test(word) || cellOf(row, columns.amount).includes('+')) return 'in'
  if (columns.direction >= 0) return hasSigns || englishIn.test(word) ? 'in' : undefined
  if (/(支出|转出|支取|取出|汇出|往账)$/.test(kind)) return 'out'
  const isToHolder = columns.payee < 0 || compact(cellOf(row, columns.payee)) === holder
  return hasSigns ||
    (isToHolder && /^(付|汇款|[缴交][款费])/.test(names[columns.payer] ?? '')) ||
    /(收入|转入|存入|汇入(汇款)?|来账|[网银]联入账)$/.test(kind)
    ? 'in'
    : undefined
}

/** A refund stands in its own column, in the status, or in brackets after the amount. */
function readRefund(table: Table, row: Row, statuses: readonly string[], fen: number): number {
  const stated = /已(?:部分)?退款[(:]?(¥?[\d,.]+)/.exec(statuses.join(' '))?.[1]
  const refund = stated === undefined ? readFen(table, row, table.columns.refund) : parseAmount(stated)
  return Math.abs(refund || (statuses.some((status) => /^(对方)?已?全额退款|^(对方)?已退[款还回]$/.test(status)) ? fen : 0))
}

function isForeign(table: Table, row: Row): boolean {
  const own = compact(cellOf(row, table.columns.currency))
  const name = isBlank(own) ? table.currency : own
  const column = creditColumn(table)
  return foreignCurrency.test(`${table.names[column]} ${cellOf(row, column)}`) || !/人民币|CNY|RMB|^(156|0*1|元|)$/i.test(name)
}

const readMemo = ({ columns }: Table, row: Row): string =>
  [...new Set(columns.memos.map((column) => cellOf(row, column)).filter((text) => !isBlank(text)))].join(' ').slice(0, 200).toWellFormed()

const mentionsReversal = (table: Table, row: Row): boolean =>
  reversalWords.test(`${readMemo(table, row)} ${cellOf(row, table.columns.kind)}`)

/** Checks whether a table gives the direction by a sign. A reversal is negative in any table, so it proves nothing. */
export const usesSigns = (table: Table): boolean =>
  table.rows.some((row) => (readFen(table, row, table.columns.amount) ?? 0) < 0 && !mentionsReversal(table, row))

/** Finds the account holder of a table with payers and payees: the only party to every row. */
export function findHolder({ rows, columns: { payer, payee } }: Table): string | undefined {
  const parties = rows.map((row) => [payer, payee].map((column) => compact(cellOf(row, column))))
  const [holder, other] = new Set(parties[0]?.filter((name) => parties.every((pair) => pair.includes(name))))
  return other === undefined ? holder : undefined
}

const isFailure = (status: string) => failure.test(status) && !status.includes('退款')

function readOutcome({ names }: Table, row: Row, column: number): string {
  const text = compact(cellOf(row, column))
  const answer = names[column]?.includes('是否') && !isBlank(text) ? parseYesNo(text) : undefined
  return answer === undefined ? text : answer ? '成功' : '失败'
}

/** Columns about accounts, parties and channels, which say nothing about the purpose. */
const routineHeading =
  /[账帐卡单证序编水][号户]|户名|姓名|[本我对]方(名称|单位)|行(名|名称|号)?$|网点|机构|渠道|方式|来源|场所|地[点区]|省市|柜员|操作员|凭证|钞|币|储种|类型|分类|日期|时间|额|支部|组织|打印|对账|回单|产品/

/** Finds a failure or a reversal in any column that is not read as a status or memo, and other purposes in unknown columns. */
function findUnknownText({ columns, names }: Table, row: Row): LocalizedText | false {
  const used = new Set(Object.values(columns).flat())
  const index = row.cells.findIndex((_, column) => {
    if (used.has(column) && column !== columns.kind) return false
    const text = compact(cellOf(row, column))
    if (isBlank(text) || success.test(text)) return false
    if (reversalWords.test(names[column] ?? '') && parseYesNo(text) === false) return false
    if (failure.test(text) || reversalWords.test(text)) return true
    const isCode = /^[\w.*@-]+$/.test(text) && /\d/.test(text)
    return !used.has(column) && !isCode && !routineHeading.test(names[column] ?? '') && !isPlainMemo(text, cellOf(row, columns.payer))
  })
  return (
    index >= 0 &&
    unknownText(`${columnName(index)} ${names[index] ?? ''}`.trim().toWellFormed(), cellOf(row, index).slice(0, 30).toWellFormed())
  )
}

const firstReason = (...checks: (LocalizedText | false)[]) => checks.find((reason) => reason !== false)

/** Reads one row. @param correction replaces the date, the payer and the amount; every check still applies */
export function readTransaction(table: Table, row: Row, hints: DirectionHints, correction: Correction | undefined): Transaction {
  const { columns } = table
  const date = correction?.on ?? parseDate(cellOf(row, columns.date).replace(/^(20\d{6}) ?\d\d:?\d\d:?\d\d$/, '$1'))
  const on = date?.length === 10 ? date : undefined
  const amountText = compact(cellOf(row, creditColumn(table)))
  const [credit, debit] = [correction?.fen ?? readFen(table, row, creditColumn(table)), readFen(table, row, columns.debit)]
  const direction = readDirection(table, row, hints)
  const isDebitOnly = debit !== undefined && (credit === undefined ? isBlank(amountText) : credit === 0)
  const amount = isDebitOnly ? debit : credit
  const fen = amount !== undefined && (isDebitOnly || direction === 'out') ? -Math.abs(amount) : amount
  const statuses = [...columns.statuses.map((column) => compact(cellOf(row, column))), /\((已[^)]*)/.exec(amountText)?.[1] ?? '']
  const outcomes = columns.outcomes.map((column) => readOutcome(table, row, column))
  const unknown = [...statuses, ...outcomes].find((status) => !isBlank(status) && !success.test(status))
  const refundedFen = readRefund(table, row, statuses, fen ?? 0)
  const flag = cellOf(row, columns.reversal)
  const isFlagged = !isBlank(flag) && parseYesNo(flag) !== false && !/^(正常|未)/.test(flag)
  const isNegativeCredit = (credit ?? 0) < 0 && (columns.credit >= 0 || /^(贷|收)/.test(cellOf(row, columns.direction)))
  const isReversal = isFlagged || isNegativeCredit || mentionsReversal(table, row)
  return {
    table,
    row,
    on,
    time: readTime(row, columns.date, false) ?? readTime(row, columns.time, columns.time !== columns.date),
    referenceHash: hashReference(cellOf(row, columns.reference)),
    payer: readPayer(correction?.payer ?? cellOf(row, columns.payer)),
    payee: readPayer(cellOf(row, columns.payee)),
    memo: readMemo(table, row),
    fen,
    refundedFen,
    balance: readFen(table, row, columns.balance),
    isReversal,
    keepsPosition: (credit ?? 0) > 0 && englishOut.test(compact(cellOf(row, columns.direction))),
    isUncounted: statuses.some(isFailure) || isForeign(table, row),
    leftOut: firstReason(
      [...statuses, ...outcomes].some(isFailure) && reasons.failed,
      isForeign(table, row) && reasons.currency,
      direction === 'neutral' && reasons.neutral,
      /^(活期|存款|账户|批量|季度){0,2}(结息|利息)(收入|存入|入账)?$/.test(cellOf(row, columns.kind)) && reasons.interest,
      on === undefined && reasons.date,
      fen === undefined && reasons.amount,
      refundedFen > 0 && refundedFen >= (fen ?? 0) && reasons.refunded,
    ),
    doubt: firstReason(
      table.isJournal && reasons.journal,
      refundedFen > 0 && partlyRefunded(refundedFen),
      isReversal && reasons.reversal,
      unknown !== undefined && unknownStatus(unknown.slice(0, 30).toWellFormed()),
      direction === undefined && reasons.direction,
      Boolean(credit && debit) && reasons.bothSides,
      // An amount such as 1,200.00 without quotation marks moves the cells after it.
      row.cells.length > table.names.length && /^\d+(\.\d+)?$/.test(cellOf(row, creditColumn(table) + 1)) && reasons.shifted,
      row.problems !== undefined && reasons.shifted,
      (table.sheet.hidden || row.hidden === true) && reasons.hidden,
      (fen ?? 0) > 0 && findUnknownText(table, row),
    ),
  }
}
