/** Reads delimited text. The delimiter is a comma, a tab, a semicolon or a bar. */
import { Readable } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { CsvError, parse } from 'csv-parse'
import { isYearDotOne } from './numbers.ts'
import { cleanText, fileError, limitExceeded, limits, type WorkbookBuilder } from './workbook.ts'

const delimiters = [',', '\t', ';', '|', '，']

/**
 * Picks the delimiter with the highest score: its most common count per line, times the number of lines with that count. Title lines
 * do not affect the result.
 */
function detectDelimiter(text: string): string {
  const lines = text
    .slice(0, 64 * 1024)
    .replaceAll(/"[^"]*"/g, '')
    .split(/[\r\n]+/, 50)
  const scores = delimiters.map((delimiter) => {
    const counts = lines.map((line) => line.split(delimiter).length - 1)
    return Math.max(...counts.map((count) => count * counts.filter((other) => other === count).length ** 2))
  })
  return delimiters[scores.indexOf(Math.max(...scores))] ?? ','
}

/** Counts lines that have a value, so that too long a file is refused before it is parsed. */
function countRows(text: string): number {
  let count = 0
  let quoted = false
  let hasValue = false
  for (let at = 0; at < text.length; at++) {
    const character = text[at]
    if (character === '"') quoted = !quoted
    else if (character === '\n' || character === '\r') hasValue &&= quoted
    else if (!hasValue && !',\t;| '.includes(character ?? '')) {
      hasValue = true
      count++
    }
  }
  return count
}

async function* inChunks(text: string): AsyncIterable<Buffer> {
  const bytes = Buffer.from(text)
  for (let at = 0; at < bytes.length; at += 64 * 1024) {
    yield bytes.subarray(at, at + 64 * 1024)
    await setImmediate()
  }
}

const unmatchedQuote = (line: number): Error =>
  fileError(
    `第 ${line} 行的引号不成对，请修改后重新上传。`,
    `Row ${line} has an unmatched quotation mark. Correct it and upload the file again.`,
  )

/**
 * Detects a cell that contains whole rows. Two stray quotation marks in one column are valid CSV, and turn the rows between them into
 * one cell.
 */
function holdsWholeRows(cell: string, column: number, width: number, delimiter: string): boolean {
  if (width < 3 || !cell.includes('\n')) return false
  const counts = cell.split('\n').map((part) => part.split(delimiter).length)
  return counts.every((count, n) => count === (n === 0 ? width - column : n === counts.length - 1 ? column + 1 : width))
}

export async function readCsv(content: string, name: string, builder: WorkbookBuilder): Promise<void> {
  const [directive = '', declared] = /^"?sep=(.)"?\r?\n/i.exec(content) ?? []
  const text = content.slice(directive.length)
  if (countRows(text) > limits.rows) throw limitExceeded('rows')
  const delimiter = declared ?? detectDelimiter(text)
  // Empty lines at the end are common after Excel, and slow to parse by the million.
  let end = text.length
  while (end > 0 && `${delimiter}\r\n`.includes(text[end - 1] ?? '')) end--
  // A file that has 1985.10 has not been through Excel as numbers, so its 1985.1 is January.
  const keepsZeros = /(?<![\d.])(19|20)\d\d\.10(?![\d.])/.test(text)
  const sheet = builder.addSheet(name)
  const parser = parse({
    delimiter,
    record_delimiter: ['\r\n', '\n', '\r'],
    relax_column_count: true,
    relax_quotes: true,
    ltrim: delimiter !== '\t',
    // Everything beyond the last allowed column stays one value, which the builder refuses.
    ignore_last_delimiters: limits.columns + 1,
  })
  let line = 0
  try {
    for await (const record of Readable.from(inChunks(text.slice(0, end))).pipe(parser) as AsyncIterable<string[]>) {
      if (++line > 1_048_576) throw limitExceeded('rows')
      record.forEach((raw, column) => {
        if (column === limits.columns && raw.replaceAll(delimiter, '') === '') return
        if (holdsWholeRows(raw, column, record.length, delimiter)) throw unmatchedQuote(line)
        // Exports write ="0123" to keep Excel from reading a number.
        const value = cleanText(raw.startsWith('="') && raw.endsWith('"') ? raw.slice(2, -1) : raw)
        const row = builder.setCell(sheet, line, column, value)
        if (row !== undefined && !keepsZeros && isYearDotOne(value)) (row.ambiguous ??= []).push(column)
      })
    }
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    throw unmatchedQuote(parser.info.records + 1)
  }
}
