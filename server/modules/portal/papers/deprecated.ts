/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `formatDay`. */
export { formatDay as dayInWords } from './format.ts'
/** @deprecated Use `PdfDocument`. */
export { PdfDocument as Sheet } from './pdfDocument.ts'
