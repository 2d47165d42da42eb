import sharp from 'sharp'
import { expect, test } from 'vitest'
import { createOnePagePdf, namedFont, type PdfParts, pdfStream, toUtf16Hex } from '../../test/fixtures/pdf.ts'
import { renderPdfPages } from './pdfPages.ts'

/** Renders a page at four pixels per point. `ink` is the box around everything that is not white, in points. */
async function render(parts: PdfParts) {
  const pages = []
  for await (const each of renderPdfPages(createOnePagePdf(parts))) pages.push(each)
  const [page] = pages
  if (page === undefined) throw new Error('no page')
  const { info } = await sharp(page.picture).trim({ background: '#fff', threshold: 60 }).raw().toBuffer({ resolveWithObject: true })
  const colourAt = async (left: number, top: number) => [
    ...(await sharp(page.picture).extract({ left, top, width: 1, height: 1 }).raw().toBuffer()),
  ]
  return { ...page, colourAt, ink: { width: info.width / 4, height: info.height / 4 } }
}

const near = (value: number) => expect.closeTo(value, -1.3)
const write = (hex: string): string => `BT /F 100 Tf 20 60 Td ${hex} Tj ET`
const annotation = (entries: string): string => `<</Type/Annot/P 3 0 R/F 4/Rect[50 50 350 150]${entries}>>`
const toUnicode = pdfStream('', '1 begincodespacerange <0000> <FFFF> endcodespacerange 1 beginbfchar <0464> <4E00> endbfchar')

test.each([
  ['signature field', '/Subtype/Widget/FT/Sig/T(seal)/V<</Type/Sig>>'],
  ['stamp annotation', '/Subtype/Stamp'],
])('a seal in a %s is drawn in red', async (_what, entries) => {
  const stream = pdfStream('/Subtype/Form/BBox[0 0 1 1]', '1 0 0 rg 0 0 1 1 re f')
  const page = await render({ annotation: annotation(`${entries}/AP<</N 7 0 R>>`), stream })
  expect(page).toMatchObject({ isIncomplete: false, ink: { width: near(300), height: near(100) } })
  expect(await page.colourAt(800, 400)).toEqual([near(255), near(0), near(0)])
})

/** Two strokes 一 of 100 points. A font without them would draw nothing, or two tall boxes. */
const twoStrokes = { isIncomplete: false, text: '一一', ink: { width: near(192), height: near(12) } }

test.each<[string, PdfParts]>([
  ['Unicode', { content: write(toUtf16Hex('一一')) }],
  ['GBK, with a Chinese name', { content: write('<d2bbd2bb>'), font: namedFont('#BA#DA#CC#E5', 'GBK-EUC-H') }],
  ['glyph numbers', { content: write('<04640464>'), font: namedFont('DengXian', 'Identity-H', '/ToUnicode 7 0 R'), stream: toUnicode }],
])('Chinese in a font that is not embedded is drawn from %s', async (_what, parts) => {
  expect(await render(parts)).toMatchObject(twoStrokes)
})

const field = `/Subtype/Widget/FT/Tx/T(name)/V<FEFF4E004E00>/DA(/F 100 Tf 0 g)`

test.each<[string, PdfParts]>([
  [
    'its appearance',
    {
      annotation: annotation(`${field}/AP<</N 7 0 R>>`),
      stream: pdfStream('/Subtype/Form/BBox[0 0 300 100]/Resources<</Font<</F 5 0 R>>>>', `BT /F 100 Tf ${toUtf16Hex('一一')} Tj ET`),
    },
  ],
  ['only its value', { annotation: annotation(field) }],
  ['only its value and a Latin font', { annotation: annotation(field), font: '<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>' }],
])('a filled field with %s is drawn and read', async (_what, parts) => {
  expect(await render({ ...parts, form: '/NeedAppearances true' })).toMatchObject(twoStrokes)
})

const frame = '10 10 380 180 re S '

test.each<[string, PdfParts]>([
  ['nothing on it', {}],
  ['glyph numbers of an absent font', { content: frame + write('<04640465>'), font: namedFont('SimSun', 'Identity-H') }],
  ['a character that no font has', { content: frame + write(toUtf16Hex('一ᠮ')) }],
  ['a stamp without an appearance', { content: frame, annotation: annotation('/Subtype/Stamp/Name/Approved') }],
  [
    'a damaged picture',
    {
      content: `${frame}100 0 0 100 50 50 cm /X Do`,
      stream: pdfStream('/Subtype/Image/Width 8/Height 8/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode', 'damaged'),
    },
  ],
  ['a dynamic XFA form', { content: frame, form: '/XFA 7 0 R', catalogue: '/NeedsRendering true', stream: pdfStream('', '<xdp/>') }],
])('a page with %s gets a notice above it', async (_what, parts) => {
  const page = await render(parts)
  expect(page).toMatchObject({ isIncomplete: true, text: expect.stringMatching(/^本页可能有内容未能显示，请查看原文件/) })
  expect(await page.colourAt(4, 4)).toEqual([near(255), near(242), near(204)])
  expect((await sharp(page.picture).metadata()).height).toBe(800 + 192)
})

test('a page as long as an article keeps a readable width', async () => {
  const { picture } = await render({ content: frame, height: 4000 })
  expect(await sharp(picture).metadata()).toMatchObject({ width: 720, height: 7200 })
})

test('the invisible text of a recognised scan needs no font', async () => {
  const content = `${frame}3 Tr ${write('<04640465>')}`
  expect(await render({ content, font: namedFont('SimSun', 'Identity-H') })).toMatchObject({ isIncomplete: false })
})
