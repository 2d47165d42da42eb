/**
 * The append-only journal file. Each batch is synced to disk before it is acknowledged. A batch left unfinished by a crash was never
 * acknowledged and is truncated. Any larger damage is reported, not repaired.
 */
import { constants } from 'node:fs'
import { type FileHandle, mkdir, open } from 'node:fs/promises'
import { join } from 'node:path'
import { encodeMark, Entry, entryBytes, isSealed, type Mark, mostRows } from './entry.ts'

/** The end of the journal: the number of its last mark, and the hash that covers everything up to it. */
export interface End {
  number: number
  hash: Buffer
}

/** The journal does not end where the platform expects: another writer has appended, or this is a different journal. */
export class OtherEnd extends Error {}

export class Journal {
  readonly #file: FileHandle
  #last: Buffer = Buffer.alloc(0)
  #number = 0
  #appending: Promise<unknown> = Promise.resolve()

  private constructor(file: FileHandle) {
    this.#file = file
  }

  /** @throws Error with recovery instructions if the journal is damaged */
  static async open(folder: string): Promise<Journal> {
    await mkdir(folder, { recursive: true, mode: 0o700 })
    const journal = new Journal(await open(join(folder, 'journal'), constants.O_RDWR | constants.O_CREAT, 0o600))
    try {
      await journal.#findEnd()
    } catch (error) {
      await journal.close()
      throw error
    }
    return journal
  }

  get end(): End {
    return { number: this.#number, hash: this.#last.length === 0 ? Buffer.alloc(32) : new Entry(this.#last, 0).hash }
  }

  /**
   * Appends a batch of rows and its mark.
   * @param after the entry number at which the platform expects the journal to end
   * @throws OtherEnd if it ends elsewhere
   * @throws the disk's error if writing fails; nothing is added then
   */
  append(after: number, rows: Buffer, mark: Mark): Promise<End> {
    const appended = this.#appending.then(async () => {
      // Another process may use the same folder, for example during a restart.
      if ((await this.#file.stat()).size !== this.#number * entryBytes) await this.#findEnd()
      if (after !== this.#number) throw new OtherEnd()
      const markBytes = encodeMark(mark, this.#last, rows)
      const start = this.#number * entryBytes
      try {
        await writeFully(this.#file, rows, start)
        await writeFully(this.#file, markBytes, start + rows.length)
        await this.#file.datasync()
      } catch (error) {
        await this.#file.truncate(start)
        throw error
      }
      this.#last = markBytes
      this.#number += rows.length / entryBytes + 1
      return this.end
    })
    this.#appending = appended.catch(() => {})
    return appended
  }

  /** Reads up to `limit` entries after entry number `after`, in order. */
  async read(after: number, limit: number): Promise<Buffer> {
    const bytes = Buffer.alloc(Math.max(0, Math.min(limit, this.#number - after)) * entryBytes)
    const { bytesRead } = await this.#file.read(bytes, 0, bytes.length, after * entryBytes)
    return bytes.subarray(0, bytesRead)
  }

  async close(): Promise<void> {
    await this.#appending
    await this.#file.close()
  }

  /** Truncates the file to the last mark with a valid hash. A crash can leave at most one unfinished batch. */
  async #findEnd(): Promise<void> {
    const entryCount = Math.floor((await this.#file.stat()).size / entryBytes)
    const from = Math.max(0, entryCount - 2 * (mostRows + 1))
    const tail = Buffer.alloc((entryCount - from) * entryBytes)
    await this.#file.read(tail, 0, tail.length, from * entryBytes)
    const index = findLastValidMark(tail, from === 0)
    this.#number = from + index + 1
    if (entryCount - this.#number > mostRows + 1) {
      throw new Error(
        '见证日志末端已损坏：请从备份恢复该文件夹，或将其移走另存，使用空文件夹重新开始见证。\n' +
          'The end of the journal is damaged: restore this folder from its backup, or put it away and let the witness begin with an empty one.',
      )
    }
    this.#last = index < 0 ? Buffer.alloc(0) : Buffer.from(new Entry(tail, index).bytes)
    await this.#file.truncate(this.#number * entryBytes)
  }
}

/**
 * Returns the index of the last mark with a valid hash, or -1.
 * @param whole true if `entries` starts at the beginning of the journal
 */
function findLastValidMark(entries: Buffer, whole: boolean): number {
  const marks = Array.from({ length: entries.length / entryBytes }, (_, i) => i).filter((i) => new Entry(entries, i).isMark)
  const part = (from: number, to: number) => entries.subarray(from * entryBytes, to * entryBytes)
  const validMark = marks.findLast((index, n) => {
    const previous = marks[n - 1]
    if (previous === undefined) return whole && isSealed(Buffer.alloc(0), part(0, index), new Entry(entries, index))
    return isSealed(part(previous, previous + 1), part(previous + 1, index), new Entry(entries, index))
  })
  return validMark ?? -1
}

async function writeFully(file: FileHandle, bytes: Buffer, start: number): Promise<void> {
  for (let written = 0; written < bytes.length;) {
    written += (await file.write(bytes, written, bytes.length - written, start + written)).bytesWritten
  }
}
