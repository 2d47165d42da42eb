/** Validates the chapters of a course, and collects the files and questions that a phone needs to use them offline. */
import { documentAssetIds, documentFiles, documentText, findOpenNotice } from '#contract/media/document'
import type { Part, PartInput } from '#contract/party-life/study'
import { describeDownloads } from '#modules/media/library'
import { getQuizQuestions } from '#modules/party-life/questionbank'
import { type Context, type DomainError, type Node, sql, validationError } from '#platform'

/** Chapters that were stored before these fields existed lack them. */
export const partDefaults = { document: null, assetId: null, questions: [], attachments: [], captions: [] } satisfies Partial<Part>

type StoredFile = Omit<Part['attachments'][number], 'text'> & { pages: Part['attachments'] | null }
type Content = Partial<Part> & Pick<Part, 'mediaType' | 'bytes'>

/** Accepted media types for each kind of chapter with a file. */
const mediaOf = {
  AUDIO: { pattern: /^audio\//, zh: '音频', en: 'an audio file' },
  VIDEO: { pattern: /^video\//, zh: '视频', en: 'a video' },
  BOOKLET: { pattern: /^image\/|^application\/pdf$/, zh: 'PDF、Word 文档、幻灯片或图片', en: 'a PDF, a Word file, slides or an image' },
}

const invalidPart = (index: number, name: string, zh: string, en: string): DomainError =>
  validationError('INVALID', `body.parts.${index}.${name}`, zh, en)

const sumBytes = (files: readonly { bytes: number }[]): number => files.reduce((sum, { bytes }) => sum + bytes, 0)
export const assetIdsOf = (parts: readonly Part[]): string[] => parts.flatMap(({ assetId }) => assetId ?? [])

/** An older client omits the newer fields. Their stored values stay, unless it changed the text or file that they stand for. */
function withStoredValues(input: PartInput, stored: Part | undefined): PartInput {
  return {
    ...input,
    document: input.document === undefined && stored?.text === input.text ? stored.document : input.document,
    assetId: input.assetId === undefined && stored?.fileId === input.fileId ? stored.assetId : input.assetId,
    questionIds: input.questionIds ?? stored?.questions?.map(({ id }) => id),
  }
}

/** Loads the files that the caller uploaded, or that the course already has. */
async function loadUsableFiles(ctx: Context, inputs: readonly PartInput[], before: readonly Part[]): Promise<Map<string, StoredFile>> {
  const idsOf = ({ fileId, document }: Pick<PartInput, 'fileId' | 'document'>) => [
    ...(fileId === null ? [] : [fileId]),
    ...(document ? documentFiles(document).map((file) => file.fileId) : []),
  ]
  const files = await ctx.query(sql<StoredFile>`
    select id, media_type, bytes, encode(sha256, 'hex') as sha256, (select pages from study.document where file_id = f.id) from platform.file f
    where id = any(${inputs.flatMap(idsOf)}::uuid[]) and (account_id = ${ctx.account.id} or id = any(${before.flatMap(idsOf)}::uuid[]))`)
  return new Map(files.map((file) => [file.id, file]))
}

function buildArticle({ document = null, fileId, ...input }: PartInput, index: number, files: ReadonlyMap<string, StoredFile>): Content {
  const notice = document && findOpenNotice(document)
  if (notice) throw invalidPart(index, 'document', notice.zh, notice.en)
  const text = document === null ? input.text : documentText(document)
  const attachments = (document === null ? [] : documentFiles(document)).map(({ fileId: id, name }) => {
    const file = files.get(id)
    if (file === undefined)
      throw invalidPart(index, 'document', `“${name}”尚未上传成功，请删除后重新插入。`, `“${name}” was not uploaded. Insert it again.`)
    return { id, mediaType: file.mediaType, bytes: file.bytes, sha256: file.sha256, text: '' }
  })
  if (text.trim() === '' && attachments.length === 0) throw invalidPart(index, 'text', '请输入文章正文。', 'Enter the article text.')
  if (fileId !== null) throw invalidPart(index, 'fileId', '文件请作为单独的章节添加。', 'Add the file as a chapter of its own.')
  if (document !== null && documentAssetIds(document).length > 0)
    throw invalidPart(
      index,
      'document',
      '音视频请作为单独的章节添加，以便离线学习。',
      'Add audio and video as chapters, so that they work offline.',
    )
  return { text, document, attachments, mediaType: 'text/plain', bytes: Buffer.byteLength(text) + sumBytes(attachments) }
}

async function buildFile(
  ctx: Context,
  { text, fileId, assetId = null }: PartInput,
  media: (typeof mediaOf)[keyof typeof mediaOf],
  index: number,
  files: ReadonlyMap<string, StoredFile>,
): Promise<Content> {
  const asset = assetId === null ? undefined : (await describeDownloads(ctx, [assetId])).get(assetId)
  const file = assetId === null ? files.get(fileId ?? '') : asset && { ...asset, id: asset.fileId, pages: null }
  if (file === undefined) throw invalidPart(index, 'fileId', `请先上传或选择${media.zh}。`, `Upload or choose ${media.en} first.`)
  const { id, mediaType, bytes, sha256, pages } = file
  if (!media.pattern.test(mediaType))
    throw invalidPart(index, 'fileId', `仅支持${media.zh}，请重新选择文件。`, `This must be ${media.en}; choose another file.`)
  return { text, fileId: id, assetId, mediaType, bytes, sha256, attachments: pages ?? [] }
}

/**
 * Validates the chapters and returns them in stored form.
 * @param before the course's published chapters, then its pending ones
 * @throws DomainError INVALID with the path of the chapter
 */
export async function buildParts(ctx: Context, node: Node, sent: readonly PartInput[], before: readonly Part[]): Promise<Part[]> {
  if (new Set(sent.map(({ id }) => id)).size !== sent.length)
    throw invalidPart(0, 'id', '内容编号不能重复。', 'Each section needs a unique ID.')
  const stored = new Map(before.map((part) => [part.id, part]))
  const inputs = sent.map((input) => withStoredValues(input, stored.get(input.id)))
  const files = await loadUsableFiles(ctx, inputs, before)
  const parts: Part[] = []
  for (const [index, input] of inputs.entries()) {
    const { id, kind, title } = input
    const empty = { ...partDefaults, id, kind, title, text: '', fileId: null, sha256: '' }
    if (kind === 'QUIZ') {
      const questions = await getQuizQuestions(ctx, node, input.questionIds ?? [], `body.parts.${index}.questionIds`)
      parts.push({ ...empty, questions, mediaType: 'application/json', bytes: Buffer.byteLength(JSON.stringify(questions)) })
    } else
      parts.push({
        ...empty,
        ...(kind === 'ARTICLE' ? buildArticle(input, index, files) : await buildFile(ctx, input, mediaOf[kind], index, files)),
      })
  }
  return parts
}

/** The bytes that a phone downloads. It takes the pages of a converted document instead of the PDF. */
export const countDownloadBytes = (parts: readonly Part[]): number =>
  sumBytes(
    parts.flatMap((part): { bytes: number }[] => (part.kind === 'BOOKLET' && part.attachments.length > 0 ? part.attachments : [part])),
  )

/** Adds the current file and the captions of each library asset, because transcoding it again replaces its file. */
export async function withCurrentAssets(ctx: Context, parts: readonly Part[]): Promise<Part[]> {
  const downloads = await describeDownloads(ctx, assetIdsOf(parts))
  return parts.map((part) => ({ ...partDefaults, ...part, ...downloads.get(part.assetId ?? '') }))
}
