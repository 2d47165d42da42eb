/** Gives PDFium a Chinese font for text whose own font is not embedded. In WebAssembly it sees none of the system's fonts. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Font } from 'fontkit'
import { loadFontkit } from '../../runtime/libraries.ts'
import type { PdfiumApi } from './api.ts'

const path = createRequire(import.meta.url).resolve('@expo-google-fonts/noto-serif-sc/400Regular/NotoSerifSC_400Regular.ttf')

/** The standard fonts, which PDFium carries, under the names that it asks for. */
const builtInFont = /^(?:Courier|Helvetica|Times)(?:-|$)|Symbol|dings|Dingbats/

let file: Buffer | undefined
let font: Font | undefined

const readFontFile = (): Buffer => (file ??= readFileSync(path))

/** Call it once, before the first document is loaded. */
export function installSubstituteFont(api: PdfiumApi): void {
  const readString = (address: number): string => new TextDecoder().decode(api.HEAPU8.subarray(address, api.HEAPU8.indexOf(0, address)))
  // The name and character set cannot tell a Chinese font: many files declare neither.
  const mapFont = (_info = 0, _weight = 0, _isItalic = 0, _charset = 0, _pitch = 0, name = 0): number =>
    builtInFont.test(readString(name)) ? 0 : 1
  function getFontData(_info = 0, _font = 0, table = 0, buffer = 0, length = 0): number {
    if (table !== 0) return 0
    const bytes = readFontFile()
    if (buffer !== 0 && length >= bytes.length) api.HEAPU8.set(bytes, buffer)
    return bytes.length
  }
  function getFaceName(_info = 0, _font = 0, buffer = 0, length = 0): number {
    // PDFium keeps one copy of the font for each name.
    const name = Buffer.from('Noto Serif SC\0')
    if (length >= name.length) api.HEAPU8.set(name, buffer)
    return name.length
  }
  // FPDF_SYSFONTINFO in fpdf_sysfontinfo.h. PDFium skips a null callback.
  const fields = Object.values({
    version: 1,
    release: 0,
    enumFonts: 0,
    mapFont: api.addFunction(mapFont, 'iiiiiiii'),
    getFont: 0,
    getFontData: api.addFunction(getFontData, 'iiiiii'),
    getFaceName: api.addFunction(getFaceName, 'iiiii'),
    getFontCharset: 0,
    deleteFont: 0,
  })
  const info = api.wasmExports.malloc(fields.length * Uint32Array.BYTES_PER_ELEMENT)
  new Uint32Array(api.HEAPU8.buffer, info, fields.length).set(fields)
  api['_FPDF_SetSystemFontInfo'](info)
}

/** Tells the substitute from a built-in font, by the size of its file. */
export const isSubstituteFont = (fileBytes: number): boolean => fileBytes === file?.length

export function substituteFontHas(codePoint: number): boolean {
  font ??= loadFontkit().create(readFontFile()) as Font
  return font.hasGlyphForCodePoint(codePoint)
}
