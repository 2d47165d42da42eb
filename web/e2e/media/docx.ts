/** Builds small .docx files, for tests. */
import { strToU8, zipSync } from 'fflate'

const schemas = 'http://schemas.openxmlformats.org'
const namespaces = `xmlns:w="${schemas}/wordprocessingml/2006/main" xmlns:r="${schemas}/officeDocument/2006/relationships"
  xmlns:wp="${schemas}/drawingml/2006/wordprocessingDrawing" xmlns:a="${schemas}/drawingml/2006/main"
  xmlns:pic="${schemas}/drawingml/2006/picture"`

/** @param properties XML, such as `<w:pStyle w:val="Heading1"/>` */
export const paragraph = (text: string, properties = ''): string => `<w:p><w:pPr>${properties}</w:pPr><w:r><w:t>${text}</w:t></w:r></w:p>`

/** @param properties XML, such as `<w:strike/>` */
export const run = (text: string, properties = ''): string => `<w:r><w:rPr>${properties}</w:rPr><w:t>${text}</w:t></w:r>`

/** A paragraph of runs and other XML. */
export const paragraphOf = (...content: string[]): string => `<w:p>${content.join('')}</w:p>`

/** Text with its pronunciation above it. */
export const ruby = (text: string, reading: string): string =>
  `<w:r><w:ruby><w:rt>${run(reading)}</w:rt><w:rubyBase>${run(text)}</w:rubyBase></w:ruby></w:r>`

export const superscript = '<w:vertAlign w:val="superscript"/>'
export const chart = '<w:r><w:drawing><a:graphicData><c:chart/></a:graphicData></w:drawing></w:r>'

/** Paragraph properties for the file's only numbered list. */
export const numbered = '<w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr>'

/** Shows the file's only picture. @param crop,transform the attributes of `srcRect` and `xfrm` */
export const picture = (description: string, crop = '', transform = ''): string =>
  `<w:p><w:r><w:drawing><wp:inline><wp:docPr id="1" name="1" descr="${description}"/><a:graphic><a:graphicData><pic:pic><pic:blipFill>
    <a:blip r:embed="picture"/><a:srcRect ${crop}/></pic:blipFill><pic:spPr><a:xfrm ${transform}/></pic:spPr></pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing></w:r></w:p>`

/** The cell of a row with only one cell spans all columns. */
export function table(rows: string[][]): string {
  const width = Math.max(...rows.map((row) => row.length))
  const toCell = (text: string, span: number) => `<w:tc><w:tcPr><w:gridSpan w:val="${span}"/></w:tcPr>${paragraph(text)}</w:tc>`
  return `<w:tbl>${rows.map((row) => `<w:tr>${row.map((text) => toCell(text, row.length === 1 ? width : 1)).join('')}</w:tr>`).join('')}</w:tbl>`
}

/** @param more the content of further parts, by a type such as `styles` or `header` */
export function createDocx(blocks: string[], png: Uint8Array = new Uint8Array(), more: Record<string, string> = {}): Buffer {
  const relationships = (...targets: [id: string, type: string, target: string][]) =>
    `<Relationships xmlns="${schemas}/package/2006/relationships">${targets
      .map(
        ([id, type, target]) => `<Relationship Id="${id}" Type="${schemas}/officeDocument/2006/relationships/${type}" Target="${target}"/>`,
      )
      .join('')}</Relationships>`
  const parts = {
    '[Content_Types].xml': `<Types xmlns="${schemas}/package/2006/content-types"><Default Extension="png" ContentType="image/png"/></Types>`,
    '_rels/.rels': relationships(['main', 'officeDocument', 'word/document.xml']),
    'word/_rels/document.xml.rels': relationships(
      ['picture', 'image', 'media/1.png'],
      ...Object.keys(more).map((type): [string, string, string] => [type, type, `${type}.xml`]),
    ),
    'word/document.xml': `<w:document ${namespaces}><w:body>${blocks.join('')}</w:body></w:document>`,
    'word/numbering.xml': `<w:numbering ${namespaces}><w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:start w:val="1"/><w:numFmt w:val="decimal"/><w:lvlText w:val="%1."/></w:lvl>
      </w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>`,
    ...Object.fromEntries(Object.entries(more).map(([type, xml]) => [`word/${type}.xml`, `<w:${type} ${namespaces}>${xml}</w:${type}>`])),
  }
  const files = Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)]))
  return Buffer.from(zipSync({ ...files, 'word/media/1.png': png }))
}
