/** The cursor of the offline snapshot. It lists what the phone holds and travels in a URL, so it is compressed and limited in length. */
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { z } from 'zod'

const Cursor = z.strictObject({
  /** The format version. Increase it when the pages need data that older responses lack; phones then download everything again. */
  shape: z.literal(2),
  /** The post, role and node. A cursor for a different post is ignored. */
  post: z.string(),
  /** The hash, revision or (for daily entries) date of each entry other than gatherings, by short key. */
  small: z.record(z.string(), z.string()),
  /** A hash of all keys in the snapshot. */
  held: z.string(),
  /** Changes up to this revision were sent. */
  revision: z.int(),
  /** While paging: the target revision (`to`) and the last gathering sent (`after`). */
  to: z.int().nullable(),
  after: z.string().nullable(),
})
export type Cursor = z.output<typeof Cursor>

/** In characters. Proxies commonly refuse a request line above 8 KB. */
const maxEncodedLength = 4000
const maxJsonBytes = 256 * 1024
/** Marks a compressed cursor. Phones may still hold an uncompressed one, which is base64url and so contains no dot. */
const compressedPrefix = 'z.'

/** Encodes a cursor in at most 4,000 characters. Entries that do not fit are left out, so the next request sends them again. */
export function encodeCursor(cursor: Cursor): string {
  const encoded = compressedPrefix + deflateRawSync(JSON.stringify(cursor)).toString('base64url')
  if (encoded.length <= maxEncodedLength) return encoded
  const entries = Object.entries(cursor.small)
  return encodeCursor({ ...cursor, small: Object.fromEntries(entries.slice(0, Math.floor(entries.length * 0.9))) })
}

/** Returns undefined for an invalid cursor, which causes a full download. */
export function decodeCursor(since: string | undefined): Cursor | undefined {
  if (since === undefined) return undefined
  try {
    const json = since.startsWith(compressedPrefix)
      ? inflateRawSync(Buffer.from(since.slice(compressedPrefix.length), 'base64url'), { maxOutputLength: maxJsonBytes })
      : Buffer.from(since, 'base64url')
    return Cursor.safeParse(JSON.parse(json.toString())).data
  } catch {
    return undefined
  }
}
