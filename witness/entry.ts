/**
 * The journal's binary format. Every entry is 64 bytes, so an entry's position in the file is its number. Sizes below are in bytes.
 *
 * Row: transaction (8), id (16), write time (8), SHA-256 of the audit row's content (32).
 * Mark, the checkpoint that ends each batch: zeros (8), `isAhead` as 1 or 0 (1), `goesOnAfter` (7), `completeUntil` (8), `receivedAt` (8),
 * hash (32).
 *
 * A mark's hash is SHA-256 over all bytes from the start of the previous mark up to the hash itself. The marks form a hash chain, so each
 * covers the whole journal before it.
 *
 * Numbers are big-endian; times are milliseconds since 1970. The first 24 bytes of rows sort them in commit order.
 */
import { createHash, hash } from 'node:crypto'

export const entryBytes = 64
const sortKeyBytes = 24
const hashOffset = 32
/** Offset of the `isAhead` flag. It uses the top byte of `goesOnAfter`, which no entry number is large enough to need. */
const aheadFlagOffset = 8
/** Maximum rows per batch. */
export const mostRows = 8192

export interface Row {
  /** The entry's first 32 bytes in hex: transaction, id and the row's write time. */
  head: string
  /** The audit row's full content as one string. */
  said: string
}

export function encodeRows(rows: readonly Row[]): Buffer {
  const bytes = Buffer.alloc(rows.length * entryBytes)
  for (const [i, { head, said }] of rows.entries()) bytes.write(head + hash('sha256', said, 'hex'), i * entryBytes, 'hex')
  return bytes
}

/** A checkpoint's fields, apart from its hash. */
export interface Mark {
  /** The last entry whose row the platform still had. Lower than the entry before this batch if the latest rows were lost. */
  goesOnAfter: number
  /** All rows written before this time, by the platform's clock, have been uploaded. */
  completeUntil: number
  /** By the clock of the witness. */
  receivedAt: number
  /** True if the rows were sent out of commit order because an older transaction was still open. They are sent again after it ends. */
  isAhead: boolean
}

export function encodeMark(mark: Mark, previous: Buffer, rows: Buffer): Buffer {
  const bytes = Buffer.alloc(entryBytes)
  bytes.writeBigUInt64BE(BigInt(mark.goesOnAfter), aheadFlagOffset)
  if (mark.isAhead) bytes[aheadFlagOffset] = 1
  bytes.writeBigUInt64BE(BigInt(mark.completeUntil), 16)
  bytes.writeBigUInt64BE(BigInt(mark.receivedAt), sortKeyBytes)
  hashParts([previous, rows, bytes.subarray(0, hashOffset)]).copy(bytes, hashOffset)
  return bytes
}

/** A view of one journal entry in a buffer, without copying. */
export class Entry {
  readonly bytes: Buffer
  constructor(entries: Buffer, index: number) {
    this.bytes = entries.subarray(index * entryBytes, (index + 1) * entryBytes)
  }

  get isMark(): boolean {
    return this.bytes.readBigUInt64BE(0) === 0n
  }

  get mark(): Mark {
    return {
      // Reads the lower six of the seven bytes, which is enough for any journal.
      goesOnAfter: this.bytes.readUIntBE(aheadFlagOffset + 2, 6),
      completeUntil: this.#number(16),
      receivedAt: this.#number(sortKeyBytes),
      isAhead: this.bytes[aheadFlagOffset] === 1,
    }
  }

  get transaction(): string {
    return this.bytes.readBigUInt64BE(0).toString()
  }

  get id(): string {
    const hex = this.bytes.toString('hex', 8, sortKeyBytes)
    return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`
  }

  get at(): number {
    return this.#number(sortKeyBytes)
  }

  /** The key that sorts rows in commit order. */
  get place(): Buffer {
    return this.bytes.subarray(0, sortKeyBytes)
  }

  get hash(): Buffer {
    return this.bytes.subarray(hashOffset)
  }

  #number(at: number): number {
    return Number(this.bytes.readBigUInt64BE(at))
  }
}

const hashParts = (parts: readonly Buffer[]): Buffer => {
  const hasher = createHash('sha256')
  for (const part of parts) hasher.update(part)
  return hasher.digest()
}

/**
 * Checks that a mark's hash matches the rows before it.
 * @param previous the preceding mark; empty for the first batch
 */
export const isSealed = (previous: Buffer, rows: Buffer, mark: Entry): boolean =>
  hashParts([previous, rows, mark.bytes.subarray(0, hashOffset)]).equals(mark.hash)
