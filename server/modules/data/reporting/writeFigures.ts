/** Writes figures into the cells of a form. A formula is never replaced, and an entry never silently. */
import type { FormColumn, FormNotice } from '#contract/data/reporting'
import { columnName, isBlank } from '#modules/administration/imports'
import { loadHucre } from '#platform'
import { type FormCell, type FormSheet, setValue } from './formSheet.ts'
import type { FormTable, TableRow } from './formTable.ts'

/** Returns the text of a cell, or of the merged range that it lies in. */
export function textOf({ master: { value, style } }: FormCell): string {
  const [{ formatValue, isDateFormat }, format = ''] = [loadHucre(), style?.numFmt]
  return typeof value === 'number' && isDateFormat(format) ? formatValue(value, format) : String(value ?? '').trim()
}

const decimalsOf = (format: string) => /\.(0+)/.exec(format)?.[1]?.length ?? 0

/** Adds decimals where two would show a small amount in a large unit as 0.00. */
function formatFor(value: string | number, format = 'General'): string {
  if (typeof value === 'string' || value === 0 || !format.endsWith('.00')) return format
  return format + '0'.repeat(Math.min(8, Math.max(0, Math.ceil(-Math.log10(2 * Math.abs(value))) - 2)))
}

/** Returns a cell as the preview shows it. A formula without a result is shown as written. */
export function previewText(cell: FormCell): string {
  const { value, formula, style } = cell.master
  const format = style?.numFmt ?? ''
  if (formula && value === null && cell.master === cell.content) return `=${formula}`
  if (typeof value !== 'number' || !/^(#,##)?0(\.0{1,10})?%?$/.test(format)) return textOf(cell)
  const digits = decimalsOf(format)
  return value.toLocaleString('en-US', {
    style: format.endsWith('%') ? 'percent' : 'decimal',
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  })
}

/** Computes a sum over plain cells of the formula's own column. Other formulas are computed when the file is opened. */
function sumOf(sheet: FormSheet, { content, column }: FormCell): number | undefined {
  const [, letters, first, last] = /^SUM\(([A-Z]+)(\d+):\1(\d+)\)$/.exec(content.formula?.replaceAll('$', '') ?? '') ?? []
  if (letters !== columnName(column)) return undefined
  let sum = 0
  for (let line = Number(first); line <= Math.min(Number(last), sheet.lastLine); line += 1) {
    const cell = sheet.find(line, column)
    if (cell?.formula) return undefined
    if (typeof cell?.value === 'number' && sheet.cell(line, column).master === cell) sum += cell.value
  }
  return Number(sum.toPrecision(14))
}

const outcomes = {
  replaced: { zh: '原有内容已替换，如需保留请勾选“保留已填内容”', en: 'Entries were replaced. To keep them, tick “Keep entries”' },
  kept: { zh: '原有内容已保留，平台合计不随之改变，请核对', en: 'Entries were kept, and do not change the platform’s total. Check them' },
  formula: { zh: '公式已保留，请与括号内的平台数字核对', en: 'Formulas were kept. Compare them with the platform’s figures in brackets' },
  merged: { zh: '合并单元格未予填写，请取消合并后重新上传', en: 'Merged cells were not filled. Unmerge them and upload the form again' },
}
type Outcome = [kind: keyof typeof outcomes, detail: string]

function writeCell(
  sheet: FormSheet,
  cell: FormCell,
  value: string | number,
  format: string | undefined,
  keepsEntries: boolean,
): Outcome | undefined {
  const { content } = cell
  if (cell.master !== content) return ['merged', cell.address]
  const before = previewText(cell)
  const isSame = (other: unknown) => other === value || Math.abs(Number(other) - Number(value)) < 1e-10
  // Cells share their style objects, so the style is replaced and not changed.
  const style = { ...content.style, numFmt: formatFor(value, format) }
  if (content.formula) {
    const result = sumOf(sheet, cell)
    if (result !== undefined) Object.assign(content, { style, value: result, formulaResult: result })
    return isSame(result) ? undefined : ['formula', `${cell.address} (${typeof value === 'number' ? Number(value.toFixed(6)) : value})`]
  }
  const differs = before !== '' && !isSame(content.value)
  // A text in place of a figure only says that there is none.
  if (differs && (keepsEntries || typeof value === 'string')) return isBlank(before) ? undefined : ['kept', `${cell.address} ${before}`]
  setValue(content, value)
  content.style = style
  return differs ? ['replaced', `${cell.address} ${before} → ${previewText(cell)}`] : undefined
}

/** @param rows the cells by row number, with the total last */
export function writeFigures(
  sheet: FormSheet,
  rows: ReadonlyMap<number, TableRow['cells']>,
  columns: readonly FormColumn[],
  { formats }: FormTable,
): FormNotice[] {
  return columns.flatMap(({ kind, keepsEntries }, column) => {
    if (kind !== 'METRIC' && kind !== 'ASKED') return []
    const results = [...rows].map(([line, cells]): Outcome | undefined => {
      const [cell, value] = [sheet.cell(line, column), cells.get(column)]
      if (value !== undefined) return writeCell(sheet, cell, value, formats.get(column), keepsEntries === true)
      return cell.master !== cell.content || isBlank(textOf(cell)) ? undefined : ['kept', `${cell.address} ${previewText(cell)}`]
    })
    const groups = Map.groupBy(
      results.filter((each) => each !== undefined),
      ([outcome]) => outcomes[outcome],
    )
    return [...groups].map(([{ zh, en }, found]) => {
      const list =
        found
          .slice(0, 10)
          .map(([, detail]) => detail)
          .join('; ') + (found.length > 10 ? ` … (${found.length})` : '')
      return { column, message: { zh: `${zh}：${list}`, en: `${en}: ${list}` } }
    })
  })
}
