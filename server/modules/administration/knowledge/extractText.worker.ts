/** Worker thread that extracts the text of a PDF or .docx file. */
import { parentPort } from 'node:worker_threads'
import { type DocxBlock, readDocxBlocks } from '#docx'
import { flattenPage, openPdf } from '#platform/pdfium'
import { removePageMargins, toLines } from './paragraphs.ts'
import { readPageText } from './pdfText.ts'
import { formatBlocks } from './tables.ts'

export interface FileText {
  lines: string[]
  unreadParts: number
  /** The text that was dropped from a PDF as a watermark. */
  watermark?: string
}

async function readPdf(bytes: Uint8Array): Promise<FileText> {
  const document = await openPdf(bytes)
  const pages = Array.from(document.pages(), (original) => {
    const page = flattenPage(document, original)
    const text = readPageText(page)
    page.close()
    return text
  })
  document.destroy()
  // A scanned page may carry a page number or the name of the scanning app.
  const isScanned = (text: string): boolean => removePageMargins([text]).every((line) => /^\d+$|扫描全能王|CamScanner/.test(line))
  const readable = pages.map(({ text }) => text).filter((text) => !isScanned(text))
  return {
    lines: removePageMargins(readable),
    unreadParts: pages.length - readable.length,
    watermark: pages.map(({ watermark }) => watermark).join(''),
  }
}

const listUnread = (block: DocxBlock): unknown[] =>
  block.type === 'table'
    ? block.rows.flat().flatMap((cell) => cell.blocks.flatMap(listUnread))
    : block.content.filter(({ type }) => type !== 'text')

function readWord(bytes: Uint8Array): FileText | null {
  const document = readDocxBlocks(bytes)
  if ('problem' in document) return null
  return { lines: toLines(formatBlocks(document.blocks)), unreadParts: document.blocks.flatMap(listUnread).length }
}

async function reply({ bytes, isPdf }: { bytes: Uint8Array; isPdf: boolean }): Promise<void> {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no target
  parentPort?.postMessage(isPdf ? await readPdf(bytes).catch(() => null) : readWord(bytes))
}

// `WorkerThread` expects the results in the order of the tasks.
let queue = Promise.resolve()
parentPort?.on('message', (task: Parameters<typeof reply>[0]) => void (queue = queue.then(() => reply(task))))
