/** Response extras besides JSON: cookies, raw bytes, a stored file and its download name. */
import { hash } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import type { FastifyReply, FastifyRequest } from 'fastify'
import type { ResponseExtras } from '../operations/handle.ts'
import { type FileOnDisk, sendStoredFile } from '../operations/ranges.ts'

/** HLS playlists and captions, which are long and repetitive, and which a player needs before it starts. */
const compressedTypes = /mpegurl|^text\/vtt/

/** Buffers cookies and bytes until commit, so that a failed or retried transaction sends none. */
export function createResponseBuffer(
  isSecure: boolean,
  request: FastifyRequest,
  reply: FastifyReply,
): { answer: ResponseExtras; findPdfHash(): string | undefined; isPlainJson: () => boolean; send(): boolean } {
  const cookies = new Map<string, string>()
  let content: { bytes: Buffer; mediaType: string } | undefined
  let file: FileOnDisk | undefined
  let downloadName: string | undefined
  const headers: Record<string, string | number> = {}
  let isEmpty = false
  return {
    answer: {
      cookie(name, value, seconds) {
        const secure = isSecure ? '; Secure' : ''
        cookies.set(name, `${name}=${value}; Path=/; HttpOnly; SameSite=Strict; Max-Age=${seconds}${secure}`)
      },
      bytes(bytes, mediaType, name) {
        content = { bytes, mediaType }
        downloadName = name
      },
      kept(stored, name) {
        file = stored
        downloadName = name ?? stored.downloadName
      },
      headers: (values) => void Object.assign(headers, values),
      noContent() {
        isEmpty = true
      },
    },
    findPdfHash() {
      if (file?.mediaType === 'application/pdf') return file.sha256
      return content?.mediaType === 'application/pdf' ? hash('sha256', content.bytes) : undefined
    },
    isPlainJson: () => cookies.size === 0 && content === undefined && file === undefined && !isEmpty,
    send() {
      for (const cookie of cookies.values()) reply.header('set-cookie', cookie)
      if (downloadName !== undefined) reply.header('content-disposition', contentDisposition(downloadName))
      reply.headers(headers)
      if (isEmpty) {
        reply.status(204).send()
        return true
      }
      if (file !== undefined) {
        sendStoredFile(request, reply, file)
        return true
      }
      if (content === undefined) return false
      const isGzipped = compressedTypes.test(content.mediaType) && /\bgzip\b/.test(request.headers['accept-encoding'] ?? '')
      if (isGzipped) reply.header('content-encoding', 'gzip').header('vary', 'accept-encoding')
      reply.type(content.mediaType).send(isGzipped ? gzipSync(content.bytes) : content.bytes)
      return true
    },
  }
}

/** Headers cannot contain Chinese, so the name is percent-encoded (RFC 5987). Older clients get `file` plus the extension. */
function contentDisposition(name: string): string {
  const extension = /\.[a-z0-9]{1,5}$/.exec(name)?.[0] ?? ''
  const encoded = encodeURIComponent(name).replaceAll(/['()*]/g, (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`)
  return `attachment; filename="file${extension}"; filename*=UTF-8''${encoded}`
}
