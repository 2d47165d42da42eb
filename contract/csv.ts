/** The CSV writer of the server and the pages. */

type Rows = readonly (readonly (string | number | null)[])[]

interface Dialect {
  /** Text that a spreadsheet would run or change. It gets a leading apostrophe. */
  unsafe?: RegExp
  quotesAll: boolean
}

export const csvDialects = {
  /** A spreadsheet runs formulas, drops leading zeros, rounds long numbers and reads 3 / 5 as a date. */
  spreadsheet: { unsafe: /^(?!-\d+(\.\d+)?$)\s*[=+\-@＝＋－＠]|^(0\d+|\d{12,}|\d+ ?\/ ?\d+)$/, quotesAll: true },
  /** Programs read these files too, so codes stay as they are. */
  openData: { unsafe: /^[=+\-@\t\r＝＋－＠]/, quotesAll: false },
  /** Only for files that a program reads. */
  verbatim: { quotesAll: true },
} as const satisfies Record<string, Dialect>

/** Formats rows that continue a file from `toCsv`. */
export function toCsvLines(rows: Rows, { unsafe, quotesAll }: Dialect): string {
  function format(cell: Rows[number][number]): string {
    const text = typeof cell === 'string' && unsafe?.test(cell) ? `'${cell}` : String(cell ?? '')
    return quotesAll || /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
  }
  return rows.map((row) => `${row.map(format).join(',')}\r\n`).join('')
}

/** Formats rows as CSV. The byte order mark tells Excel and WPS that it is UTF-8. */
export const toCsv = (rows: Rows, dialect: Dialect = csvDialects.spreadsheet): string => `\uFEFF${toCsvLines(rows, dialect)}`
