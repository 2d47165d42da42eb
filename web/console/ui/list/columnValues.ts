/** Reads the plain values of a row from its columns, for the export and the keyword search. */
import { containsWords } from '#search'
import { withIsoDates } from '../../../shared/dates.ts'
import { withOriginalPlaceNames } from '../../../shared/directory/areas/placeName.ts'
import { translate } from '../../../shared/i18n.ts'
import type { Column, ListColumn } from './tableProps.ts'
import './translations.ts'

export type ExportedRow = (string | number | null)[]

const isPlain = (value: unknown): value is string | number => typeof value === 'string' || typeof value === 'number'

function readValues<Row>({ cell, value, tags, exportAs }: Column<Row>, row: Row): unknown[] {
  if (exportAs) return Object.values(exportAs).map((read) => read(row))
  const main = (value ?? cell)(row)
  return [tags ? [main, ...tags(row)].filter(isPlain).join(' ') : main]
}

const withUnit = (title: string, unit = ''): string => (title.includes(unit) ? title : translate('lists.withUnit', { title, unit }))

/** Returns the headings of an exported file. */
export const listExportTitles = <Row>(columns: readonly ListColumn<Row>[]): string[] =>
  columns.flatMap(({ title, exportUnit, exportAs }) => (exportAs ? Object.keys(exportAs) : [withUnit(title as string, exportUnit)]))

/** Returns a row of an exported file, with ISO dates and registered place names. The dash of an unknown value becomes an empty cell. */
export function listExportValues<Row>(columns: readonly ListColumn<Row>[], row: Row): ExportedRow {
  const values = withIsoDates(() => withOriginalPlaceNames(() => columns.flatMap((column) => readValues(column, row))))
  return values.map((value) => (isPlain(value) && value !== '—' ? value : null))
}

/** Tells whether each word of `keyword` is in a text that the row shows or exports. Dates and place names are as on the page. */
export function matchesKeyword<Row>(columns: readonly Column<Row>[], row: Row, keyword: string): boolean {
  if (keyword === '') return true
  const values = columns.flatMap((column) => [column.cell(row), ...readValues(column, row)])
  return containsWords(values.filter(isPlain).map(String), keyword)
}
