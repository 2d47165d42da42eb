import type { Archive, Part } from './archive.ts'
import type { Field } from './fields.ts'
import type { DocxUnused } from './model.ts'
import type { Numbering } from './numbering.ts'
import type { Styles } from './styles.ts'

/** The state of reading one text: the body, a text box or a note. */
export interface Context {
  archive: Archive
  part: Part
  styles: Styles
  numbering: Numbering
  unused: DocxUnused[]
  /** The open fields, outermost first. A field may span paragraphs. */
  fields: Field[]
  /** White text may be visible here. */
  hasBackground: boolean
  /** The colour of the paragraph's or cell's shading, as six upper-case hex digits. */
  fill?: string | undefined
  /** Records a reference to a note and returns its mark. */
  citeNote: (kind: 'footnote' | 'endnote', id: string, hasOwnMark: boolean) => string
}
