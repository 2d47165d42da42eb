/** Brings pasted HTML, Word files, pictures and attachments into the editor, and reports what it could not take over. */
import { type Editor, isNodeSelection } from '@tiptap/core'
import { newId } from '../../../../shared/device.ts'
import { translate } from '../../../../shared/i18n.ts'
import { cleanHtml, textBefore } from './cleanHtml.ts'
import type { LocalFile } from './draftSession.ts'
import { dataUrlToBlob, readRtfPictures, shrinkPicture } from './pictures.ts'

/** The limit of `files.putFile`. */
const maxAttachmentMegabytes = 20
const maxTitleLength = 60

export interface InsertTarget {
  editor: Editor
  addFile: (file: LocalFile) => void
  /** Offers the first line of an imported file as the article's title. Returns whether it was taken. */
  offerTitle: (title: string) => boolean
}

/** Shrinks a picture and adds it to the draft's files. Returns the attributes of its node, or undefined if it cannot be decoded. */
export async function addPicture(source: Blob, name: string, addFile: InsertTarget['addFile']) {
  const picture = await shrinkPicture(source)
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
 * @returns a message for each picture or video that was left out
 */
export function insertHtml(target: InsertTarget, html: string, rtf = ''): Promise<string[]> {
  return insertBody(target, cleanHtml(html), readRtfPictures(rtf))
}

async function insertBody({ editor, addFile }: InsertTarget, body: HTMLElement, rtfPictures: Blob[] = []): Promise<string[]> {
  const problems: string[] = []
  const placeOf = (element: Element) => {
    const text = Array.from(textBefore(element, body)).slice(-12).join('')
    return text === '' ? translate('newsroom.missed.atStart') : translate('newsroom.missed.after', { text })
  }
  // WeChat loads pictures late: `src` is a placeholder until then.
  const addressOf = (image: HTMLElement) => image.dataset['src'] ?? image.getAttribute('src') ?? ''
  const images = [...body.querySelectorAll('img')]
  const localImages = images.filter((image) => addressOf(image).startsWith('file:'))
  for (const [index, image] of images.entries()) {
    const [address, number] = [addressOf(image), index + 1]
    // With unequal counts, a picture could land in the wrong place.
    const fromRtf = rtfPictures.length === localImages.length ? rtfPictures[localImages.indexOf(image)] : undefined
    const source = address.startsWith('data:') ? dataUrlToBlob(address) : fromRtf
    const attributes = source && (await addPicture(source, translate('newsroom.pictureName', { number }), addFile))
    if (attributes === undefined) {
      const reason = source === undefined ? (localImages.includes(image) ? 'local' : 'outside') : 'format'
      problems.push(translate(`newsroom.missed.${reason}`, { number, place: placeOf(image) }))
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
  if (!editor.isDestroyed) {
    editor.view.pasteHTML(body.innerHTML)
    moveBelowSelectedBlock(editor)
  }
  return problems
}

/** Inserts a Word file at the cursor. Returns messages about what was left out. */
export async function insertDocx(target: InsertTarget, file: File): Promise<string[]> {
  const { readDocx, maxDocxMegabytes } = await import('./readDocx.ts')
  const result = await readDocx(file)
  if ('problem' in result) return [translate(`newsroom.docx.${result.problem}`, { name: file.name, megabytes: maxDocxMegabytes })]
  const body = cleanHtml(result.html)
  const first = body.firstElementChild
  if (first === null) return [translate('newsroom.docx.empty', { name: file.name })]
  const title = first.textContent.trim()
  const isOnlyHeading = first.matches('h2') && body.querySelectorAll('h2').length === 1
  if ((isOnlyHeading || first.matches('[data-align=center]')) && title.length <= maxTitleLength && target.offerTitle(title)) first.remove()
  return insertBody(target, body)
}

/** Inserts pictures, PDF attachments and Word files at the cursor. Returns a message for each file that was left out. */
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

/** Inserts a PDF file for readers to download. Returns a message if it is refused. */
export async function insertAttachment({ editor, addFile }: InsertTarget, file: File): Promise<string[]> {
  const values = { name: file.name, megabytes: maxAttachmentMegabytes }
  if (/^(audio|video)\//.test(file.type)) return [translate('newsroom.file.media', values)]
  if ((await file.slice(0, 5).text()) !== '%PDF-') return [translate('newsroom.file.type', values)]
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
