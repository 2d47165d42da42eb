/** A roster in a workbook: which column is which item, whatever stands above the heads and in whatever order they come. */
import { mostNationalRows, type NationalItem, nationalItems, otherHeads } from '#contract/national'
import { plainHead, textIn } from '#procedures'
import { word } from '../../shared/i18n.ts'
import { readWorkbook } from '../field/workbook.ts'

export interface RosterSheet {
  items: NationalItem[]
  rows: { line: number; cells: string }[]
}

/** No item is longer, and a row stays within what the platform takes. */
const longestCell = 200

/** A head may explain itself in brackets. */
const isHeadOf = (item: NationalItem, head: string) =>
  [nationalItems.words[item].zh, nationalItems.words[item].en, ...(otherHeads[item] ?? [])].some(
    (name) => plainHead(name) === plainHead(head).replace(/\(.*$/, ''),
  )

const areHeads = (row: readonly string[]) => (['name', 'identityNumber'] as const).every((item) => row.some((head) => isHeadOf(item, head)))

const columnsIn = (heads: readonly string[]) =>
  nationalItems.map((item) => ({ item, at: heads.findIndex((head) => isHeadOf(item, head)) })).filter(({ at }) => at >= 0)

/** @returns a sentence when it is no roster */
export async function readRoster(file: File): Promise<RosterSheet | string> {
  const sheets = (await readWorkbook(file))?.map(({ data }) => data.map((row) => row.map(textIn)))
  if (sheets === undefined) return word('console.registers.notExcel')
  // A cover, or a hidden list of codes, may stand before it.
  const texts = sheets.find((rows) => rows.some(areHeads))
  if (texts === undefined) return word('statistics.national.lacks')
  const top = texts.findIndex(areHeads)
  const columns = columnsIn(texts[top] ?? [])
  const rows = texts
    .map((row, n) => ({
      line: n + 1,
      cells: columns.map(({ at }) => (row[at] ?? '').replaceAll(/\s+/g, ' ').slice(0, longestCell)).join('\t'),
    }))
    .filter(({ line, cells }) => line > top + 1 && cells.trim() !== '')
  if (rows.length === 0) return word('console.registers.noRows')
  if (rows.length > mostNationalRows.compared) return word('statistics.national.tooLong', { most: mostNationalRows.compared })
  return { items: columns.map(({ item }) => item), rows }
}
