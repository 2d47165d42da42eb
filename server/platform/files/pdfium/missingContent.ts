/** Finds content that PDFium leaves out of a page without reporting an error. The constants are from PDFium's public headers. */
import type { PDFiumPage } from '@hyzyla/pdfium'
import type { PdfiumApi } from './api.ts'
import { isSubstituteFont, substituteFontHas } from './substituteFont.ts'

const dynamicXfaForm = 2
const imageObject = 3
const invisibleText = 3
/** Annotations that PDFium draws only from a stored appearance. */
const needsAppearance = new Set(Object.values({ freeText: 3, line: 4, polygon: 7, polyline: 8, stamp: 13, watermark: 24 }))
/** Hidden, or not for the screen. */
const hiddenFlags = 0b10_0010
/** The length in bytes of an empty UTF-16 string with its terminator. */
const emptyStringBytes = 2
/** The built-in fonts have Latin letters and symbols, but nothing from here on. */
const firstCjkCodePoint = 0x2e_80

/** Such a form holds only a page that asks for Adobe Reader. */
export const isDynamicForm = (page: PDFiumPage): boolean =>
  (page['module'] as PdfiumApi)['_FPDF_GetFormType'](page['documentIdx']) === dynamicXfaForm

/** Call it before the page is flattened, which removes its annotations. */
export function hasMissingAnnotation(page: PDFiumPage): boolean {
  const api: PdfiumApi = page['module']
  return Array.from({ length: api['_FPDFPage_GetAnnotCount'](page['pageIdx']) }).some((_, n) => {
    const annotation = api['_FPDFPage_GetAnnot'](page['pageIdx'], n)
    const isMissing =
      needsAppearance.has(api['_FPDFAnnot_GetSubtype'](annotation)) &&
      (api['_FPDFAnnot_GetFlags'](annotation) & hiddenFlags) === 0 &&
      api['_FPDFAnnot_GetAP'](annotation, 0, 0, 0) <= emptyStringBytes
    api['_FPDFPage_CloseAnnot'](annotation)
    return isMissing
  })
}

/** Finds a picture whose decoder does not start. Damage further inside its data is not found. */
export function hasMissingImage(page: PDFiumPage): boolean {
  const api: PdfiumApi = page['module']
  // FPDF_IMAGEOBJ_METADATA has seven fields. The fifth is the number of bits per pixel.
  const metadata = api.wasmExports.malloc(7 * Uint32Array.BYTES_PER_ELEMENT)
  function isMissing(object: number): boolean {
    if (api['_FPDFPageObj_GetType'](object) !== imageObject)
      return Array.from({ length: api['_FPDFFormObj_CountObjects'](object) }).some((_, n) =>
        isMissing(api['_FPDFFormObj_GetObject'](object, n)),
      )
    return (
      api['_FPDFImageObj_GetImageMetadata'](object, page['pageIdx'], metadata) === 0 ||
      new Uint32Array(api.HEAPU8.buffer, metadata, 7)[4] === 0
    )
  }
  const result = Array.from({ length: page.getObjectCount() }).some((_, n) => isMissing(api['_FPDFPage_GetObject'](page['pageIdx'], n)))
  api.wasmExports.free(metadata)
  return result
}

/** Finds a visible character whose font is not embedded, and which is unknown or not in the font that replaces it. */
export function hasMissingGlyph(page: PDFiumPage): boolean {
  const api: PdfiumApi = page['module']
  const textPage: number = page['loadTextPage']()
  const fileBytes = api.wasmExports.malloc(Uint32Array.BYTES_PER_ELEMENT)
  const result = Array.from({ length: api['_FPDFText_CountChars'](textPage) }).some((_, n) => {
    const text = api['_FPDFText_GetTextObject'](textPage, n)
    const font = text === 0 ? 0 : api['_FPDFTextObj_GetFont'](text)
    if (font === 0 || api['_FPDFFont_GetIsEmbedded'](font) === 1 || api['_FPDFTextObj_GetTextRenderMode'](text) === invisibleText)
      return false
    const codePoint = api['_FPDFText_GetUnicode'](textPage, n)
    api['_FPDFFont_GetFontData'](font, 0, 0, fileBytes)
    if (!isSubstituteFont(new DataView(api.HEAPU8.buffer).getUint32(fileBytes, true))) return codePoint >= firstCjkCodePoint
    if (api['_FPDFText_HasUnicodeMapError'](textPage, n) === 1) return true
    return !/[\s\p{Cc}]/u.test(String.fromCodePoint(codePoint)) && !substituteFontHas(codePoint)
  })
  api.wasmExports.free(fileBytes)
  return result
}
