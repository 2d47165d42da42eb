/** Brings pasted HTML, Word files, pictures and attachments into the editor, and reports what it could not take over. */
import { type Editor, isNodeSelection } from '@tiptap/core'
import { officeExtensions } from '#contract/portal/files'
import { type DocxNotice, type DocxPicture, type DocxUnused, type PictureTransform, findTitleLines, namesSubject } from '#docx'
import { newId } from '../../../../shared/device.ts'
import { translate } from '../../../../shared/i18n.ts'
import { cleanHtml, textBefore } from './cleanHtml.ts'
import { docxToHtml } from './docxToHtml.ts'
import type { LocalFile } from './draftSession.ts'
import { dataUrlToBlob, readRtfPictures, shrinkPicture } from './pictures.ts'
import { readDocx } from './readDocx.ts'

/** The limit of `files.putFile`. */
const maxAttachmentMegabytes = 20
const maxTitleLength = 60
const maxExcerptLength = 200

export interface InsertTarget {
  editor: Editor
  organisationId: string
  addFile: (file: LocalFile) => void
  /** Offers the title of an imported file as the article's title. Returns whether it was taken. */
  offerTitle: (title: string) => boolean
}

/** Shrinks a picture and adds it to the draft's files. Returns the attributes of its node, or undefined if it cannot be decoded. */
export async function addPicture(source: Blob, name: string, addFile: InsertTarget['addFile'], transform?: PictureTransform) {
  const picture = await shrinkPicture(source, transform)
  if (picture === undefined) return undefined
  const { blob, width, height } = picture
  const file = { id: newId(), name: `${shorten(name.replace(/\.\w+$/, ''))}.${blob.type === 'image/png' ? 'png' : 'jpg'}`, blob }
  addFile(file)
  return { fileId: file.id, name: file.name, width, height }
}

const shorten = (name: string): string => Array.from(name).slice(-100).join('')

/**
 * Inserts HTML at the cursor. Only embedded pictures are taken over: neither the page nor the server fetches an outside address.
 * @param rtf the clipboard's RTF, which has the pictures of Word and WPS
 * @returns messages about what was left out
 */
export async function insertHtml(target: InsertTarget, html: string, rtf = ''): Promise<string[]> {
  const { body, unused } = cleanHtml(html)
  const [images, pictures] = [body.querySelectorAll('img[src^="file:"]'), readRtfPictures(rtf)]
  // With unequal counts, a picture could land in the wrong place.
  if (images.length === pictures.length) for (const [index, image] of images.entries()) image.setAttribute('data-picture', String(index))
  return [...(await insertBody(target, body, pictures)), ...describeUnused(unused)]
}

/** Returns one message for each kind of unused text. */
const describeUnused = (unused: readonly DocxUnused[]): string[] =>
  [...new Set(unused.map(({ kind }) => kind))].map((kind) => {
    const characters = Array.from(unused.flatMap((each) => (each.kind === kind ? [each.text] : [])).join(' / '))
    const text = characters.slice(0, maxExcerptLength).join('') + (characters.length > maxExcerptLength ? '…' : '')
    return translate(`newsroom.unused.${kind}`, { text })
  })

async function insertBody({ editor, addFile }: InsertTarget, body: HTMLElement, pictures: readonly DocxPicture[]): Promise<string[]> {
  const problems: string[] = []
  const placeOf = (element: Element) => {
    const text = Array.from(textBefore(element, body)).slice(-12).join('')
    return text === '' ? translate('newsroom.missed.atStart') : translate('newsroom.missed.after', { text })
  }
  // WeChat loads pictures late: `src` is a placeholder until then.
  const addressOf = (image: HTMLElement) => image.dataset['src'] ?? image.getAttribute('src') ?? ''
  const images = [...body.querySelectorAll('img')]
  for (const [index, image] of images.entries()) {
    const [address, number] = [addressOf(image), index + 1]
    const picture = pictures[Number(image.dataset['picture'])]
    const stored = picture && new Blob([new Uint8Array(picture.bytes)], { type: picture.mediaType })
    const source = address.startsWith('data:') ? dataUrlToBlob(address) : stored
    const attributes = source && (await addPicture(source, translate('newsroom.pictureName', { number }), addFile, picture?.transform))
    if (attributes === undefined) {
      const reason = source === undefined ? (address.startsWith('file:') ? 'local' : 'outside') : 'format'
      problems.push(translate(`newsroom.missed.${reason}`, { number, place: placeOf(image) }))
      if (reason !== 'outside') image.insertAdjacentHTML('afterend', '<p><mark data-notice="picture"></mark></p>')
      image.remove()
      continue
    }
    const node = body.ownerDocument.createElement('div')
    for (const [name, value] of Object.entries({ node: 'image', ...attributes, alt: image.alt }))
      node.setAttribute(`data-${name}`, `${value}`)
    image.replaceWith(node)
  }
  for (const embedded of body.querySelectorAll('iframe, video, audio, mpvoice, mp-common-mpaudio')) {
    problems.push(translate('newsroom.missed.media', { place: placeOf(embedded) }))
    embedded.remove()
  }
  const notices = body.querySelectorAll<HTMLElement>('mark[data-notice]')
  for (const notice of notices) notice.textContent = translate(`newsroom.notice.${notice.dataset['notice'] as DocxNotice['kind']}`)
  if (notices.length > 0) problems.push(translate('newsroom.missed.notices', { number: notices.length }))
  if (!editor.isDestroyed) {
    editor.view.pasteHTML(body.innerHTML)
    moveBelowSelectedBlock(editor)
  }
  return problems
}

function findTitleBlocks(body: HTMLElement): Element[] {
  const selector = body.querySelectorAll('h2').length === 1 ? 'h2, [data-align=center]' : '[data-align=center]'
  const findAmong = (blocks: Iterable<Element>) => {
    const first = [...blocks].filter((block) => /[\p{L}\d]/u.test(block.textContent)).slice(0, 12)
    const indexes = findTitleLines(first.map((block) => ({ text: block.textContent, standsOut: block.matches(selector) })))
    return first.filter((_, index) => indexes.includes(index))
  }
  const outsideTables = findAmong(body.children)
  if (outsideTables.length > 0) return outsideTables
  // A table may lay out the letterhead. Column headings are centred too, so only an official title counts here.
  const anywhere = findAmong(body.querySelectorAll('p, h2'))
  return anywhere.some((block) => namesSubject(block.textContent)) ? anywhere : []
}

/** Moves the document's title from the text to the article's title, if that is empty. */
function takeTitle({ offerTitle }: InsertTarget, body: HTMLElement): void {
  const blocks = findTitleBlocks(body)
  const title = blocks.map((block) => block.textContent.trim()).join('')
  const isPlainText = blocks.every((block) => !block.querySelector('s, sup, sub, mark, [data-ruby]'))
  if (title !== '' && title.length <= maxTitleLength && isPlainText && offerTitle(title)) for (const block of blocks) block.remove()
}

/** Inserts a Word file at the cursor. Returns messages about what was left out. */
export async function insertDocx(target: InsertTarget, file: File): Promise<string[]> {
  const result = await readDocx(file, target.organisationId)
  if (typeof result === 'string') return [result]
  const pictures: DocxPicture[] = []
  const { body } = cleanHtml(docxToHtml(result.blocks, pictures))
  if (body.firstElementChild === null) return [translate('newsroom.docx.empty', { name: file.name }), ...describeUnused(result.unused)]
  takeTitle(target, body)
  return [...(await insertBody(target, body, pictures)), ...describeUnused(result.unused)]
}

/** Inserts pictures, attachments and the text of Word files at the cursor. Returns a message for each file that was left out. */
export async function insertFiles(target: InsertTarget, files: readonly File[]): Promise<string[]> {
  const problems: string[] = []
  for (const file of files)
    problems.push(...(await (/\.(docx?|wps)$/i.test(file.name) ? insertDocx(target, file) : insertFile(target, file))))
  return problems
}

async function insertFile(target: InsertTarget, file: File): Promise<string[]> {
  if (!file.type.startsWith('image/')) return insertAttachment(target, file)
  const attrs = await addPicture(file, file.name, target.addFile)
  if (attrs === undefined) return [translate('newsroom.file.picture', { name: file.name })]
  insertBlock(target.editor, 'image', attrs)
  return []
}

/** Inserts a PDF, Word or Excel file for readers to download. Returns a message if it is refused. */
export async function insertAttachment({ editor, addFile }: InsertTarget, file: File): Promise<string[]> {
  const values = { name: file.name, megabytes: maxAttachmentMegabytes }
  if (/^(audio|video)\//.test(file.type)) return [translate('newsroom.file.media', values)]
  // The server checks the content of an Office file.
  const isOfficeFile = file.size > 0 && officeExtensions.split(',').some((extension) => file.name.toLowerCase().endsWith(extension))
  if (!isOfficeFile && (await file.slice(0, 5).text()) !== '%PDF-') return [translate('newsroom.file.type', values)]
  if (file.size > maxAttachmentMegabytes * 1024 * 1024) return [translate('newsroom.file.tooLarge', values)]
  const attachment = { id: newId(), name: shorten(file.name), blob: file }
  addFile(attachment)
  insertBlock(editor, 'attachment', { fileId: attachment.id, name: attachment.name, bytes: file.size })
  return []
}

/** Tiptap may leave an inserted block selected, and the next keystroke would then replace it. */
function moveBelowSelectedBlock(editor: Editor): void {
  const { selection } = editor.state
  if (isNodeSelection(selection)) editor.commands.insertContentAt(selection.to, { type: 'paragraph' })
}

/** Inserts after the selection, with an empty paragraph below for the cursor. The next block takes that paragraph's place. */
export function insertBlock(editor: Editor, type: 'image' | 'attachment' | 'media', attrs: object): void {
  if (!editor.isDestroyed)
    editor
      .chain()
      .focus()
      .insertContentAt(editor.state.selection.to, [{ type, attrs }, { type: 'paragraph' }])
      .run()
}
