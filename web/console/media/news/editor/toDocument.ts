/** Converts the editor's JSON to a stored document: without Tiptap's own attributes, and with values in the ranges of the schema. */
import type { JSONContent } from '@tiptap/core'
import { linkPattern, maxCaptionLength, maxSpan, type RichDocument } from '#contract/media/document'

type Convert = (value: unknown) => unknown

const text =
  (maxLength: number): Convert =>
  (value) =>
    typeof value === 'string' && value.trim() !== '' ? Array.from(value).slice(0, maxLength).join('') : undefined
/** Omits a value below `min`, which the schema then takes as its default. */
const integer =
  (min: number, max: number): Convert =>
  (value) =>
    typeof value === 'number' && value >= min ? Math.min(Math.round(value), max) : undefined

const textAlign: Convert = (value) => (value === 'center' || value === 'right' || value === 'justify' ? value : undefined)
const [id, name, caption, pixels, span] = [text(36), text(120), text(maxCaptionLength), integer(1, 20_000), integer(2, maxSpan)]

const storedAttributes: Record<string, Record<string, Convert>> = {
  paragraph: { textAlign },
  heading: { level: integer(2, 4), textAlign },
  orderedList: { start: integer(2, 9999) },
  tableCell: { colspan: span, rowspan: span },
  tableHeader: { colspan: span, rowspan: span },
  image: { fileId: id, name, alt: caption, caption, width: pixels, height: pixels },
  attachment: { fileId: id, name, bytes: integer(0, Number.MAX_SAFE_INTEGER) },
  notice: { text: name },
  media: { assetId: id, title: text(200) },
}

/** The server removes invisible characters, and a text must not be empty after that. */
const visibleCharacter = /[\t\n]|[^\p{Cc}\p{Default_Ignorable_Code_Point}\ufff9-\ufffb\ufffe\uffff]/u

function convertMarks(marks: JSONContent['marks'] = []): NonNullable<JSONContent['marks']> {
  return marks.flatMap(({ type, attrs }): NonNullable<JSONContent['marks']> => {
    if (type === 'ruby') return [{ type, attrs: { text: caption(attrs?.['text']) ?? '' } }]
    if (type !== 'link') return [{ type }]
    const href = String(attrs?.['href'])
    return linkPattern.test(href) ? [{ type, attrs: { href } }] : []
  })
}

function convertNode(node: JSONContent): JSONContent[] {
  const { type = '' } = node
  if (type === 'text') {
    const marks = convertMarks(node.marks)
    return visibleCharacter.test(node.text ?? '') ? [{ type, text: node.text, ...(marks.length > 0 && { marks }) }] : []
  }
  const attrs = Object.entries(storedAttributes[type] ?? {})
    .map(([key, convert]) => [key, convert(node.attrs?.[key])] as const)
    .filter(([, value]) => value !== undefined)
  const content = node.content?.flatMap(convertNode) ?? []
  return [{ type, ...(attrs.length > 0 && { attrs: Object.fromEntries(attrs) }), ...(content.length > 0 && { content }) }]
}

export function toDocument(json: JSONContent): RichDocument {
  const content = json.content?.flatMap(convertNode) ?? []
  // The editor keeps an empty paragraph at the end, as a place for the cursor.
  while (content.length > 1 && content.at(-1)?.type === 'paragraph' && content.at(-1)?.content === undefined) content.pop()
  return { type: 'doc', content } as RichDocument
}
