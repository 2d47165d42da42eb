/**
 * Rich text, stored as the JSON of the Tiptap editor and never as HTML. The schema lists every allowed node, mark and attribute, so a
 * stored document cannot hold a script, a style or the address of an outside picture.
 */
import { z } from 'zod'
import { Id, line, text } from '../schemas.ts'
import { scriptText } from './scriptText.ts'

/**
 * `depth` counts nested nodes: a list in a list in a table cell has 9 with its text. `depth` and `nodes` keep a document within the
 * platform's limits on a request body. `files` counts pictures and attachments; `assets` counts audio and video.
 */
export const documentLimits = { characters: 50_000, nodes: 6000, depth: 12, files: 50, assets: 10 } as const
export const maxCaptionLength = 200
export const maxSpan = 100
export const linkPattern = /^https?:\/\/[^\s/]\S{0,1990}$/

const plainMarks = ['bold', 'italic', 'underline', 'strike', 'superscript', 'subscript'] as const

export type RichMark =
  | { type: (typeof plainMarks)[number] }
  | { type: 'link'; attrs: { href: string } }
  /** The pronunciation above the text, such as pinyin. */
  | { type: 'ruby'; attrs: { text: string } }
export type RichInline =
  | { type: 'text'; text: string; marks?: RichMark[] }
  | { type: 'hardBreak' }
  /** Stands in a draft for a part of a Word file that could not be imported. See `findOpenNotice`. */
  | { type: 'notice'; attrs: { text: string } }
/** Text without an alignment starts at the left. */
export type Alignment = 'center' | 'right' | 'justify'
export type RichListItem = { type: 'listItem'; content: RichBlock[] }
export type RichCell = { type: 'tableCell' | 'tableHeader'; attrs?: { colspan?: number; rowspan?: number }; content: RichBlock[] }
/** A row has no cells if merged cells above cover all of it. */
export type RichRow = { type: 'tableRow'; content?: RichCell[] }
export type RichBlock =
  | { type: 'paragraph'; attrs?: { textAlign?: Alignment }; content?: RichInline[] }
  /** Level 1 is the article's title. */
  | { type: 'heading'; attrs: { level: 2 | 3 | 4; textAlign?: Alignment }; content?: RichInline[] }
  | { type: 'bulletList'; content: RichListItem[] }
  | { type: 'orderedList'; attrs?: { start?: number }; content: RichListItem[] }
  | { type: 'blockquote'; content: RichBlock[] }
  | { type: 'horizontalRule' }
  | { type: 'table'; content: RichRow[] }
  /** `width` and `height` are in pixels. They reserve the picture's place until it has loaded. */
  | { type: 'image'; attrs: { fileId: string; name: string; alt?: string; caption?: string; width?: number; height?: number } }
  | { type: 'attachment'; attrs: { fileId: string; name: string; bytes?: number } }
  /** Audio or video from the media library. */
  | { type: 'media'; attrs: { assetId: string; title: string } }
export type RichDocument = { type: 'doc'; content: RichBlock[] }
export type RichNode = RichDocument | RichBlock | RichListItem | RichRow | RichCell | RichInline

const Mark = z.discriminatedUnion('type', [
  z.strictObject({ type: z.enum(plainMarks) }),
  z.strictObject({ type: z.literal('ruby'), attrs: z.strictObject({ text: text(maxCaptionLength) }) }),
  z.strictObject({
    type: z.literal('link'),
    attrs: z.strictObject({
      href: z.string().regex(linkPattern, '链接须以 http:// 或 https:// 开头 / a link must start with http:// or https://'),
    }),
  }),
])

export const RichInline: z.ZodType<RichInline, RichInline> = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('text'), text: z.string().min(1), marks: z.array(Mark).max(8).optional() }),
  z.strictObject({ type: z.literal('hardBreak') }),
  z.strictObject({ type: z.literal('notice'), attrs: z.strictObject({ text: line(120) }) }),
])

const inlines = z.array(RichInline).optional()
const textAlign = z.enum(['center', 'right', 'justify']).optional()
const span = z.int().min(1).max(maxSpan).optional()
const pixels = z.int().min(1).max(20_000).optional()
const blocks = z.array(z.lazy(() => RichBlock)).min(1)
const items = z.array(z.strictObject({ type: z.literal('listItem'), content: blocks })).min(1)
const Cell = z.strictObject({
  type: z.enum(['tableCell', 'tableHeader']),
  attrs: z.strictObject({ colspan: span, rowspan: span }).optional(),
  content: blocks,
})

export const RichBlock: z.ZodType<RichBlock, RichBlock> = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('paragraph'), attrs: z.strictObject({ textAlign }).optional(), content: inlines }),
  z.strictObject({ type: z.literal('heading'), attrs: z.strictObject({ level: z.literal([2, 3, 4]), textAlign }), content: inlines }),
  z.strictObject({ type: z.literal('bulletList'), content: items }),
  z.strictObject({
    type: z.literal('orderedList'),
    attrs: z.strictObject({ start: z.int().min(0).max(9999).optional() }).optional(),
    content: items,
  }),
  z.strictObject({ type: z.literal('blockquote'), content: blocks }),
  z.strictObject({ type: z.literal('horizontalRule') }),
  z.strictObject({
    type: z.literal('table'),
    content: z.array(z.strictObject({ type: z.literal('tableRow'), content: z.array(Cell).optional() })).min(1),
  }),
  z.strictObject({
    type: z.literal('image'),
    attrs: z.strictObject({
      fileId: Id,
      name: line(120),
      alt: text(maxCaptionLength).optional(),
      caption: text(maxCaptionLength).optional(),
      width: pixels,
      height: pixels,
    }),
  }),
  z.strictObject({
    type: z.literal('attachment'),
    attrs: z.strictObject({ fileId: Id, name: line(120), bytes: z.int().min(0).optional() }),
  }),
  z.strictObject({ type: z.literal('media'), attrs: z.strictObject({ assetId: Id, title: line(200) }) }),
])

export const RichDocument: z.ZodType<RichDocument, RichDocument> = z
  .strictObject({ type: z.literal('doc'), content: blocks })
  .superRefine((document, context) => {
    const problem = findExceededLimit(document)
    if (problem !== undefined) context.addIssue({ code: 'custom', message: `${problem.zh} / ${problem.en}` })
  })

const childrenOf = (node: RichNode): readonly RichNode[] => ('content' in node ? (node.content ?? []) : [])
const descendantsOf = (node: RichNode): RichNode[] => childrenOf(node).flatMap((child) => [child, ...descendantsOf(child)])
const depthOf = (node: RichNode): number => childrenOf(node).reduce((deepest, child) => Math.max(deepest, 1 + depthOf(child)), 0)

/** Describes the first of `documentLimits` that the document exceeds, with the remedy. */
export function findExceededLimit(document: RichDocument): { zh: string; en: string } | undefined {
  const { characters, nodes, depth, files, assets } = documentLimits
  if (documentText(document, { isRaw: true }).length > characters)
    return { zh: `正文超过 ${characters} 字，请分篇发布`, en: `The text exceeds ${characters} characters; split the article` }
  if (descendantsOf(document).length > nodes)
    return { zh: '段落或单元格过多，请将大表格作为附件上传', en: 'Too many paragraphs or cells; attach large tables as files' }
  if (depthOf(document) > depth)
    return { zh: '列表、引用或表格嵌套过深，请减少层级', en: 'Lists, quotes or tables are nested too deeply; remove a level' }
  if (documentFiles(document).length > files)
    return { zh: `图片和附件超过 ${files} 个，请删减`, en: `More than ${files} pictures and attachments; remove some` }
  if (documentAssetIds(document).length > assets)
    return { zh: `音视频超过 ${assets} 个，请删减`, en: `More than ${assets} audio and video files; remove some` }
  return undefined
}

/** Describes the first import notice, with the remedy. A document that has one must not be published. */
export function findOpenNotice(document: RichDocument): { zh: string; en: string } | undefined {
  const nodes = descendantsOf(document)
  const notices = nodes.filter((node) => node.type === 'notice')
  if (notices[0] === undefined) return undefined
  const texts = nodes.slice(0, nodes.indexOf(notices[0])).map((node) => (node.type === 'text' ? documentText(node) : ''))
  const place = Array.from(texts.join('')).slice(-12).join('') + notices[0].attrs.text
  return {
    zh: `正文有 ${notices.length} 处“未导入”标记，第一处：“${place}”。请对照原文补充内容，再删除标记。`,
    en: `The text still has import notices (${notices.length}), first at “${place}”. Add the missing content, then delete each notice.`,
  }
}

function markedText({ text: plain, marks = [] }: Extract<RichInline, { type: 'text' }>): string {
  const types = marks.map(({ type }) => type)
  const script = types.find((type) => type === 'superscript' || type === 'subscript')
  if (types.includes('strike')) return ''
  return script ? scriptText(plain, script) : plain
}

/**
 * Returns the plain text, with captions and list numbers: one line for each paragraph or table row, and a tab between cells.
 * Struck-out text and pinyin are left out, and a power is written as 10⁴.
 * @param isRaw returns the typed characters, whatever their marks and without list numbers
 */
export function documentText(node: RichNode, { isRaw = false }: { isRaw?: boolean } = {}): string {
  if (node.type === 'text') return isRaw ? node.text : markedText(node)
  if (node.type === 'hardBreak') return '\n'
  if (node.type === 'image') return node.attrs.caption ?? ''
  const parts = childrenOf(node).map((child) => documentText(child, { isRaw }))
  if (node.type === 'orderedList' && !isRaw)
    return parts.flatMap((part, index) => (part === '' ? [] : [`${(node.attrs?.start ?? 1) + index}. ${part}`])).join('\n')
  if (node.type === 'paragraph' || node.type === 'heading') return parts.join('')
  if (node.type === 'tableRow') return parts.join('\t')
  return parts.filter((part) => part.trim() !== '').join('\n')
}

/** Lists the pictures and attachments in reading order, each file once. */
export function documentFiles(document: RichDocument): { fileId: string; name: string; kind: 'image' | 'attachment' }[] {
  return descendantsOf(document)
    .flatMap((node) =>
      node.type === 'image' || node.type === 'attachment' ? [{ fileId: node.attrs.fileId, name: node.attrs.name, kind: node.type }] : [],
    )
    .filter(({ fileId }, index, all) => all.findIndex((other) => other.fileId === fileId) === index)
}

/** Lists the ids of the audio and video assets in reading order, each once. */
export function documentAssetIds(document: RichDocument): string[] {
  return [...new Set(descendantsOf(document).flatMap((node) => (node.type === 'media' ? [node.attrs.assetId] : [])))]
}

/** Converts plain text: each line that is not blank becomes a paragraph, and web addresses become links. */
export function textToDocument(plain: string): RichDocument {
  const toInline = (part: string, index: number): RichInline[] => {
    if (part === '') return []
    const isLink = index % 2 === 1 && linkPattern.test(part)
    return [isLink ? { type: 'text', text: part, marks: [{ type: 'link', attrs: { href: part } }] } : { type: 'text', text: part }]
  }
  const content = plain
    .split(/\r\n?|\n/)
    .filter((each) => each.trim() !== '')
    .map((each): RichBlock => ({ type: 'paragraph', content: each.split(/(https?:\/\/[!-~]*[\w/=#-])/).flatMap(toInline) }))
  return { type: 'doc', content: content.length === 0 ? [{ type: 'paragraph' }] : content }
}
