/** Turns questions in a text file into a sheet, so that they share the preview, corrections and undo of a spreadsheet. */
import { decodeText } from '../spreadsheet/read.ts'
import { cleanText, fileError, limitExceeded, limits, type Workbook } from '../spreadsheet/workbook.ts'
import { isGift, readGift } from './gift.ts'
import { readNumbered } from './numbered.ts'

const letters = 'ABCDEFGHIJ'.split('')
const maxLineLength = 20_000

/**
 * Reads numbered text, Aiken or GIFT. Each row has the number of the line on which its question starts.
 * @returns undefined if the file is a table
 * @throws DomainError INVALID if it holds no question
 */
export function readQuestionText(content: Uint8Array, fileName: string): Workbook | undefined {
  if (/\.(docx?|wps)$/i.test(fileName))
    throw fileError(
      '不能直接读取 Word 文件，请复制其中的试题，粘贴到下方的文本框。',
      'Word files cannot be read. Copy the questions and paste them below.',
    )
  if (!/\.(txt|gift)$/i.test(fileName)) return undefined
  const text = decodeText(Buffer.from(content))
  const lines = text.split(/\r\n|[\r\n\v\u2028\u2029]/).map(cleanText)
  if (lines.slice(0, 5).some((line) => /(^|[\t,])(题干|题目)[\t,]/.test(line))) return undefined
  if (lines.length > limits.rows) throw limitExceeded('rows')
  const long = lines.findIndex((line) => line.length > maxLineLength) + 1
  if (long > 0)
    throw fileError(
      `第${long}行超过${maxLineLength}字，请将每道题另起一行。`,
      `Line ${long} is too long. Start each question on a new line.`,
    )
  const questions = isGift(text) ? readGift(lines) : readNumbered(lines)
  if (questions.length === 0)
    throw fileError(
      '未找到试题。请以“1.”开头书写每道题，或使用 GIFT、Aiken 格式。',
      'No question found. Start each with a number, or use GIFT or Aiken.',
    )
  const crowded = questions.find(({ options }) => options.length > letters.length)?.line
  if (crowded !== undefined)
    throw fileError(`第${crowded}行的试题超过10个选项，请删减。`, `The question on line ${crowded} has more than 10 options.`)
  const used = letters.slice(
    0,
    questions.reduce((most, { options }) => Math.max(most, options.length), 0),
  )
  const header = { line: 0, cells: ['题型', '题干', ...used.map((letter) => `选项${letter}`), '答案', '解析', '专题'] }
  const rows = questions.map(({ line, type, stem, options, key, explanation, topic }) => ({
    line,
    cells: [type, stem, ...used.map((_, n) => options[n] ?? ''), key, explanation, topic],
  }))
  return { sheets: [{ name: '试题', hidden: false, merges: [], rows: [header, ...rows] }] }
}
