/** What a Word file shows, without its page layout. */

export interface DocxFormat {
  bold?: boolean
  italic?: boolean
  /** Also set for emphasis dots (着重号). */
  underline?: boolean
  strike?: boolean
  script?: 'superscript' | 'subscript'
  /** Six upper-case hex digits. Black text has none. */
  color?: string
  /** The text is highlighted or shaded. */
  highlight?: boolean
  href?: string
  /** The pronunciation above the text (拼音指南). */
  ruby?: string
}

/** `text` may contain tabs and line breaks. */
export interface DocxText extends DocxFormat {
  type: 'text'
  text: string
}

/** Word crops first, then flips, then rotates. */
export interface PictureTransform {
  /** The fraction that is cut from each side. */
  crop: { left: number; top: number; right: number; bottom: number }
  flipX: boolean
  flipY: boolean
  /** Degrees clockwise. */
  rotation: number
}

/** `bytes` is the whole stored picture, including the parts that `transform` cuts off. */
export interface DocxPicture {
  type: 'picture'
  bytes: Uint8Array
  mediaType: string
  description: string
  transform: PictureTransform
}

/** Stands where Word shows something that cannot be read as text or as a picture. */
export interface DocxNotice {
  type: 'notice'
  kind: 'chart' | 'diagram' | 'object' | 'picture' | 'shape' | 'equation' | 'symbol' | 'field' | 'number'
}

export type DocxInline = DocxText | DocxPicture | DocxNotice

export interface DocxNumber {
  /** As Word shows it: `3.`, `第五条`, `（二）`, or a bullet. */
  text: string
  /** From 0. */
  level: number
  isBullet: boolean
}

export interface DocxParagraph {
  type: 'paragraph'
  number?: DocxNumber
  /** From 1. */
  headingLevel?: number
  /** `note` is a footnote or an endnote. Notes are the last blocks. */
  role?: 'title' | 'quote' | 'note'
  align?: 'center' | 'right'
  content: DocxInline[]
}

export interface DocxCell {
  /** The first column of the table's grid that the cell covers, from 0. */
  column: number
  colspan: number
  rowspan: number
  blocks: DocxBlock[]
}

/** As in HTML, a row omits the cells that a merged cell covers. */
export interface DocxTable {
  type: 'table'
  rows: DocxCell[][]
}

export type DocxBlock = DocxParagraph | DocxTable

/** Text of the file that is in no block. `deleted` is a tracked deletion. */
export interface DocxUnused {
  kind: 'header' | 'footer' | 'comment' | 'hidden' | 'deleted'
  text: string
}

export interface DocxDocument {
  blocks: DocxBlock[]
  unused: DocxUnused[]
}

/** `legacy` is the binary format of Word 97–2003 and of WPS; `other` is any other kind of file. */
export type DocxProblem = 'tooLarge' | 'legacy' | 'encrypted' | 'damaged' | 'other'

/** Ends the reading of a file. `readDocxBlocks` returns its problem. */
export class DocxError extends Error {
  readonly problem: DocxProblem

  constructor(problem: DocxProblem) {
    super(`Cannot read the Word file: ${problem}`)
    this.problem = problem
  }
}
