/** Reads and writes the columns that name the area above each unit, such as 乡镇 beside 村. */
import type { FormColumn } from '#contract/data/reporting'
import { isBlank } from '#modules/administration/imports'
import { levelOf } from './formLayout.ts'
import type { FormSheet } from './formSheet.ts'
import type { FormTable, TableRow } from './formTable.ts'
import { headingSeparator } from './headings.ts'
import { namesArea, placeOf } from './matchRows.ts'
import { textOf } from './writeFigures.ts'

interface ParentColumns {
  /** Returns the areas that a row stands under, except that of the whole form. */
  read(line: number): string[]
  /** Writes a unit's areas into the empty cells of its row. */
  write(line: number, unit: TableRow): void
}

const levels = ['township', 'county', 'prefecture'] as const

/** Finds the parent columns by their headings, or else by the areas written in them. @param lines the rows for units, in ascending order */
export function findParentColumns(
  sheet: FormSheet,
  columns: readonly FormColumn[],
  lines: readonly number[],
  { rows, scope }: FormTable,
): ParentColumns {
  const unitColumn = Math.max(
    0,
    columns.findIndex(({ kind }) => kind === 'UNIT'),
  )
  function textAt(line: number, column: number): string {
    const text = textOf(sheet.cell(line, column))
    return isBlank(text) || /^(同上|〃|[.…]+)$/.test(text) ? '' : text
  }
  const known = levels.map((level) => ({ level, names: [...new Set(rows.flatMap(({ areas }) => areas[level] ?? []))] }))
  const parents = columns.flatMap(({ heading, kind }, column) => {
    if (kind !== 'KEPT' || heading === columns[unitColumn]?.heading) return []
    const labelled = lines.filter((line) => textAt(line, column))
    const checks = column < unitColumn ? labelled.map((line) => namesArea(textAt(line, column))) : []
    const level =
      levels.find((each) => each === levelOf(heading.split(headingSeparator).at(-1) ?? '')) ??
      known.find(({ names }) => checks.some((check) => names.some(check)))?.level
    const end = lines.findLast((line) => textAt(line, column) || textAt(line, unitColumn)) ?? 0
    return level ? { column, level, labelled, end } : []
  })
  return {
    read: (line) =>
      parents.flatMap(({ column, labelled, end }) => {
        if (sheet.cell(line, column).master === sheet.cell(line, unitColumn).master) return []
        // An area that is written once and not merged also applies to the rows below it.
        const above = line <= end ? labelled.findLast((each) => each < line) : undefined
        const text = textAt(line, column) || (above && !sheet.cell(above, column).isMerged ? textAt(above, column) : '')
        return text === '' || placeOf(text) === placeOf(scope) ? [] : text
      }),
    write(line, { areas }) {
      for (const { column, level } of parents)
        if (textAt(line, column) === '' && !sheet.cell(line, column).master.formula) sheet.write(line, column, areas[level] ?? '—')
    },
  }
}
