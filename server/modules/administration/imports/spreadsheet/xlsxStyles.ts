/** The shared strings and the styles of an .xlsx file (ECMA-376 part 1, §18.4 and §18.8). */
import { type CellStyle, generalFormat, numberFormat } from './numbers.ts'
import type { Font, RichText, Run } from './richText.ts'
import { cleanText, damagedFile, limitExceeded, limits } from './workbook.ts'
import { type Attributes, decodeXml, parseXml, type XmlHandlers } from './xml.ts'
import type { ZipEntry } from './zip.ts'

/** Excel allows 64,000 styles, and a cell has 32,767 characters at most. */
const [maxStyles, maxRuns] = [1_000_000, 32_767]

export const isTrue = (value: string | undefined): boolean => value === '1' || value === 'true'

/** Decodes control characters, which are written as _x000D_. */
export const unescapeCell = (text: string): string =>
  text.includes('_x') ? text.replaceAll(/_x([\da-f]{4})_/gi, (_, hex: string) => String.fromCodePoint(parseInt(hex, 16))) : text

function readFontProperty(font: Font, name: string, attributes: Attributes): void {
  if (name === 'strike') font.struck = isTrue(attributes().val ?? '1')
  else if (name === 'vertAlign') font.script = (['superscript', 'subscript'] as const).find((script) => script === attributes().val)
}

/** Collects the runs of one shared or inline string, without its phonetic guide. */
export class StringReader implements XmlHandlers {
  #runs: Run[] = []
  #font: Font | undefined
  #current: Run | undefined
  #inPhonetic = false

  open(name: string, attributes: Attributes): void {
    if (name === 't' && !this.#inPhonetic) {
      this.#current = { text: '', font: this.#font }
      if (this.#runs.push(this.#current) > maxRuns) throw damagedFile()
    } else if (name === 'rPr') this.#font = {}
    else if (name === 'rPh') this.#inPhonetic = true
    else if (this.#font !== undefined) readFontProperty(this.#font, name, attributes)
  }

  text(part: string): void {
    if (this.#current !== undefined) this.#current.text += part
  }

  close(name: string): void {
    this.#current = undefined
    if (name === 'r') this.#font = undefined
    else if (name === 'rPh') this.#inPhonetic = false
  }

  /** Returns the string, and starts the next. */
  take(): RichText {
    const runs = this.#runs
    this.#runs = []
    return runs.every(({ font }) => font === undefined)
      ? cleanText(unescapeCell(runs.map(({ text }) => text).join('')))
      : runs.map(({ text, font }) => ({ text: unescapeCell(text), font }))
  }
}

/** @returns the strings by index */
export async function readSharedStrings(entry: ZipEntry): Promise<RichText[]> {
  const strings: RichText[] = []
  const reader = new StringReader()
  await parseXml(entry.chunks(), {
    open: (name, attributes) => reader.open(name, attributes),
    text: (part) => reader.text(part),
    close(name) {
      reader.close(name)
      if (name === 'si' && strings.push(reader.take()) > limits.cells) throw limitExceeded('cells')
    },
  })
  return strings
}

/** @returns the cell styles by index */
export async function readStyles(entry: ZipEntry): Promise<CellStyle[]> {
  const codes = new Map<number, string>()
  const fonts: Font[] = []
  const styles: { formatId: number; fontId: number }[] = []
  let section = ''
  await parseXml(entry.chunks(), {
    open(name, attributes) {
      if (name === 'numFmts' || name === 'fonts' || name === 'cellXfs') section = name
      else if (name === 'numFmt' && section === 'numFmts')
        codes.set(Number(attributes().numFmtId), decodeXml(attributes().formatCode ?? ''))
      else if (name === 'font' && section === 'fonts') fonts.push({})
      else if (section === 'fonts') readFontProperty(fonts.at(-1) ?? {}, name, attributes)
      else if (name === 'xf' && section === 'cellXfs')
        styles.push({ formatId: Number(attributes().numFmtId), fontId: Number(attributes().fontId) })
      if (styles.length + fonts.length > maxStyles) throw damagedFile()
    },
    close(name) {
      if (name === section) section = ''
    },
  })
  const formats = new Map([...new Set(styles.map(({ formatId }) => formatId))].map((id) => [id, numberFormat(id, codes.get(id))]))
  return styles.map(({ formatId, fontId }) => ({ format: formats.get(formatId) ?? generalFormat, font: fonts[fontId] }))
}
