/** The parts of PDFium's C API that the wrapper ships but does not declare. Handles and addresses are numbers, and 0 is null. */
export interface PdfiumApi {
  _FPDF_SetSystemFontInfo: (info: number) => void
  _FPDF_GetFormType: (document: number) => number
  _FORM_OnAfterLoadPage: (page: number, form: number) => void
  _FORM_OnBeforeClosePage: (page: number, form: number) => void
  _FPDFPage_Flatten: (page: number, usage: number) => number
  _FPDFPage_GetAnnotCount: (page: number) => number
  _FPDFPage_GetAnnot: (page: number, index: number) => number
  _FPDFPage_CloseAnnot: (annotation: number) => void
  _FPDFAnnot_GetSubtype: (annotation: number) => number
  _FPDFAnnot_GetFlags: (annotation: number) => number
  _FPDFAnnot_GetAP: (annotation: number, mode: number, buffer: number, length: number) => number
  _FPDFPage_CountObjects: (page: number) => number
  _FPDFPage_GetObject: (page: number, index: number) => number
  /** Returns -1 for an object that is not a group (form XObject). */
  _FPDFFormObj_CountObjects: (group: number) => number
  _FPDFFormObj_GetObject: (group: number, index: number) => number
  _FPDFPageObj_GetType: (object: number) => number
  _FPDFImageObj_GetImageMetadata: (image: number, page: number, metadata: number) => number
  _FPDFText_CountChars: (textPage: number) => number
  _FPDFText_GetUnicode: (textPage: number, index: number) => number
  _FPDFText_HasUnicodeMapError: (textPage: number, index: number) => number
  _FPDFText_GetTextObject: (textPage: number, index: number) => number
  _FPDFTextObj_GetFont: (text: number) => number
  _FPDFTextObj_GetTextRenderMode: (text: number) => number
  _FPDFFont_GetIsEmbedded: (font: number) => number
  _FPDFFont_GetFontData: (font: number, buffer: number, length: number, resultLength: number) => number
  /** Makes a C function pointer. @param signature the result's type and then the parameters': `v` for void, `i` for 32 bits */
  addFunction: (callback: (...parameters: number[]) => number | void, signature: string) => number
  wasmExports: { malloc: (size: number) => number; free: (address: number) => void }
  /** Replaced whenever the memory grows. */
  HEAPU8: Uint8Array
}
