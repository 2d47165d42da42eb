/** Reads delimited text. The delimiter is a comma, a tab, a semicolon or a bar. */
import { pipeline } from 'node:stream/promises'
import { setImmediate } from 'node:timers/promises'
import { CsvError, type Options, parse } from 'csv-parse'
import { rowError } from './cells.ts'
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

async function* inChunks(bytes: Buffer): AsyncIterable<Buffer> {
  for (let at = 0; at < bytes.length; at += 64 * 1024) {
    yield bytes.subarray(at, at + 64 * 1024)
    await setImmediate()
  }
}

/** The parser starts again after each row with an unmatched quotation mark, so their number is limited. */
const maxUnmatchedQuotes = 20

const quoteProblem = rowError(
  null,
  '该行的引号不成对，各列可能错位。请点“修改”核对后保存。',
  'This row has an unmatched quotation mark, so its columns may have shifted. Open it, check it and save it.',
)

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
  if (!cell.includes('\n')) return false
  // The parser keeps the opening mark when the next one turns out to open another cell.
  if (cell.startsWith('"') && (cell.includes(`${delimiter}"`) || /\n"[^"]*"$/.test(cell)) && cell.split('"').length % 2 === 0) return true
  const counts = cell.split('\n').map((part) => part.split(delimiter).length)
  return width > 2 && counts.every((count, n) => count === (n === 0 ? width - column : n === counts.length - 1 ? column + 1 : width))
}

/** Reads records up to the first that has an unmatched quotation mark. @returns the bytes from that record on */
async function readValidRecords(
  bytes: Buffer,
  options: Options & { delimiter: string },
  addRow: (record: string[]) => void,
): Promise<Buffer> {
  let read = 0
  const parser = parse({
    ...options,
    on_record(record: string[], context) {
      if (record.some((raw, column) => holdsWholeRows(raw, column, record.length, options.delimiter)))
        throw new CsvError('CSV_QUOTE_NOT_CLOSED', 'a cell holds whole rows')
      addRow(record)
      read = context.bytes
      return null
    },
  })
  try {
    await pipeline(inChunks(bytes), parser.resume())
    return Buffer.alloc(0)
  } catch (error) {
    if (error instanceof CsvError) return bytes.subarray(read)
    throw error
  }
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
  const options = {
    delimiter,
    record_delimiter: ['\r\n', '\n', '\r'],
    relax_column_count: true,
    relax_quotes: true,
    ltrim: delimiter !== '\t',
    // Everything beyond the last allowed column stays one value, which the builder refuses.
    ignore_last_delimiters: limits.columns + 1,
  }
  let line = 0
  function addRow(record: readonly string[]): void {
    if (++line > 1_048_576) throw limitExceeded('rows')
    record.forEach((raw, column) => {
      if (column === limits.columns && raw.replaceAll(delimiter, '') === '') return
      // Exports write ="0123" to keep Excel from reading a number.
      const value = cleanText(raw.startsWith('="') && raw.endsWith('"') ? raw.slice(2, -1) : raw)
      const row = builder.setCell(sheet, line, column, value)
      if (row !== undefined && !keepsZeros && isYearDotOne(value)) (row.ambiguous ??= []).push(column)
    })
  }
  let rest: Buffer = Buffer.from(text.slice(0, end))
  for (let unmatched = 0; (rest = await readValidRecords(rest, options, addRow)).length > 0; unmatched++) {
    if (unmatched === maxUnmatchedQuotes) throw unmatchedQuote(line + 1)
    const [broken = ''] = /^[^\r\n]*\r?\n?/.exec(rest.toString()) ?? []
    addRow(broken.split(delimiter).map((cell) => cell.trim().replace(/^"(.*)"$/, '$1')))
    Object.assign(sheet.rows.at(-1) ?? {}, { problems: [quoteProblem] })
    rest = rest.subarray(Buffer.byteLength(broken))
  }
}
