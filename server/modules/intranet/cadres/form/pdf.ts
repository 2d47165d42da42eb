/** The form as a PDF of two A4 pages, with the watermark across each. */
import { buffer } from 'node:stream/consumers'
import { fonts, naturalWidth, Pen } from '#modules/portal/papers'
import { assertNoTransaction, loadPdfkit } from '#platform'
import type { ApprovalForm } from './content.ts'
import { type Box, layOutForm, lineHeight, padding, photoArea, formSize } from './layout.ts'

const page = { width: 595.28, height: 841.89 } as const

/** @throws FORM_TOO_FULL */
export async function formAsPdf(form: ApprovalForm, watermark: string): Promise<Buffer> {
  assertNoTransaction('a paper')
  const fontSet = await fonts()
  // A character missing from all fonts is printed as replacement text, which needs more space.
  const pages = layOutForm(form, watermark, fontSet.spelt)
  const PDFDocument = loadPdfkit()
  const doc = new PDFDocument({
    size: [page.width, page.height],
    margin: 0,
    autoFirstPage: false,
    lang: 'zh-CN',
    info: { Title: '干部任免审批表', Producer: 'Yigongli', Creator: 'Yigongli' },
  })
  const pen = new Pen(doc, fontSet)
  for (const [n, { boxes, frames }] of pages.entries()) {
    doc.addPage().translate((page.width - formSize.width) / 2, (page.height - formSize.height) / 2)
    for (const { x, y, width, height } of frames) pen.rectangle(x, y, width, height)
    for (const box of boxes) drawBox(pen, box)
    if (n === 0 && form.photo !== undefined)
      doc.image(form.photo, photoArea.x + padding, photoArea.y + padding, {
        fit: [photoArea.width - 2 * padding, photoArea.height - 2 * padding],
        align: 'center',
        valign: 'center',
      })
    doc
      .save()
      .fillOpacity(0.08)
      .rotate(-30, { origin: [formSize.width / 2, formSize.height / 2] })
    for (const y of [120, 340, 560])
      drawBox(pen, { x: 0, y, width: formSize.width, height: 76, text: watermark, size: 18, align: 'center' })
    doc.restore()
  }
  doc.end()
  return buffer(doc)
}

function drawBox(pen: Pen, { x, y, width, height, text, size, align, bold = false }: Box): void {
  const availableWidth = width - 2 * padding
  const lines = text.split('\n').flatMap((line) => pen.lines([{ text: line, bold }], size, availableWidth))
  const top = y + (height - lines.length * size * lineHeight) / 2
  for (const [i, line] of lines.entries()) {
    const slack = availableWidth - naturalWidth(line, pen.measure(size))
    pen.draw(
      { ...line, spacing: 0 },
      x + padding + { left: 0, center: slack / 2, right: slack }[align],
      size,
      size * lineHeight,
      top + i * size * lineHeight,
    )
  }
}
