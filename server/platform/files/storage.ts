/** The interface through which all stored content is read and written. */
import type { Readable } from 'node:stream'
import { DomainError } from '../runtime/errors.ts'

export type Content = Iterable<Uint8Array> | AsyncIterable<Uint8Array>

/**
 * A key is a relative path with `/` as separator. Keys are made by the server, never taken from users. There is no listing: the database
 * knows every key. While a remote store is down or slow, every method and stream fails with `storageUnavailableError`.
 */
export interface Storage {
  /** Stores content atomically and durably, replacing any under the same key. */
  write(key: string, content: Content): Promise<void>
  /** Like `write`, from a file made by `DiskStorage.withTemporaryFile`. It may take the file away. */
  writeFile(key: string, path: string): Promise<void>
  /** Streams the bytes `first` to `last`, inclusive; default: all. If the key does not exist, the stream fails (`isMissingContent`). */
  read(key: string, first?: number, last?: number): Readable
  /** A faster `read` for decryption: it yields full blocks of 256 KiB, then the rest. Each is valid only until the next is requested. */
  readBlocks?(key: string, first: number, last: number): Content
  /** @returns undefined if the key does not exist */
  stat(key: string): Promise<{ bytes: number } | undefined>
  /** Does nothing if the key does not exist. */
  remove(key: string): Promise<void>
  /** The space left, in bytes; Infinity if the store does not say. */
  freeBytes(): Promise<number>
}

export const missingContentError = (): DomainError =>
  new DomainError('NOT_FOUND', {
    sentence: {
      zh: '服务器上的文件缺失或已损坏，请联系系统管理员从备份恢复。',
      en: 'The file is missing or damaged on the server. Ask the system administrator to restore it from a backup.',
    },
  })

/** Whether a stream of `Storage.read` failed because its key does not exist. */
export const isMissingContent = (error: unknown): boolean => ['ENOENT', 'NOT_FOUND'].includes(String((error as { code?: unknown }).code))

const unavailableMessage = {
  zh: '文件存储暂时不可用，请稍后重试，已保存的文件不受影响。',
  en: 'File storage is temporarily unavailable. Try again shortly; saved files are not affected.',
}

/** BUSY, which is sent as 503 with Retry-After. @param cause goes to the log */
export const storageUnavailableError = (cause: unknown): DomainError =>
  new DomainError('BUSY', { retryAfter: 2, sentence: unavailableMessage, cause })

export const isStorageUnavailable = (error: unknown): boolean => error instanceof DomainError && error.sentence === unavailableMessage
