/** Cuts a sheet into tables. A header may be repeated on each page, or change where another export was pasted below. */
import { compact, isBlank, parseAmount, type Row, type Sheet } from '#modules/administration/imports'
import { listMissing, readHeader, type StatementHeader } from './columns.ts'

export interface Table extends StatementHeader {
  sheet: Sheet
  rows: Row[]
  /** The unit and the currency that a title above the header states, or ''. */
  unit: string
  currency: string
  /** It seems to come from the holder's own books, where 借 and 贷 mean the opposite of a bank's. */
  isJournal: boolean
}

export interface Layout {
  tables: Table[]
  /** Titles, account details, totals and notes, each with the table above it. */
  remarks: { row: Row; table: Table | undefined }[]
  /** Rows that look like transactions, but have no usable header above them. */
  orphans: Row[]
  /** Rows of wrapped text, each with the transaction above it. */
  continuations: { row: Row; owner: Row }[]
  /** The required columns that the most complete header lacks. */
  missing: string[]
}

/** Returns a cell without the mark that makes Excel keep it as text. */
export const cellOf = ({ cells }: Row, column: number): string => (cells[column] ?? '').slice(0, 500).replace(/^['`]/, '')

/** Returns the start of a row as one text. */
export const textOf = ({ cells }: Row): string => cells.filter(Boolean).join(' ').slice(0, 300).toWellFormed()

const totalLabel = /^.{0,6}(合计|总计|小计|累计|笔数|打印|期[初末]余额|承前|上期结[转余]|total)/i

function isTransaction(row: Row, { columns: { date, payer, credit, debit, amount } }: Table): boolean {
  const [day, name] = [cellOf(row, date), compact(cellOf(row, payer))]
  const amounts = [credit, debit, amount].map((column) => cellOf(row, column)).filter((text) => !isBlank(text))
  if (/^\d{4}[^计]*$/.test(day)) return !/^(本.)?[合小总]计$/.test(name) && (amounts.length > 0 || !isBlank(name))
  if (row.cells.some((cell) => totalLabel.test(compact(cell))) || /^\D+[:：]/.test(day)) return false
  return amounts.some((text) => parseAmount(text) !== undefined) || (!isBlank(name) && (amounts.length > 0 || /\d/.test(day)))
}

const footerLabel =
  /^[-#*=]*((本.|收入|支出|借方|贷方)?[合总小累]计|[第共]\d+(\/\d+)?[页笔条]|打印|导出|制表|复核|审核|期[初末]|承前|温馨提示|以下空白|total|page)/i

/** Detects wrapped text: a row with words, but without an amount or a day of its own. */
function continues(row: Row, owner: Row, { columns: { date, payer, credit, debit, amount } }: Table): boolean {
  if ([credit, debit, amount].some((column) => !isBlank(cellOf(row, column)))) return false
  const day = cellOf(row, date)
  const hasNoDay = isBlank(day) || /^\d\d?:[\d:]+$/.test(day) || (day === cellOf(owner, date) && isBlank(cellOf(row, payer)))
  if (!hasNoDay) return false
  const text = compact(textOf(row))
  const isTitle = /单位:|币[种别]|货币|明细|对账单/.test(text) || journalWords.test(text)
  return /\p{L}/u.test(text) && !isTitle && !footerLabel.test(text)
}

const startsWithDate = (cell: string) => /^20\d\d[-/.年]?[01]?\d[-/.月]?\d\d?(日|\s|$)/.test(cell)

const journalWords = /日记[账帐]|(存款|现金|党费)(明细)?[账帐](?![户号单])|分类[账帐]|序时[账帐]|科目|凭证字|记账凭证/

/** Assigns every row of a sheet to a header, a table, the remarks or the orphans. */
export function findTables(sheet: Sheet): Layout {
  const layout: Layout = { tables: [], remarks: [], orphans: [], continuations: [], missing: listMissing() }
  const merges = Map.groupBy(sheet.merges, ({ top }) => top)
  const stated = { unit: '', currency: '' }
  let hasJournalTitle = journalWords.test(sheet.name)
  let table: Table | undefined
  let owner: Row | undefined
  for (const [index, row] of sheet.rows.entries()) {
    if (row.line <= (table?.lastLine ?? 0)) continue
    const rows = sheet.rows.slice(index, index + 3)
    const header = readHeader({ ...sheet, rows, merges: rows.flatMap(({ line }) => merges.get(line) ?? []) })
    if (header !== undefined) {
      const missing = listMissing(header.columns)
      if (missing.length < layout.missing.length) layout.missing = missing
      const names = header.names.join()
      const isJournal = (hasJournalTitle || journalWords.test(names)) && /[借贷]|方向/.test(names)
      table = missing.length === 0 ? { ...header, ...stated, isJournal, sheet, rows: [] } : undefined
      if (table === undefined) layout.remarks.push({ row, table })
      else layout.tables.push(table)
    } else if (table !== undefined && owner !== undefined && continues(row, owner, table)) layout.continuations.push({ row, owner })
    else if (table !== undefined && isTransaction(row, table)) {
      table.rows.push(row)
      owner = row
    } else if (row.cells.length > 2 && row.cells.some(startsWithDate) && !/日期|时间|[合小总]计/.test(textOf(row))) layout.orphans.push(row)
    else {
      const text = row.cells.filter(Boolean).map(compact).join(' ').slice(0, 300)
      hasJournalTitle ||= journalWords.test(text)
      stated.unit = /单位[: ]+(?:人民币)?([万千]?元|分)(?!\p{L})/u.exec(text)?.[1] ?? stated.unit
      stated.currency = /(?:币种|币别|货币)[: ]+\[?(人民币|\p{Script=Han}{1,4}[元币镑铢盾]|[A-Z]{3})/u.exec(text)?.[1] ?? stated.currency
      layout.remarks.push({ row, table })
    }
  }
  return layout
}
