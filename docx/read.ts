import { type Archive, findPart, openArchive, type Part, readRelationships, targetsOf } from './archive.ts'
import { readBlocks } from './blocks.ts'
import type { Context } from './context.ts'
import { type DocxBlock, type DocxDocument, DocxError, type DocxProblem, type DocxUnused } from './model.ts'
import { formatNumber } from './numberFormats.ts'
import { Numbering } from './numbering.ts'
import { Styles } from './styles.ts'
import { childrenOf, findChild, rawText } from './xml.ts'

const pageNumber = /^[-—–/ 第共页]*(\d{1,3}[-—–/ 第共页]*){1,2}$/

/** Reads what Word shows of a .docx file with its tracked changes accepted, or says why the file cannot be read. */
export function readDocxBlocks(bytes: Uint8Array): DocxDocument | { problem: DocxProblem } {
  try {
    return readDocument(openArchive(bytes))
  } catch (error) {
    if (error instanceof DocxError) return { problem: error.problem }
    throw error
  }
}

function readDocument(archive: Archive): DocxDocument {
  const part = findPart(archive, targetsOf(readRelationships(archive, ''), 'officeDocument')[0] ?? 'word/document.xml')
  const body = findChild(part?.root, 'body')
  if (part === undefined || body === undefined) throw new DocxError('other')
  const related = (type: string) => findPart(archive, targetsOf(part.relationships, type)[0] ?? `word/${type}.xml`)
  const styles = new Styles(related('styles')?.root)
  const marks = { footnote: new Map<string, string>(), endnote: new Map<string, string>() }
  const context: Context = {
    archive,
    part,
    styles,
    numbering: new Numbering(related('numbering')?.root, styles),
    unused: [],
    fields: [],
    hasBackground: !/^ffffff$/i.test(findChild(part.root, 'background')?.attributes['color'] ?? 'ffffff'),
    // Without pages, notes are numbered throughout. The brackets tell a mark from an exponent.
    citeNote(kind, id, hasOwnMark) {
      const number = formatNumber(marks[kind].size + 1, kind === 'footnote' ? 'decimal' : 'lowerRoman')
      const mark = marks[kind].get(id) ?? (hasOwnMark ? '' : `[${number}]`)
      marks[kind].set(id, mark)
      return mark
    },
  }
  const blocks = readBlocks(body, context)
  // An instruction without an end would swallow the rest of the text.
  if (context.fields.some((field) => !field.isSeparated)) throw new DocxError('damaged')
  const notes = Object.entries(marks).flatMap(([kind, cited]) => readNotes(related(`${kind}s`), cited, context))
  const margins = (['header', 'footer'] as const).flatMap((kind) =>
    targetsOf(part.relationships, kind).map((path) => ({ kind, text: rawText(findPart(archive, path)?.root) })),
  )
  const comments = childrenOf(related('comments')?.root, 'comment').map((each): DocxUnused => ({ kind: 'comment', text: rawText(each) }))
  const unused = [...context.unused, ...margins, ...comments]
    .map(({ kind, text }) => ({ kind, text: text.replaceAll(/\s+/g, ' ').trim() }))
    .filter(({ kind, text }) => text !== '' && !((kind === 'header' || kind === 'footer') && pageNumber.test(text)))
  return { blocks: [...blocks, ...notes], unused: [...new Map(unused.map((each) => [each.kind + each.text, each])).values()] }
}

function readNotes(part: Part | undefined, marks: ReadonlyMap<string, string>, context: Context): DocxBlock[] {
  const notes = new Map(part?.root.children.map((note) => [note.attributes['id'], note]))
  return [...marks].flatMap(([id, mark]) => {
    const note = notes.get(id)
    const blocks = part && note ? readBlocks(note, { ...context, part, fields: [] }) : []
    for (const block of blocks) if (block.type === 'paragraph') block.role = 'note'
    if (blocks[0]?.type === 'paragraph' && mark !== '') blocks[0].content.unshift({ type: 'text', text: mark })
    return blocks
  })
}
