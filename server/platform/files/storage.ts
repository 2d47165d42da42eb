/** The interface through which all stored files are read and written, and its implementation on a local or mounted disk. */
import { randomUUID } from 'node:crypto'
import { constants, createReadStream } from 'node:fs'
import { type FileHandle, mkdir, open, readdir, rename, rm, stat, statfs, utimes } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { Readable } from 'node:stream'

type Content = Iterable<Uint8Array> | AsyncIterable<Uint8Array>

/** A key is a relative path with `/` as separator. Keys are made by the server, never taken from users. */
export interface Storage {
  /** Stores content atomically and durably, replacing any under the same key. */
  write(key: string, content: Content): Promise<void>
  /** Writes from byte `offset` on. If `content` fails, the bytes received so far are kept. */
  writeAt(key: string, offset: number, content: Content): Promise<void>
  /** Streams the bytes `first` to `last`, inclusive. Default: all. */
  read(key: string, first?: number, last?: number): Readable
  /** @returns undefined if the key does not exist */
  stat(key: string): Promise<{ bytes: number; modifiedAt: Date } | undefined>
  /** Sets the modification time to now. @returns false if the key does not exist */
  touch(key: string): Promise<boolean>
  /** @returns false if `from` does not exist */
  move(from: string, to: string): Promise<boolean>
  /** Does nothing if the key does not exist. */
  remove(key: string): Promise<void>
  /** The names directly below a prefix. */
  list(prefix: string): Promise<string[]>
  /** A path or address from which a program such as FFmpeg can read the content. */
  locate(key: string): string
  /** The space left, in bytes. */
  freeBytes(): Promise<number>
}

/** Other users of the operating system must not read uploads. */
const [folderMode, fileMode] = [0o700, 0o600]
/** Larger than Node's default, which makes video segments noticeably cheaper to serve. */
const readChunkBytes = 256 * 1024

/** Resolves to undefined if the path does not exist, and passes other errors on. */
const unlessMissing = <T>(work: Promise<T>): Promise<T | undefined> =>
  work.catch((error: NodeJS.ErrnoException) => (error.code === 'ENOENT' || error.code === 'ENOTDIR' ? undefined : Promise.reject(error)))

async function writeAndClose(handle: FileHandle, offset: number, content: Content): Promise<void> {
  try {
    for await (const chunk of content)
      for (let done = 0; done < chunk.length;) {
        const { bytesWritten } = await handle.write(chunk, done, chunk.length - done, offset)
        done += bytesWritten
        offset += bytesWritten
      }
  } finally {
    await handle.sync().finally(() => handle.close())
  }
}

export class DiskStorage implements Storage {
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
  }

  locate(key: string): string {
    return join(this.#folder, key)
  }

  async #createParent(key: string): Promise<string> {
    await mkdir(dirname(this.locate(key)), { recursive: true, mode: folderMode })
    return this.locate(key)
  }

  async write(key: string, content: Content): Promise<void> {
    const temporary = `${key}.${randomUUID()}`
    try {
      await this.writeAt(temporary, 0, content)
      await this.move(temporary, key)
    } catch (error) {
      await this.remove(temporary)
      throw error
    }
  }

  async writeAt(key: string, offset: number, content: Content): Promise<void> {
    await writeAndClose(await open(await this.#createParent(key), constants.O_WRONLY | constants.O_CREAT, fileMode), offset, content)
  }

  read(key: string, first = 0, last = Infinity): Readable {
    return createReadStream(this.locate(key), { start: first, end: last, highWaterMark: readChunkBytes })
  }

  async stat(key: string): Promise<{ bytes: number; modifiedAt: Date } | undefined> {
    const found = await unlessMissing(stat(this.locate(key)))
    return found && { bytes: found.size, modifiedAt: found.mtime }
  }

  async touch(key: string): Promise<boolean> {
    return (await unlessMissing(utimes(this.locate(key), new Date(), new Date()).then(() => true))) ?? false
  }

  async move(from: string, to: string): Promise<boolean> {
    const target = await this.#createParent(to)
    if ((await unlessMissing(rename(this.locate(from), target).then(() => true))) === undefined) return false
    // The rename is durable only after the folder is synced, which not every system supports.
    const folder = await open(dirname(target), 'r')
    await folder.sync().catch(() => {})
    await folder.close()
    return true
  }

  async remove(key: string): Promise<void> {
    await unlessMissing(rm(this.locate(key)))
  }

  async list(prefix: string): Promise<string[]> {
    return (await unlessMissing(readdir(this.locate(prefix)))) ?? []
  }

  async freeBytes(): Promise<number> {
    await mkdir(this.#folder, { recursive: true, mode: folderMode })
    const { bavail, bsize } = await statfs(this.#folder)
    return bavail * bsize
  }
}
