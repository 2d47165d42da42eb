/**
 * Serves stored files with range support, so that interrupted downloads can resume (RFC 9110, 14). A request for several ranges, or for a
 * file that has changed, gets the whole file.
 */
import { createReadStream } from 'node:fs'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { decryptFile } from '../files/encryption.ts'

/** An immutable, content-addressed file. Read it with `readStoredFile`. */
export interface FileOnDisk {
  /** The encrypted file, if files are stored on disk. Programs get a path from `Files.toLocalPath`. */
  path: string
  bytes: number
  mediaType: string
  /** The content hash, used as `ETag`. */
  sha256: string
  /** Set for Word and Excel files, which every route sends as downloads. */
  downloadName?: string | undefined
  /** Set it only if `read` returns the output of `encryptFile`. */
  key?: Buffer
  /** Streams the content from the storage. Default: reads `path` from disk. */
  read?: (first?: number, last?: number) => Readable
}

/** Streams a file's content from byte `first` to byte `last`. A file with a `key` is decrypted in memory. */
export function readStoredFile(file: FileOnDisk, first = 0, last = file.bytes - 1): Readable {
  const { key, read = (start?: number, end?: number) => createReadStream(file.path, { start, end }) } = file
  if (key === undefined) return read(first, last)
  const decrypt = async function* () {
    yield decryptFile(key, await buffer(read())).subarray(first, last + 1)
  }
  return Readable.from(decrypt(), { objectMode: false })
}

/** The first and last requested byte; `whole` for a missing or unsupported header, `none` for a range outside the file. */
export function parseRange(header: string | undefined, bytes: number): { first: number; last: number } | 'whole' | 'none' {
  const match = /^bytes=(\d*)-(\d*)$/.exec(header?.trim() ?? '')
  const [, from = '', until = ''] = match ?? []
  if (match === null || (from === '' && until === '')) return 'whole'
  if (from === '') {
    const tail = Math.min(Number(until), bytes)
    return tail === 0 ? 'none' : { first: bytes - tail, last: bytes - 1 }
  }
  const first = Number(from)
  const last = until === '' ? bytes - 1 : Math.min(Number(until), bytes - 1)
  if (until !== '' && Number(until) < first) return 'whole'
  return first >= bytes ? 'none' : { first, last }
}

/** Sends the file, or the part of it that is asked for. */
export function sendStoredFile(request: FastifyRequest, reply: FastifyReply, file: FileOnDisk): void {
  const { bytes, mediaType, sha256 } = file
  const tag = `"${sha256}"`
  const condition = request.headers['if-range']
  const range = condition !== undefined && condition !== tag ? 'whole' : parseRange(request.headers.range, bytes)
  reply.header('accept-ranges', 'bytes').header('etag', tag).type(mediaType)
  if (range === 'none') return void reply.status(416).header('content-range', `bytes */${bytes}`).send()
  const { first, last } = range === 'whole' ? { first: 0, last: bytes - 1 } : range
  if (range !== 'whole') reply.status(206).header('content-range', `bytes ${first}-${last}/${bytes}`)
  // Fastify would read a stream to its end, although it sends nothing.
  if (request.method === 'HEAD') return void reply.header('content-length', last - first + 1).send(Readable.from([]))
  // A stream that fails before its first byte becomes an error response, which must not describe the file.
  const content = readStoredFile(file, first, last).once('error', () => {
    if (reply.raw.headersSent) return
    for (const name of ['accept-ranges', 'cache-control', 'content-disposition', 'content-length', 'content-range', 'etag']) {
      reply.removeHeader(name)
      reply.raw.removeHeader(name)
    }
  })
  reply.header('content-length', last - first + 1).send(content)
}
