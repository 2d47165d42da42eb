/** The notice above a page that may be incomplete. It is part of the picture, so it also reaches older apps and the intranet. */
import { openPdf } from './index.ts'

export const noticeLines = ['本页可能有内容未能显示，请查看原文件。', 'Some content may be missing. See the original file.'] as const

/** In points. */
const size = { width: 400, height: 48 }

const [chinese, english] = noticeLines
/** PDFium rebuilds the cross-reference table and the stream's length. */
const source = `%PDF-1.7
1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
2 0 obj <</Type/Pages/Count 1/Kids[3 0 R]>> endobj
3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 ${size.width} ${size.height}]/Contents 4 0 R/Resources<</Font<<
  /En<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>
  /Zh<</Type/Font/Subtype/Type0/BaseFont/SimSun/Encoding/UniGB-UCS2-H/DescendantFonts[<</Type/Font/Subtype/CIDFontType0/BaseFont/SimSun>>]>>
>>>>>> endobj
4 0 obj <<>> stream
1 0.95 0.8 rg 0 0 ${size.width} ${size.height} re f 0 g
BT /Zh 17 Tf 12 26 Td <${Buffer.from(chinese, 'utf16le').swap16().toString('hex')}> Tj /En 14 Tf 0 -18 Td (${english}) Tj ET
endstream endobj
trailer <</Root 1 0 R>>`

/** @param width in pixels @returns the height in pixels, and RGBA rows */
export async function renderNotice(width: number): Promise<{ height: number; data: Uint8Array }> {
  const document = await openPdf(Buffer.from(source))
  const notice = await document
    .getPage(0)
    .render({ scale: 1, width, height: Math.ceil((width * size.height) / size.width), render: 'bitmap' })
  document.destroy()
  return notice
}
