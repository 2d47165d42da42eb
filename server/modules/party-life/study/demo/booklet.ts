/** Generates a one-page demo PDF with selectable text. */
import { createRequire } from 'node:module'
import { assertNoTransaction, loadPdfkit } from '#platform'

export async function buildBookletPdf(title: string, text: string): Promise<Buffer> {
  assertNoTransaction('a booklet')
  // A fixed creation date makes the file reproducible.
  const PDFDocument = loadPdfkit()
  const pdf = new PDFDocument({ size: 'A5', margin: 40, info: { Title: title, CreationDate: new Date(0) } })
  const chunks: Buffer[] = []
  pdf.on('data', (chunk: Buffer) => chunks.push(chunk))
  const ended = new Promise<void>((done) => pdf.on('end', () => done()))
  pdf.font(createRequire(import.meta.url).resolve('@expo-google-fonts/noto-serif-sc/400Regular/NotoSerifSC_400Regular.ttf'))
  pdf.fontSize(16).text(title, { align: 'center' }).moveDown(1)
  pdf.fontSize(11).text(text.replaceAll('## ', ''), { lineGap: 4 })
  pdf.end()
  await ended
  return Buffer.concat(chunks)
}
