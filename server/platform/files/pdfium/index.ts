/** Opens PDFs for drawing and reading. PDFium blocks its thread, so import this only in a worker. */
import { type PDFiumDocument, PDFiumLibrary, type PDFiumPage } from '@hyzyla/pdfium'
import type { PdfiumApi } from './api.ts'
import { installSubstituteFont } from './substituteFont.ts'

const library = await PDFiumLibrary.init()
const api: PdfiumApi = library['module']
installSubstituteFont(api)

/** Opens a PDF with its form fields, which include the seals of signatures. @throws Error if it is damaged or has a password */
export async function openPdf(bytes: Uint8Array): Promise<PDFiumDocument> {
  const document = await library.loadDocument(bytes)
  document.initializeFormFields()
  return document
}

/** Closes the page, and opens it again with its form fields and annotations as ordinary content, so that their text can be read. */
export function flattenPage(document: PDFiumDocument, page: PDFiumPage): PDFiumPage {
  const handle: number = page['pageIdx']
  if (api['_FPDFPage_GetAnnotCount'](handle) <= 0) return page
  const form = document.initializeFormFields()
  // This lays out the fields that have a value but no appearance.
  api['_FORM_OnAfterLoadPage'](handle, form)
  api['_FORM_OnBeforeClosePage'](handle, form)
  api['_FPDFPage_Flatten'](handle, 0)
  page.close()
  return document.getPage(page.number)
}
