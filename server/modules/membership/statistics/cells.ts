/** Parses national roster fields from spreadsheet cells into stored values, and formats them for display. */
import { type NationalItem, nationalItems, type putNationalRoster } from '#contract/membership/national'
import type { BodyOf } from '#contract/operation'
import { type Context, defineSingleHook, type LocalizedText, type Node, validationError } from '#platform'
import { checkIdentityNumber, dayOf, maskIdentity, maskPhone } from '#rules'
import { vocabularies } from './itemTypes.ts'
import { parseReleasedCell } from './releasedCells.ts'

/** Normalized values: codes, dates as YYYY-MM-DD (in a sheet also YYYY-MM), and '' for an empty cell. */
export type RosterValues = Record<NationalItem, string>

export interface SheetRow {
  sheet?: string
  line: number
  /** The fields that have a column. A value that cannot be parsed keeps its original text, and `unread` lists its field. */
  values: Partial<RosterValues>
  unread: NationalItem[]
  /** The cell says only 研究生, which covers both degrees. */
  isDegreeUnknown?: true
  /** The branch that the row named when it was uploaded. */
  branchId?: string | undefined
}

/** The readers of the roster import, so that a file means the same in the comparison as in the import. */
interface RosterReader {
  /** @param today YYYY-MM-DD in Asia/Shanghai */
  readCells(texts: Partial<RosterValues>, today: string): Omit<SheetRow, 'line'>
  /** Loads a function that gives the id of the only branch with a name, at or below the node. */
  loadBranchFinder(ctx: Context, node: Node): Promise<(name: string) => string | undefined>
}

export const rosterReaderHook = defineSingleHook<RosterReader>('statistics.rosterReader')

/** Returns the readers that the imports module provides. */
export function getRosterReader(ctx: Context): RosterReader {
  const reader = ctx.hooks.find(rosterReaderHook)
  if (reader === undefined) throw new Error('the statistics module needs the imports module to read a roster')
  return reader
}

/** Parses the rows of an uploaded spreadsheet. @throws DomainError INVALID if the name or identity number column is missing */
export function parseRosterSheet(ctx: Context, { items, rows }: BodyOf<typeof putNationalRoster>): SheetRow[] {
  if (!items.includes('name') || !items.includes('identityNumber'))
    throw validationError(
      'INVALID',
      'body.items',
      '表格须包含“姓名”和“公民身份号码”两列',
      'the sheet needs columns for name and identity number',
    )
  const [reader, today] = [getRosterReader(ctx), dayOf(ctx.now)]
  return rows.map(({ line, cells }) => {
    const texts = cells.split('\t').map((text) => text.trim())
    const read = reader.readCells(Object.fromEntries(items.map((item, n) => [item, texts[n] ?? ''])), today)
    // The import's readers decide only the cells that the release refused.
    const released = new Map(items.map((item, n) => [item, parseReleasedCell(item, texts[n] ?? '')]))
    const values: SheetRow['values'] = Object.fromEntries(items.map((item) => [item, released.get(item) ?? read.values[item] ?? '']))
    if (released.get('phone') === undefined && read.values.landline) values.landline ||= read.values.landline
    return { ...read, line, values, unread: items.filter((item) => released.get(item) === undefined && read.unread.includes(item)) }
  })
}

/**
 * Returns the reason why an identity number cannot be used for a new member. Numbers ending in 000 are rejected: Excel keeps only 15
 * digits, and one in eleven such damaged numbers still passes the checksum.
 */
export function findIdentityNumberProblem(number: string): LocalizedText | undefined {
  if (/E\+?\d+$|^\d{15}000$/.test(number))
    return {
      zh: '身份证号后三位已被Excel改写。请将该列设为“文本”后重新录入；号码确以000结尾的，请在“党员”中登记。',
      en: 'Excel altered the last three digits of the identity number. Format the column as text and re-enter it. If it does end in 000, register the member manually.',
    }
  if (number.includes('*'))
    return { zh: '身份证号不完整，请填写完整的18位。', en: 'The identity number is masked; enter all 18 characters.' }
  const verdict = checkIdentityNumber(number)
  return verdict.ok ? undefined : verdict.reason
}

/** Formats a value for display: codes become labels, and identity and mobile numbers are masked. */
export function formatItemValue(item: NationalItem, value: string): LocalizedText {
  const codes = vocabularies[item]
  if (codes?.includes(value) === true) return codes.words[value] ?? { zh: value, en: value }
  const text = item === 'identityNumber' && !value.includes('E+') ? maskIdentity(value) : item === 'phone' ? maskPhone(value) : value
  return { zh: text, en: text }
}

export const formatItemNames = (items: readonly NationalItem[]): LocalizedText => ({
  zh: items.map((item) => nationalItems.words[item].zh).join('、'),
  en: items.map((item) => nationalItems.words[item].en).join(', '),
})
