/** Validates the parts of a pack. An article has text; every other part needs an uploaded file of the matching media type. */
import type { z } from 'zod'
import type { Part, PartInput } from '#contract/party-life/study'
import { type Context, DomainError, sql } from '#platform'

type Input = z.output<typeof PartInput>
type StoredPart = z.output<typeof Part>

interface UploadedFile {
  id: string
  mediaType: string
  bytes: number
  sha256: string
}

/** Accepted media types for each kind of part. */
const mediaOf: Record<Exclude<StoredPart['kind'], 'ARTICLE'>, { fits(mediaType: string): boolean; zh: string; en: string }> = {
  AUDIO: { fits: (type) => type.startsWith('audio/'), zh: '音频（MP3、M4A、WAV）', en: 'an audio file (MP3, M4A, WAV)' },
  VIDEO: { fits: (type) => type.startsWith('video/'), zh: '视频（MP4、WebM）', en: 'a video (MP4, WebM)' },
  BOOKLET: { fits: (type) => type === 'application/pdf' || type.startsWith('image/'), zh: 'PDF 或图片', en: 'a PDF or an image' },
}

const invalidPartError = (index: number, name: string, zh: string, en: string) =>
  new DomainError('INVALID', { fields: [{ path: `body.parts.${index}.${name}`, message: `${zh} / ${en}` }] })

/**
 * Validates the parts and returns them in stored form. Each file must have been uploaded by the caller or be in the pack already.
 * @throws DomainError INVALID with the path of the part
 */
export async function buildParts(ctx: Context, inputs: readonly Input[], before: readonly StoredPart[]): Promise<StoredPart[]> {
  const existingFileIds = before.flatMap(({ fileId }) => fileId ?? [])
  const requestedFileIds = inputs.flatMap(({ fileId }) => fileId ?? [])
  const files = await ctx.query(sql<UploadedFile>`
    select id, media_type, bytes, encode(sha256, 'hex') as sha256 from platform.file
    where id = any(${requestedFileIds}::uuid[]) and (account_id = ${ctx.account.id} or id = any(${existingFileIds}::uuid[]))`)
  const byId = new Map(files.map((file) => [file.id, file]))
  if (new Set(inputs.map(({ id }) => id)).size !== inputs.length)
    throw invalidPartError(0, 'id', '内容编号不能重复。', 'Each section needs a unique ID.')
  return inputs.map((input, index) => (input.kind === 'ARTICLE' ? buildArticlePart(input, index) : buildFilePart(input, index, byId)))
}

function buildArticlePart({ id, kind, title, text, fileId }: Input, index: number): StoredPart {
  if (text.trim() === '') throw invalidPartError(index, 'text', '请输入文章正文。', 'Enter the article text.')
  if (fileId !== null)
    throw invalidPartError(index, 'fileId', '文章仅支持文字，文件请单独添加。', 'Articles are text only. Add the file separately.')
  return { id, kind, title, text, fileId: null, mediaType: 'text/plain', bytes: Buffer.byteLength(text), sha256: '' }
}

function buildFilePart({ id, kind, title, text, fileId }: Input, index: number, files: ReadonlyMap<string, UploadedFile>): StoredPart {
  const media = mediaOf[kind as keyof typeof mediaOf]
  const file = files.get(fileId ?? '')
  if (file === undefined) throw invalidPartError(index, 'fileId', `请先上传${media.zh}。`, `Upload ${media.en} first.`)
  if (!media.fits(file.mediaType))
    throw invalidPartError(index, 'fileId', `仅支持${media.zh}，请重新选择文件。`, `This must be ${media.en}; choose another file.`)
  return { id, kind, title, text, fileId: file.id, mediaType: file.mediaType, bytes: file.bytes, sha256: file.sha256 }
}
