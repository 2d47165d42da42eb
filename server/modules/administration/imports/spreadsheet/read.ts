/** Reads a spreadsheet file by its content, whatever its extension says. */
import { isUtf8 } from 'node:buffer'
import { DomainError } from '#platform/errors'
import { readCsv } from './csv.ts'
import { damagedFile, fileError, limitExceeded, limits, type ReadOptions, type Workbook, WorkbookBuilder } from './workbook.ts'
import { readXls } from './xls.ts'
import { readXlsx } from './xlsx.ts'

export { limits, type Workbook } from './workbook.ts'

function encodingsOf(bytes: Buffer): string[] {
  const mark = bytes.toString('hex', 0, 3)
  if (mark.startsWith('fffe')) return ['utf-16le']
  if (mark.startsWith('feff')) return ['utf-16be']
  if (mark === 'efbbbf') return ['utf-8']
  // UTF-16 without a byte order mark: each digit and delimiter has a zero byte, always on the same side.
  const start = bytes.subarray(0, 4096)
  const [even = 0, odd = 0] = [0, 1].map((side) => start.filter((byte, at) => byte === 0 && at % 2 === side).length)
  if (Math.max(even, odd) > start.length / 20) return [odd > even ? 'utf-16le' : 'utf-16be']
  return ['utf-8', 'gb18030']
}

/** Decodes UTF-8, UTF-16 or GBK. A rare broken character becomes U+FFFD. @throws DomainError INVALID */
export function decodeText(bytes: Buffer): string {
  // A system that cuts long texts by bytes leaves half a character. `parseRow` refuses the rows that have one.
  for (const encoding of encodingsOf(bytes)) {
    const text = new TextDecoder(encoding).decode(bytes)
    const broken = text.length - text.replaceAll('\uFFFD', '').length
    if (
      broken === 0 ||
      (encoding === 'utf-8' && isUtf8(bytes)) ||
      50 * broken < text.length - text.replaceAll(/[\u4E00-\u9FFF]+/g, '').length
    )
      return text
  }
  throw fileError(
    '无法识别文件内容。请上传 .xlsx、.xls 文件，或 GBK、UTF-8 编码的 CSV 文件。',
    'The content of the file is not recognised. Upload .xlsx, .xls, or CSV in GBK or UTF-8.',
  )
}

async function readText(text: string, name: string, builder: WorkbookBuilder): Promise<void> {
  const start = text.slice(0, 4096).trimStart()
  if (/^(%PDF|MIME-Version:)/i.test(start) || (start.match(/[^\P{Cc}\t\r\n]/gu)?.length ?? 0) > 8) throw damagedFile()
  if (!/^<[?!a-z]/i.test(start)) return readCsv(text, name, builder)
  // Loaded on first use, because it imports a large library.
  const { readHtml, readXmlSpreadsheet } = await import('./markup.ts')
  if (/<(\w+:)?Workbook\s/.test(start)) await readXmlSpreadsheet(text, builder)
  else readHtml(text, name, builder)
}

/**
 * Reads every sheet of an .xlsx, .xls or CSV file. A large file takes seconds, so call this outside a transaction.
 * @param fileName names the only sheet of a CSV file
 * @throws DomainError INVALID (field `body.file`) for a file that is empty, damaged, protected by a password or past `limits`
 */
export async function readWorkbook(content: Uint8Array, fileName: string, options?: ReadOptions): Promise<Workbook> {
  if (content.length > limits.fileBytes) throw limitExceeded('fileBytes')
  const bytes = Buffer.from(content.buffer, content.byteOffset, content.length)
  const builder = new WorkbookBuilder(options)
  const signature = bytes.toString('hex', 0, 4)
  try {
    if (signature === '504b0304') await readXlsx(bytes, builder)
    else if (signature === 'd0cf11e0') readXls(bytes, builder)
    else await readText(decodeText(bytes), fileName.replace(/\.\w+$/, ''), builder)
  } catch (error) {
    // The parsers report bad input with errors of many classes.
    throw error instanceof DomainError ? error : damagedFile({ cause: error })
  }
  const workbook = builder.finish()
  if (workbook.sheets.every((sheet) => sheet.rows.length === 0))
    throw fileError('文件中没有内容，请填写后重新上传。', 'The file is empty. Fill it in and upload it again.')
  return workbook
}
