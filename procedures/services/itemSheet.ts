/**
 * Excel export and import of service items, in one shared format. The first sheet has a row per item. Each list has its own sheet, whose
 * rows refer to an item by code. English text is in the last columns and defaults to the Chinese text.
 */
import type { LocalizedText } from '#rules'
import { type Cell, plainHead, textIn } from '../engine/sheet.ts'
import type { Item } from './item.ts'
import {
  codeElement,
  type Element,
  entriesOf,
  flag,
  type Part,
  partNames,
  parts,
  saidOf,
  sentence,
  versionElement,
} from './itemElements.ts'

/** A row of any sheet. `cells` is indexed by column key and omits empty cells. */
export interface ItemRow {
  part: Part
  /** The row number shown in Excel. */
  line: number
  cells: Record<string, string>
}

/** A validation error and its location. `column` is the header, or empty if the error concerns the entire row. */
export interface Fault {
  part: Part
  line: number
  column: string
  says: LocalizedText
}

/** An item without its version number and start date. */
export type Content = Omit<Item, 'version' | 'from'>

const elementsOf = (part: Part): readonly Element[] => [codeElement, ...parts[part].elements, ...(part === 'item' ? [versionElement] : [])]

/** Returns a sheet's columns in order. `ofItem` shows the item's name to readers and is ignored on import. */
export function columnsOf(part: Part): { key: string; head: string; isWide: boolean }[] {
  const all = elementsOf(part)
  const columns = [
    ...all.map(({ key, head, kind }) => ({ key, head: head.zh, isWide: kind === sentence || /basis|options/.test(key) })),
    ...all.flatMap(({ key, head, kind }) => (kind === sentence ? { key: `${key}.en`, head: `${head.zh}（英文）`, isWide: true } : [])),
  ]
  return part === 'item' ? columns : columns.toSpliced(1, 0, { key: 'ofItem', head: '所属事项', isWide: true })
}

/** Returns an item's rows for one sheet, without row numbers. */
export const rowsOfPart = (item: Item, part: Part): ItemRow[] =>
  entriesOf(item, part).map((entry) => {
    const cells: Record<string, string> = { code: item.code, ...(part !== 'item' && { ofItem: item.name.zh }) }
    for (const element of elementsOf(part)) {
      const said = saidOf(entry, element)
      if (said !== undefined) cells[element.key] = said.zh
      if (said !== undefined && element.kind === sentence) cells[`${element.key}.en`] = said.en
    }
    return { part, line: 0, cells }
  })

export const rowsOf = (item: Item): ItemRow[] => partNames.flatMap((part) => rowsOfPart(item, part))

/** Describes the allowed values, one line per column, for the help sheet 说明. */
export const whatMayStand = (): string[] =>
  partNames.flatMap((part) =>
    parts[part].elements.flatMap(({ head, kind, needed }) =>
      kind === sentence ? [] : `${parts[part].name.zh} · ${head.zh}${needed === true ? '（必填）' : ''}：${kind.may.zh}`,
    ),
  )

/**
 * Reads the rows below each sheet's header row. Ignores unknown sheets and columns.
 * @returns `lacks`: missing sheets and columns. Treating them as empty would remove documents or fees from every item.
 */
export function rowsIn(book: readonly { sheet: string; data: readonly (readonly Cell[])[] }[]): { rows: ItemRow[]; lacks: string[] } {
  const lacks: string[] = []
  const rows = partNames.flatMap((part) => {
    const name = parts[part].name.zh
    const texts = book.find(({ sheet }) => sheet.trim() === name)?.data.map((row) => row.map((cell) => textIn(cell).replaceAll('\r', '')))
    const top = texts?.findIndex((row) => row.map(plainHead).includes(codeElement.head.zh)) ?? -1
    const heads = texts?.[top]?.map(plainHead)
    if (texts === undefined || heads === undefined) {
      lacks.push(name)
      return []
    }
    const columns = columnsOf(part).flatMap(({ key, head }) => (key === 'ofItem' ? [] : { key, head, at: heads.indexOf(plainHead(head)) }))
    // Workbooks of earlier releases have no column for the rates.
    lacks.push(...columns.flatMap(({ key, head, at }) => (at < 0 && key !== 'fee.rates' ? `${name} · ${head}` : [])))
    return texts.flatMap((row, n) => {
      const cells = columns.flatMap(({ key, at }) => (row[at] ? [[key, row[at]] as const] : []))
      return n <= top || cells.length === 0 ? [] : { part, line: n + 1, cells: Object.fromEntries(cells) }
    })
  })
  return { rows, lacks }
}

/**
 * Groups rows by item. Skips list rows whose item is not in the first sheet, so that users can import a subset by deleting rows only there.
 */
export const byItem = (rows: readonly ItemRow[]): ItemRow[][] =>
  [...Map.groupBy(rows, ({ cells }) => cells['code'] ?? '')].flatMap(([code, own]) =>
    code === '' || own.some(({ part }) => part === 'item') ? [own] : [],
  )

/** Splits rows into batches that each fit in one request. An item's rows stay together. */
export function itemsInParts(items: readonly (readonly ItemRow[])[], mostItems: number, mostRows: number): ItemRow[][] {
  const all: { count: number; rows: ItemRow[] }[] = []
  for (const rows of items) {
    let last = all.at(-1)
    if (last === undefined || last.count === mostItems || last.rows.length + rows.length > mostRows)
      all.push((last = { count: 0, rows: [] }))
    last.count += 1
    last.rows.push(...rows)
  }
  return all.map(({ rows }) => rows)
}

const mustBeFilled = { zh: '这一格要填。', en: 'This cell must be filled in.' }
const twice = { zh: '和上面的一行重复了。', en: 'A row above says the same.' }

function entryIn({ part, line, cells }: ItemRow, faults: Fault[]): Record<string, unknown> {
  const entry: Record<string, unknown> = {}
  for (const { key, head, kind, needed } of elementsOf(part)) {
    const wrong = (says: LocalizedText) => faults.push({ part, line, column: head.zh, says })
    const text = kind === flag && cells[key] === '否' ? '' : (cells[key] ?? '')
    if (text === '') {
      if (needed === true || (needed !== undefined && Object.keys(cells).some((other) => other.startsWith(`${needed}.`))))
        wrong(mustBeFilled)
      continue
    }
    const [read, en] = [kind.read(text), kind.read(cells[`${key}.en`] || text)]
    if (read === undefined || en === undefined) {
      const shown = text.slice(0, 20)
      wrong({ zh: `“${shown}”不能用。这里填：${kind.may.zh}。`, en: `“${shown}” will not do. It takes: ${kind.may.en}.` })
      continue
    }
    const value = kind === sentence ? { zh: read, en } : read
    const [name = '', inner] = key.split('.')
    entry[name] = inner === undefined ? value : { ...(entry[name] as object | undefined), [inner]: value }
  }
  return entry
}

/**
 * Parses the rows of one item. Checks only the structure, so lint the result afterwards.
 * @returns `version`: the exported version, if the sheet has one
 */
export function itemIn(rows: readonly ItemRow[]): { content: Content; version: number | undefined } | { faults: Fault[] } {
  const faults: Fault[] = []
  const entries = (part: Part) => {
    const first = part === 'item' ? codeElement : parts[part].elements[0]
    const seen = new Set<string | undefined>()
    return rows
      .filter((row) => row.part === part)
      .map((row) => {
        const name = row.cells[first.key]
        if (name !== undefined && seen.has(name)) faults.push({ part, line: row.line, column: first.head.zh, says: twice })
        seen.add(name)
        const { code, ...entry } = entryIn(row, faults)
        return part === 'item' ? { code, ...entry } : entry
      })
  }
  const [{ version, ...own } = {}] = entries('item')
  const [conditions, situations, papers, questions] = [
    entries('conditions'),
    entries('situations'),
    entries('papers'),
    entries('questions'),
  ]
  if (faults.length > 0) return { faults }
  const content = {
    ...own,
    conditions,
    papers,
    ...(situations.length > 0 && { situations: Object.fromEntries(situations.map(({ key, says }) => [key, says])) }),
    ...(questions.length > 0 && { questions: Object.fromEntries(questions.map(({ key, ...question }) => [key, question])) }),
  }
  return { content: content as unknown as Content, version: version as number | undefined }
}

/** Finds the cell for a lint path such as `promised`, `papers.2.basis` or `questions.income`. */
export function placeOf(rows: readonly ItemRow[], field: string): Omit<Fault, 'says'> {
  const [first = '', which, ...rest] = field.split('.')
  const listed = rows.filter(({ part }) => part === first)
  const inList = listed.find(({ cells }) => which !== undefined && cells['key'] === which) ?? listed[Number(which ?? listed.length - 1)]
  const { part, line } = inList ?? rows.find((row) => row.part === 'item') ?? { part: 'item', line: 0 }
  const path = `${inList === undefined ? field : rest.join('.')}.`
  const all = elementsOf(part)
  const element = all.find(({ key }) => path.startsWith(`${key}.`)) ?? all.find(({ key }) => key.startsWith(path))
  return { part, line, column: element?.head.zh ?? '' }
}

/**
 * Formats an error with its location: “申请材料”表第3行“依据”：…. Sheet names and headers stay Chinese in both languages, to match the
 * workbook.
 */
export const faultInWords = ({ part, line, column, says }: Fault): LocalizedText => ({
  zh: `“${parts[part].name.zh}”表第${line}行${column && `“${column}”`}：${says.zh}`,
  en: `Sheet ${parts[part].name.zh}, row ${line}${column && `, ${column}`}: ${says.en}`,
})
