/** Finds the differences between two documents: first by block, then by character within the blocks that differ. */
import { diffArrays, diffChars } from 'diff'
import { documentText, type RichBlock, type RichDocument, type RichMark, type RichNode } from '#contract/media/document'
import { same } from '#contract/portal/merge'

export interface TextPart {
  value: string
  added?: boolean
  removed?: boolean
}

/** A number of unchanged blocks, or a changed passage. A passage without added or removed parts differs only in formatting or files. */
export type Passage = { unchangedBlocks: number } | { parts: TextPart[] }

/** Bounds the time for unrelated texts, which are then shown as wholly replaced. */
const maxEditLength = 2000

export const compareTexts = (before: string, after: string): TextPart[] =>
  diffChars(before, after, { maxEditLength }) ?? [
    { value: before, removed: true },
    { value: after, added: true },
  ]

export function compareDocuments(before: RichDocument, after: RichDocument): Passage[] {
  const passages: Passage[] = []
  let [removed, added]: [RichBlock[], RichBlock[]] = [[], []]
  const closePassage = () => {
    if (removed.length + added.length > 0) passages.push({ parts: compareTexts(describeAll(removed), describeAll(added)) })
    removed = []
    added = []
  }
  for (const change of diffArrays(before.content, after.content, { comparator: same })) {
    if (change.removed) removed.push(...change.value)
    else if (change.added) added.push(...change.value)
    else {
      closePassage()
      passages.push({ unchangedBlocks: change.value.length })
    }
  }
  closePassage()
  return passages
}

const describeAll = (nodes: readonly RichNode[] = [], separator = '\n'): string => nodes.map(describe).join(separator)

function describeMark(mark: RichMark, text: string): string {
  if (mark.type === 'link') return ` <${mark.attrs.href}>`
  if (mark.type === 'ruby') return `(${mark.attrs.text})`
  return mark.type === 'strike' ? `~~${text}~~` : ''
}

/** Unlike `documentText`, it names files and link addresses, which a reviewer must check too. */
function describe(node: RichNode): string {
  switch (node.type) {
    case 'text':
      return documentText(node) + (node.marks ?? []).map((mark) => describeMark(mark, node.text)).join('')
    case 'notice':
      return node.attrs.text
    case 'hardBreak':
      return '\n'
    case 'horizontalRule':
      return '———'
    case 'image':
      return `[${[node.attrs.name, node.attrs.caption, node.attrs.alt].filter(Boolean).join(' | ')}]`
    case 'attachment':
      return `[${node.attrs.name}]`
    case 'media':
      return `[${node.attrs.title}]`
    case 'paragraph':
    case 'heading':
      return describeAll(node.content, '')
    case 'tableRow':
      return describeAll(node.content, ' | ')
    default:
      return describeAll(node.content)
  }
}
