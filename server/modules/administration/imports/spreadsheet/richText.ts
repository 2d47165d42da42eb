/** Text whose font changes its meaning: struck-out words, and raised or lowered characters as in 10⁴. */
import { scriptText } from '#contract/media/scriptText'
import { type Annotation, cleanText, limitExceeded, limits, type Sheet } from './workbook.ts'

export interface Font {
  struck?: boolean
  script?: 'superscript' | 'subscript' | undefined
}

/** A run without a font has that of its cell. */
export interface Run {
  text: string
  font?: Font | undefined
}

/** Cleaned text, or runs where a cell has several fonts. */
export type RichText = string | Run[]

/** Adds an annotation, unless its position is not that of a cell. @throws DomainError INVALID past the limit of cells */
export function annotate(sheet: Sheet, annotation: Annotation): void {
  if (!(annotation.line >= 1 && annotation.column >= 0 && annotation.column < 16_384)) return
  if ((sheet.annotations ??= []).push(annotation) > limits.cells / 4) throw limitExceeded('cells')
}

/** Returns a cell's text without its struck-out part, and annotates the cell. A cell that is struck out as a whole keeps its text. */
export function flattenCell(sheet: Sheet, line: number, column: number, content: RichText, cellFont: Font | undefined): string {
  if (typeof content === 'string') {
    if (cellFont?.struck && content !== '') annotate(sheet, { kind: 'struck', line, column })
    return content
  }
  const join = (runs: readonly Run[]): string =>
    cleanText(runs.map(({ text, font }) => (font?.script === undefined ? text : scriptText(text, font.script))).join(''))
  const [whole, kept] = [join(content), join(content.filter(({ font = cellFont }) => !font?.struck))]
  if (kept !== whole) annotate(sheet, { kind: kept === '' ? 'struck' : 'partlyStruck', line, column })
  return kept || whole
}
