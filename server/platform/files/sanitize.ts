/** Detects an upload's type from its bytes, and removes location, device and author metadata from images, audio and video. */
import { chooseLongestEdge } from '#contract/portal/pictureSize'
import { loadSharp } from '../runtime/libraries.ts'
import { assertNoTransaction } from '../db/transact.ts'
import { domainError, DomainError } from '../runtime/errors.ts'
import type { StripResult } from './mediaMetadata.ts'
import { attachmentFormats, findOfficeFormat, hasMacros } from './officeFormats.ts'
import { assertPixelsWithin, maxPixelsOf } from './pixelLimits.ts'
import { refuseUnsupportedFormat } from './unsupportedFormats.ts'
import { WorkerThread } from '../load/workerThread.ts'

/** Anonymous uploads share one queue, and only JPEG can be downscaled while decoding. */
const maxAnonymousPixels = { jpeg: 50_000_000, other: 4_000_000 }
/** Longest edge of a stored image, in pixels. A page of text stays readable, and a large image takes about a second. */
const longestEdge = 3200

/** Audio and video are rewritten in a worker thread. */
const mediaWorker = new WorkerThread<Uint8Array, StripResult>(new URL('./mediaMetadata.ts', import.meta.url), 'a recording', 15_000)

/** Detects the type from the first bytes, ignoring the name and declared type. An unrecognised file may be audio or video. */
function sniffMediaType(bytes: Buffer): string | undefined {
  const head = bytes.toString('latin1', 0, 12)
  if (head.startsWith('\xff\xd8\xff')) return 'image/jpeg'
  if (head.startsWith('\x89PNG\r\n\x1a\n')) return 'image/png'
  if (head.startsWith('RIFF') && head.endsWith('WEBP')) return 'image/webp'
  if (head.startsWith('%PDF-')) return 'application/pdf'
  refuseUnsupportedFormat(bytes)
  return undefined
}

function fileTooLargeError(megabytes: number, isDocument: boolean): DomainError {
  const [zh, en] = isDocument
    ? ['请压缩或拆分后上传；扫描件可改用 200 dpi 扫描。', 'Compress or split it, or scan at 200 dpi.']
    : ['视频请剪短，或改用 720p 拍摄；较长的录音请分段。', 'Trim a video or record it at 720p, and split a long recording.']
  return domainError('TOO_LARGE', `文件超过 ${megabytes} MB 上限。${zh}`, `The file exceeds the limit of ${megabytes} MB. ${en}`)
}

/** Pictures are exempt from this limit, because they are stored downscaled. @throws DomainError TOO_LARGE, FILE_TYPE_REFUSED */
export function assertUploadSize(upload: Buffer, megabytes: number): void {
  if (upload.length <= megabytes * 1024 ** 2) return
  const format = sniffMediaType(upload) ?? findOfficeFormat(upload)
  if (!format?.startsWith('image/')) throw fileTooLargeError(megabytes, format !== undefined)
}

const fileTypeError = () =>
  new DomainError('FILE_TYPE_REFUSED', {
    status: 415,
    sentence: {
      zh: '不支持该文件格式。请上传 JPG、PNG、WebP、PDF、MP3、M4A、WAV 或 MP4 文件。',
      en: 'Unsupported file type. Upload a JPG, PNG, WebP, PDF, MP3, M4A, WAV or MP4 file.',
    },
  })

const attachmentTypeError = () =>
  new DomainError('FILE_TYPE_REFUSED', {
    status: 415,
    sentence: {
      zh: '不支持该文件格式。请上传 Word、Excel、PDF、图片或音视频文件；设有密码或由其他系统导出的文档，请另存为无密码的 .docx 或 .xlsx。',
      en: 'Unsupported file type. Upload a Word, Excel, PDF, picture, audio or video file. Save a protected or exported document as .docx or .xlsx without a password.',
    },
  })

/** The media type of a Word or Excel file. @throws DomainError FILE_TYPE_REFUSED if it has macros, which would reach every reader */
function findOfficeMediaType(upload: Buffer): string | undefined {
  const format = findOfficeFormat(upload)
  if (format === undefined) return undefined
  if (!hasMacros(upload)) return attachmentFormats[format]?.mediaType
  throw new DomainError('FILE_TYPE_REFUSED', {
    status: 415,
    sentence: {
      zh: '文件含有宏，请另存为 .docx 或 .xlsx 后上传。',
      en: 'The file contains macros. Save it as .docx or .xlsx and upload that.',
    },
  })
}

/** Strips location, device and author metadata from audio or video. @throws DomainError FILE_TYPE_REFUSED, FILE_NOT_READABLE */
async function stripMediaMetadata(upload: Buffer, typeError: () => DomainError): Promise<{ mediaType: string; content: Buffer }> {
  const rewritten = await mediaWorker.ask(upload)
  if (rewritten === 'FORMAT') throw typeError()
  if (rewritten !== 'BROKEN') return { ...rewritten, content: Buffer.from(rewritten.content.buffer) }
  throw new DomainError('FILE_NOT_READABLE', {
    status: 400,
    sentence: {
      zh: '音视频无法打开，文件可能不完整，请重新选择或录制。',
      en: 'The recording cannot be opened and may be incomplete. Select or record it again.',
    },
  })
}

/** Re-encodes a picture: upright, not larger than needed, without EXIF, location or thumbnail. @throws DomainError FILE_NOT_READABLE */
async function reencodeImage(bytes: Buffer, mediaType: string, isAnonymous = false): Promise<Buffer> {
  const sharp = loadSharp()
  try {
    const source = sharp(bytes, { limitInputPixels: false, failOn: 'error' })
    const header = await source.metadata()
    assertPixelsWithin(header, isAnonymous ? maxAnonymousPixels[header.format === 'jpeg' ? 'jpeg' : 'other'] : maxPixelsOf(header))
    const edge = chooseLongestEdge(header, isAnonymous ? longestEdge / 2 : longestEdge)
    const image = source
      .autoOrient()
      .resize({ width: edge, height: edge, fit: 'inside', withoutEnlargement: true })
      .timeout({ seconds: isAnonymous ? 10 : 30 })
    if (mediaType === 'image/png') return await image.png().toBuffer()
    if (mediaType === 'image/webp') return await image.webp({ quality: 85 }).toBuffer()
    return await image.flatten({ background: '#fff' }).jpeg({ quality: 85 }).toBuffer()
  } catch (error) {
    if (error instanceof DomainError) throw error
    throw new DomainError('FILE_NOT_READABLE', {
      status: 400,
      sentence: {
        zh: '图片无法打开，文件可能不完整，请重新选择或拍摄。',
        en: 'The image cannot be opened and may be incomplete. Select it again or retake it.',
      },
    })
  }
}

/** Returns a file's media type and the sanitised content to store. @throws DomainError FILE_TYPE_REFUSED, FILE_NOT_READABLE */
export async function sanitizeFile(
  upload: Buffer,
  isAnonymous: boolean,
  allowsOffice = false,
): Promise<{ mediaType: string; content: Buffer }> {
  assertNoTransaction('a file')
  const mediaType = sniffMediaType(upload) ?? (allowsOffice ? findOfficeMediaType(upload) : undefined)
  if (mediaType === undefined) return stripMediaMetadata(upload, allowsOffice ? attachmentTypeError : fileTypeError)
  // A small PNG can become a very large one.
  if (isAnonymous && mediaType.startsWith('image/'))
    return {
      mediaType: 'image/jpeg',
      content: await reencodeImage(upload, 'image/jpeg', true),
    }
  return { mediaType, content: mediaType.startsWith('image/') ? await reencodeImage(upload, mediaType) : upload }
}
