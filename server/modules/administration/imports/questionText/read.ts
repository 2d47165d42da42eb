/** Reads a question bank in any file: text, Word, a table, or a paper that was pasted into a spreadsheet. */
import { readDocxBlocks } from '#docx'
import { rowWarning } from '../spreadsheet/cells.ts'
import { decodeText, readWorkbook } from '../spreadsheet/read.ts'
import { cleanText, fileError, type Sheet, shownText, type Workbook } from '../spreadsheet/workbook.ts'
import { findColumn, guessColumns, isQuestionHeader, keyHeadings, stemHeadings } from './columns.ts'
import { toQuestionSheet } from './sheet.ts'
import { countBlanks, isClosedKey } from './syntax.ts'
import { joinCells, readWord } from './word.ts'

const sheetName = '试题'

/** @throws DomainError INVALID if the sheet has only its header */
function requireQuestions(sheet: Sheet): Workbook {
  if (sheet.rows.length > 1) return { sheets: [sheet] }
  throw fileError(
    '未找到试题。请将每道题另起一行，以“1.”开头，题后写“答案：A”；图片中的试题无法识别。',
    'No question found. Start each on a new line with a number, and add a line such as “Answer: A”. Pictures of questions cannot be read.',
  )
}

/** Some programs count options from 0. Only the whole column shows that, so its keys become letters here. */
function convertZeroBasedKeys({ rows }: Sheet, header: number): void {
  const column = findColumn(rows[header]?.cells ?? [], keyHeadings)
  const body = rows.slice(header + 1).filter(({ cells }) => cells[column])
  const keys = body.map(({ cells }) => cells[column] ?? '')
  const isChoice = (cells: string[]) => !cells.some((text) => /^(?:判断|填空)/.test(text))
  const hasOptions = rows[header]?.cells.some((text) => /选项|option|choice|^a$/i.test(text))
  const hasZero = body.some(
    ({ cells }) => cells[column] === '0' && isChoice(cells) && !cells.slice(1).some((text, n) => text === '0' && n + 1 !== column),
  )
  if (!hasOptions || !hasZero || !keys.every((key) => /^\d(?:,\d)*$/.test(key))) return
  for (const row of body.filter(({ cells }) => isChoice(cells))) {
    row.cells[column] = (row.cells[column] ?? '').replaceAll(/\d/g, (digit) => String.fromCodePoint(65 + Number(digit)))
    row.problems = [
      ...(row.problems ?? []),
      rowWarning('key', '答案已按 0 为 A、1 为 B 换算，请核对。', 'The answer was read with 0 as A and 1 as B. Check it.'),
    ]
  }
}

/** Marks the rows with a stem and a key, because options may be words such as 答案, and a stem may start with 说明：. */
function markRecords({ rows }: Sheet, header: number): void {
  const headings = rows[header]?.cells ?? guessColumns(rows.slice(0, 50).map(({ cells }) => cells))?.map((field) => field ?? '') ?? []
  const columns = [stemHeadings, keyHeadings].map((names) => findColumn(headings, names))
  for (const row of rows.slice(header + 1)) {
    const [stem = '', key = ''] = columns.map((column) => row.cells[column])
    const isQuestion = /[？?]/.test(stem) || countBlanks(stem) > 0 || (isClosedKey(key) && stem.length > 4)
    if (isQuestion && key !== '' && key !== stem && findColumn([stem], stemHeadings) < 0) row.isRecord = true
  }
}

function readSheet(sheet: Sheet): Sheet {
  const head = sheet.rows.slice(0, 50)
  const header = head.findIndex(({ cells }) => isQuestionHeader(cells))
  markRecords(sheet, header)
  if (header >= 0) convertZeroBasedKeys(sheet, header)
  const parts = head.filter(({ cells }) =>
    /(?:^|\n)(?:[(（]?[A-D][.．、)）]|(?:正确|参考)?答案[:：])/.test(cells.find((text) => text !== '') ?? ''),
  )
  if (header >= 0 || parts.length <= head.length / 5) return sheet
  const lines = sheet.rows.flatMap((row) => {
    const texts = joinCells(row.cells.map((_, column) => shownText(row, column))).split('\n')
    return texts.map((text) => ({ line: row.line, text: text.trim() }))
  })
  return { ...sheet, ...toQuestionSheet(sheet.name, lines), hidden: sheet.hidden }
}

async function readTables(bytes: Uint8Array, fileName: string): Promise<Workbook> {
  return { sheets: (await readWorkbook(bytes, fileName, { withShown: true })).sheets.map(readSheet) }
}

async function readText(bytes: Buffer, fileName: string): Promise<Workbook> {
  const texts = decodeText(bytes)
    .split(/\r{0,2}\n|[\r\v\u2028\u2029]/)
    .map(cleanText)
  const head = texts.filter((text) => text !== '').slice(0, 20)
  if (head.some((text) => text.startsWith('|') && isQuestionHeader(text.split('|')))) {
    const rows = texts.map((text) => (/^[-|: ]+$/.test(text) ? '' : text.replace(/^\|/, '').replaceAll('|', '\t').replaceAll('\\\t', '|')))
    return readTables(Buffer.from(rows.join('\n')), fileName)
  }
  const isTable = ['\t', ','].some((delimiter) => {
    const rows = head.map((text) => text.split(delimiter, 50))
    return rows.slice(0, 5).some(isQuestionHeader) || (rows.every(({ length }) => length > 2) && guessColumns(rows) !== undefined)
  })
  if (isTable) return readTables(bytes, fileName)
  return requireQuestions(
    toQuestionSheet(
      sheetName,
      texts.map((text, index) => ({ line: index + 1, text })),
    ),
  )
}

/**
 * Reads a file that has been through `prepareQuestionFile`. A doubtful question gets `problems`, and unused text is in `notices`.
 * @throws DomainError INVALID if the file cannot be opened or holds no question
 */
export async function readQuestionText(content: Uint8Array, fileName: string): Promise<Workbook> {
  const bytes = Buffer.from(content.buffer, content.byteOffset, content.length)
  const isZip = bytes.toString('hex', 0, 4) === '504b0304'
  if (!isZip && /\.(txt|gift|md)$/i.test(fileName)) return readText(bytes, fileName)
  if (!/\.(docx?|wps)$/i.test(fileName) && !(isZip && bytes.includes('word/document'))) return readTables(bytes, fileName)
  const document = readDocxBlocks(bytes)
  if ('problem' in document) {
    if (document.problem === 'tooLarge') throw fileError('Word 文件内容过多，请拆分后分批导入。', 'The Word file is too large. Split it.')
    throw fileError(
      '无法打开该 Word 文件：文件已损坏、设有密码或不是 Word 格式。请用 Word 或 WPS 另存为不带密码的 .docx 后重新上传。',
      'The file is damaged, has a password or is not in Word’s format. Save it as .docx without a password and upload it again.',
    )
  }
  const { lines, tables, notices } = readWord(document)
  const sheet = toQuestionSheet(sheetName, lines)
  const sheets = [...(sheet.rows.length > 1 || tables.length === 0 ? requireQuestions(sheet).sheets : []), ...tables.map(readSheet)]
  return { sheets: sheets.map((each, n) => (n === 0 ? { ...each, notices: [...notices, ...(sheet.notices ?? [])] } : each)) }
}
