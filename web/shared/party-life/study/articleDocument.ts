import { type RichBlock, type RichDocument, textToDocument } from '#contract/media/document'

/** Returns an article's rich text. In an article of plain text, a line that starts with `## ` is a heading. */
export function documentOf({ document, text }: { document?: RichDocument | null; text: string }): RichDocument {
  if (document) return document
  const content = text.split('\n').flatMap((line): RichBlock[] => {
    const heading = /^## +(\S.*)/.exec(line.trim())?.[1]
    if (heading !== undefined) return [{ type: 'heading', attrs: { level: 2 }, content: [{ type: 'text', text: heading }] }]
    return line.trim() === '' ? [] : textToDocument(line).content
  })
  return content.length === 0 ? textToDocument('') : { type: 'doc', content }
}
