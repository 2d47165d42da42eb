import { createRequire } from 'node:module'
import { buffer } from 'node:stream/consumers'
import { zipSync } from 'fflate'
import PdfKit from 'pdfkit'
import { expect, test } from 'vitest'
import { createOnePagePdf, toUtf16Hex } from '../../../test/fixtures/pdf.ts'
import { previewFile } from './preview.ts'

const firstPage = [
  '甲发〔2026〕7号',
  '草果烘干补贴办法',
  '第一章 总则',
  '第一条 种植户申请草果烘干补贴的，应当按照本办法',
  '第二条规定的期限提交材料，由村民委员会核实以后报',
  '— 1 —',
]
const secondPage = ['乡镇审核。', '第二条 本办法自2026年3月1日起施行。', '2']
const text = [firstPage, secondPage].map((lines) => lines.join('\r\n')).join('\f')
const expected = {
  title: '草果烘干补贴办法',
  documentNo: '甲发〔2026〕7号',
  effectiveFrom: '2026-03-01',
  effectiveUntil: null,
  articles: [
    { label: '第一条', text: '种植户申请草果烘干补贴的，应当按照本办法第二条规定的期限提交材料，由村民委员会核实以后报乡镇审核。' },
    { label: '第二条', text: '本办法自2026年3月1日起施行。' },
  ],
}

const font = createRequire(import.meta.url).resolve('@expo-google-fonts/noto-serif-sc/400Regular/NotoSerifSC_400Regular.ttf')

function createPdf(pages: string[][]): Promise<Buffer> {
  const pdf = new PdfKit({ font, autoFirstPage: false })
  for (const lines of pages) pdf.addPage().text(lines.join('\n'))
  pdf.end()
  return buffer(pdf)
}

const readArticles = async (file: string | Uint8Array) =>
  (await previewFile(Buffer.from(file))).articles.map((each) => `${each.label}|${each.text}`)

test('a PDF loses its wraps and page numbers, and a wrapped cross-reference starts no article', async () => {
  expect(await previewFile(await createPdf([firstPage, secondPage, []]))).toEqual({ ...expected, unreadParts: 1, warnings: ['PDF_TABLES'] })
})

test('a PDF is read with its filled fields, also if its font is not embedded', async () => {
  const content = `BT /F 12 Tf 20 100 Td ${toUtf16Hex('烘干补贴的标准为：')} Tj ET`
  const value = toUtf16Hex('\uFEFF每亩三百元。')
  const annotation = `<</Type/Annot/Subtype/Widget/FT/Tx/T(rate)/F 4/Rect[128 96 300 112]/DA(/F 12 Tf)/V${value}>>`
  expect(await readArticles(createOnePagePdf({ content, annotation }))).toEqual(['|烘干补贴的标准为：每亩三百元。'])
})

test('text is read in UTF-8, UTF-16 and GBK', async () => {
  for (const encoding of ['utf8', 'utf16le'] as const)
    expect(await previewFile(Buffer.from(`\uFEFF${text}`, encoding))).toMatchObject(expected)
  expect(await readArticles(Buffer.from('d6d0cec4a1a3', 'hex'))).toEqual(['|中文。'])
})

test('the automatic numbers of Word start articles', async () => {
  const numbering = `<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:start w:val="1"/><w:numFmt w:val="chineseCounting"/>
    <w:lvlText w:val="第%1条"/></w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>`
  const numbered = '<w:pPr><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr>'
  const body = ['甲。', '第二条所列的除外。', '乙。'].map(
    (words, n) => `<w:p>${n === 1 ? '' : numbered}<w:r><w:t>${words}</w:t></w:r></w:p>`,
  )
  const schemas = 'http://schemas.openxmlformats.org'
  const part = (name: string, xml: string) => Buffer.from(`<w:${name} xmlns:w="${schemas}/wordprocessingml/2006/main">${xml}</w:${name}>`)
  const file = zipSync({
    'word/document.xml': part('document', `<w:body>${body.join('')}</w:body>`),
    'word/numbering.xml': part('numbering', numbering),
    'word/_rels/document.xml.rels': Buffer.from(`<Relationships xmlns="${schemas}/package/2006/relationships">
      <Relationship Id="n" Type="${schemas}/officeDocument/2006/relationships/numbering" Target="numbering.xml"/></Relationships>`),
  })
  expect(await readArticles(file)).toEqual(['第一条|甲。\n第二条所列的除外。', '第二条|乙。'])
})

test('without articles, text is split at 一、 or else by paragraph, and overlong text after a sentence', async () => {
  expect(await readArticles('各村：\n一、对象\n（一）农户。\n二、每亩十元。')).toEqual([
    '|各村：',
    '一、对象|（一）农户。',
    '二、|每亩十元。',
  ])
  expect(await readArticles('甲。\n\n乙。')).toEqual(['|甲。', '|乙。'])
  expect(await readArticles('甲乙。'.repeat(667))).toEqual([`|${'甲乙。'.repeat(666)}`, '|甲乙。'])
})

test('a scan, a damaged file and a classified one are refused with the cause', async () => {
  const cases = [
    [await createPdf([['— 1 —']]), '扫描件'],
    [await createPdf(Array.from('第一条种植户申请草果烘干补贴的，应当按照规定的期限提交材料。', (character) => [character])), '单字'],
    ['%PDF-1.4', '未损坏'],
    ['PK\u0003\u0004', '未损坏'],
    ['秘密★1年\n通知', '密级'],
  ] as const
  for (const [file, cause] of cases)
    await expect(readArticles(file)).rejects.toMatchObject({ sentence: { zh: expect.stringContaining(cause) } })
})

test('a PDF line is read by position, with spaces between cells but not around numbers', async () => {
  const pdf = new PdfKit({ font }).fontSize(10)
  pdf.text('的果补', 100, 100, { characterSpacing: 10 }).text('“', 110, 100).text('”', 130, 100)
  pdf.text('5', 153, 100).text('元', 162, 100).text('800', 200, 100).end()
  expect(await readArticles(await buffer(pdf))).toEqual(['|的“果”补5元 800'])
})

test('a notice keeps its two-line title and loses its 抄送 and 印发 lines', async () => {
  const title = ['金平县人民政府办公室关于印发', '《金平苗族瑶族傣族自治县草果烘干补贴实施细则》的通知']
  const body = ['各乡镇：', '2026年6月18日', '第一条 甲。', '第二条 本细则自印发之日起施行。']
  const lines = ['金平县文件', '金政办规〔2026〕4号', ...title, ...body, '抄送：县财政局。', '县政府办公室 2026年6月19日印发']
  for (const file of [Buffer.from(lines.join('\n')), await createPdf([lines])]) {
    const preview = await previewFile(file)
    expect(preview).toMatchObject({ title: title.join(''), effectiveFrom: '2026-06-19' })
    expect(preview.articles.at(-1)?.text).toBe('本细则自印发之日起施行。')
  }
})

test.each([
  ['2026年6月18日\n本细则自印发之日起施行，有效期至2028年12月31日。', '2026-06-18', '2028-12-31'],
  ['本办法自2026年7月1日起施行，有效期5年。', '2026-07-01', '2031-06-30'],
  ['本办法自2026年1月1日起施行。本办法有效期为两年。', '2026-01-01', '2027-12-31'],
  ['证书有效期3年。本办法自2026年7月1日起施行。', '2026-07-01', null],
  ['本办法自发布之日起施行，有效期5年。', null, null],
])('%j is in force from %s until %s', async (clause, effectiveFrom, effectiveUntil) => {
  expect(await previewFile(Buffer.from(clause))).toMatchObject({ effectiveFrom, effectiveUntil })
})

/** A cell `^` continues the cell above. A cell that ends in `>` spans two columns. */
function createWordTable(rows: string[]): Uint8Array {
  const toCell = (cell: string) =>
    `<w:tc><w:tcPr>${cell.endsWith('>') ? '<w:gridSpan w:val="2"/>' : ''}<w:vMerge w:val="${cell === '^' ? 'continue' : 'restart'}"/></w:tcPr>
    <w:p><w:r><w:t>${cell.replace(/[>^]/, '')}</w:t></w:r></w:p></w:tc>`
  const table = rows.map((row) => `<w:tr>${row.split(',').map(toCell).join('')}</w:tr>`).join('')
  return zipSync({
    'word/document.xml': Buffer.from(`<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
      <w:body><w:p><w:r><w:t>如下：</w:t></w:r></w:p><w:tbl>${table}</w:tbl></w:body></w:document>`),
  })
}

test.each([
  ['an empty cell', ['蜂种,脱贫户,一般户', '意蜂,,60'], '意蜂 | 脱贫户：（空） | 一般户：60；'],
  ['merged cells', ['蜂种,脱贫户,一般户', '中蜂,1,2', '^,80>'], '中蜂 | 脱贫户：80 | 一般户：80；'],
  ['two heading rows', ['蜂种,补助>', '^,脱贫户,一般户', '意蜂,60,'], '意蜂 | 补助/脱贫户：60 | 补助/一般户：（空）；'],
  ['no heading row', ['中蜂,120元,100元', '意蜂,,60元'], '意蜂 | （空） | 60元；'],
  ['names beside values', ['项目,蜂箱,单位,农业局', '标准,80元,上限,50箱'], '标准 | 80元 | 上限 | 50箱；'],
  ['only the colophon', ['抄送：,县委办。,', '党政办,,2026年2月12日印发'], '如下：'],
])('a Word table with %s is read without moving a value', async (_, rows, lastRow) => {
  expect((await readArticles(createWordTable(rows))).at(-1)).toBe(`|${lastRow}`)
})

test('a table pasted into a text file keeps its empty cells', async () => {
  expect(await readArticles('如下：\r\n蜂种\t脱贫户\t一般户\r\n意蜂\t\t60\r\n')).toContain('|意蜂 | 脱贫户：（空） | 一般户：60；')
})

function createWatermarkedPdf(watermark: string, setStyle: (pdf: PDFKit.PDFDocument) => unknown): Promise<Buffer> {
  const pdf = new PdfKit({ font })
  pdf.text('第一条 甲。').text('第二条 乙。', { oblique: true }).text('抄送：县委办。\n党政办公室 2026年2月12日印发')
  setStyle(pdf)
  for (const y of [200, 300, 400]) pdf.text(watermark, 200, y)
  pdf.end()
  return buffer(pdf)
}

test.each<[string, (pdf: PDFKit.PDFDocument) => unknown]>([
  ['slanted', (pdf) => pdf.rotate(-30, { origin: [300, 300] })],
  ['translucent', (pdf) => pdf.fillOpacity(0.3)],
  ['pale', (pdf) => pdf.fillColor('silver')],
  ['large grey', (pdf) => pdf.fontSize(36).fillColor('#898989')],
  ['large vertical', (pdf) => pdf.fontSize(60).rotate(90, { origin: [300, 300] })],
])('a %s watermark is dropped and reported, and italic text stays', async (_, setStyle) => {
  const file = await createWatermarkedPdf('内部资料', setStyle)
  expect(await readArticles(file)).toEqual(['第一条|甲。', '第二条|乙。'])
  expect((await previewFile(file)).warnings).toContain('WATERMARK')
})

test('a watermark in a translucent group is dropped, and text in an opaque group stays', async () => {
  const pdf = new PdfKit({ font }).text('第一条 甲。').text('第二条 乙。')
  const Resources = { Font: { F: { Type: 'Font', Subtype: 'Type1', BaseFont: 'Helvetica' } } }
  for (const [word, opacity, y] of [
    ['Body', 1, 200],
    ['Draft', 0.2, 300],
  ] as const) {
    const group = pdf.ref({ Subtype: 'Form', BBox: [0, 0, 600, 800], Group: { S: 'Transparency' }, Resources })
    group.end(`BT /F 12 Tf 1 0 0 -1 72 ${y} Tm (${word}) Tj ET`)
    Object.assign(pdf.page.xobjects, { [word]: group })
    pdf.fillOpacity(opacity).addContent(`/${word} Do`)
  }
  pdf.end()
  expect(await readArticles(await buffer(pdf))).toEqual(['第一条|甲。', '第二条|乙。\nBody'])
})

test('a page that is drawn character by character keeps its lines and cells', async () => {
  const pdf = new PdfKit({ font }).fontSize(12)
  // Close rows and a distant watermark make PDFium take the page for vertical writing.
  for (const [row, line] of ['第一条 标准如下：', '品种 一般户', '第二条 不得重领。'].entries())
    for (const [column, character] of Array.from(line).entries())
      if (character !== ' ') pdf.text(character, 72 + 12 * column, 72 + 14 * row, { oblique: character === '不' })
  pdf
    .rotate(-40, { origin: [400, 120] })
    .text('内部', 400, 120)
    .end()
  expect(await readArticles(await buffer(pdf))).toEqual(['第一条|标准如下：\n品种 一般户', '第二条|不得重领。'])
})

test('a file with a classification as its watermark is refused', async () => {
  const file = await createWatermarkedPdf('机密', (pdf) => pdf.fillOpacity(0.3))
  await expect(previewFile(file)).rejects.toMatchObject({ sentence: { zh: expect.stringContaining('密级') } })
})

test('a wrapped colophon is dropped although an attachment follows it', async () => {
  const file = '第一条 甲。\n第二条 乙。\n抄送：县委办，\n县财政局。\n党政办 2026年2月12日印发\n附件：名单。'
  expect(await readArticles(file)).toEqual(['第一条|甲。', '第二条|乙。\n附件：名单。'])
})
