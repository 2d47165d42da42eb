/** Converts a Word file and a slide, as the server converts uploads. */
import { strToU8, zipSync } from 'fflate'
import { convertToPdf, findProgram, renderPdfPages } from '#platform'
import { tryFeature } from './report.ts'

/** Two pages with one Chinese character each: 党 and 建. */
const wordFile = Buffer.from(String.raw`{\rtf1\ansi\fs144 \u20826?\par\page \u24314?\par}`)

function createSlides(): Buffer {
  const mediaType = 'application/vnd.oasis.opendocument.presentation'
  const urn = 'urn:oasis:names:tc:opendocument:xmlns'
  const content = `<office:document-content xmlns:office="${urn}:office:1.0" xmlns:draw="${urn}:drawing:1.0"><office:body><office:presentation><draw:page/></office:presentation></office:body></office:document-content>`
  const entry = (path: string, type: string): string => `<manifest:file-entry manifest:full-path="${path}" manifest:media-type="${type}"/>`
  const manifest = `<manifest:manifest xmlns:manifest="${urn}:manifest:1.0">${entry('/', mediaType)}${entry('content.xml', 'text/xml')}</manifest:manifest>`
  const parts = { mimetype: strToU8(mediaType), 'content.xml': strToU8(content), 'META-INF/manifest.xml': strToU8(manifest) }
  return Buffer.from(zipSync(parts, { level: 0 }))
}

/** Without a Chinese font, both characters are drawn as the same box, or not at all. */
async function assertCharactersDiffer(pdf: Buffer): Promise<void> {
  const pages: Buffer[] = []
  for await (const { picture } of renderPdfPages(pdf)) pages.push(picture)
  if (pages[1] === undefined || pages[0]?.equals(pages[1]))
    throw new Error('LibreOffice 找不到中文字体 / LibreOffice finds no Chinese font')
}

export async function tryLibreOffice(): Promise<void> {
  let pdf: Buffer = Buffer.alloc(0)
  const isInstalled = findProgram('soffice') !== undefined
  const [zh, en] = isInstalled
    ? [
        'LibreOffice 已安装但转换失败，请按下面的报错补装所缺的库或 libreoffice-writer。',
        'LibreOffice is installed but fails. Install the library named below, or libreoffice-writer.',
      ]
    : [
        '请安装 libreoffice-writer、libreoffice-impress 和 Noto CJK 字体。',
        'Install libreoffice-writer, libreoffice-impress and the Noto CJK fonts.',
      ]
  const canConvert = await tryFeature(
    'LibreOffice：Word 文件 / Word files',
    `无法转换 .doc、.wps 和课件，用户须自行另存为 .docx 或 PDF。${zh}\nUsers must save .doc and .wps files as .docx, and course files as PDF. ${en}`,
    async () => {
      if (!isInstalled) throw new Error('PATH 中没有 soffice / soffice is not on PATH')
      pdf = await convertToPdf(wordFile)
    },
  )
  if (!canConvert) return
  await tryFeature(
    'LibreOffice：中文字体 / Chinese fonts',
    '转换后的汉字会显示为方框。请安装 Noto CJK 字体。 / Converted pages show boxes instead of Chinese. Install the Noto CJK fonts.',
    () => assertCharactersDiffer(pdf),
  )
  await tryFeature(
    'LibreOffice：幻灯片 / slides',
    '幻灯片须另存为 PDF 后上传。请安装 libreoffice-impress。 / Users must save slides as PDF. Install libreoffice-impress.',
    () => convertToPdf(createSlides()),
  )
}
