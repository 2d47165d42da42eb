/**
 * The station node's storage. A stolen disk reveals only ids and ticket numbers: parcels are encrypted for the platform, notes for the
 * clerks, and sessions and accounts are hashed. Writes are synchronous, so they cannot be reordered.
 */
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import type { z } from 'zod'
import type { Parcel } from '#contract/node'
import type { Kept } from '#contract/public-services/queue'

export interface StoredParcel extends z.output<typeof Parcel> {
  officeId: string
  /** Hash of the account that submitted it. */
  owner: string
  /** When it was received, in epoch milliseconds of estimated platform time. */
  cameAt: number
  /** Null if the parcel is a file. */
  packageId: string | null
  /** Size of the content while it is stored. */
  bytes: number
  /** When its status last changed, in epoch milliseconds. */
  since: number
  /** When the platform last responded to a delivery; 0 if never. */
  triedAt: number
  /** Hash of the session used for that delivery. */
  triedIn?: string
}

export interface StationState {
  /** The day of the last successful platform check and the account hash, keyed by the hash of session, device, post and office. */
  admitted: Record<string, { day: string; owner: string }>
  /** By office. */
  queues: Record<string, Kept>
  /** In order of arrival. */
  parcels: StoredParcel[]
  /** Milliseconds by which the platform's clock is ahead of this computer's. */
  offsetMs: number
}

/** Writes atomically (temporary file, fsync, rename, folder fsync), so that a power cut leaves either the old or the new file. */
export function writeFileAtomically(path: string, content: string): void {
  writeFileSync(`${path}.part`, content, { flush: true, mode: 0o600 })
  renameSync(`${path}.part`, path)
  // Windows cannot open a folder.
  if (process.platform === 'win32') return
  const folder = openSync(dirname(path), 'r')
  fsyncSync(folder)
  closeSync(folder)
}

export class StationStore {
  readonly #file: string
  readonly #sealed: string
  #state: StationState = { admitted: {}, queues: {}, parcels: [], offsetMs: 0 }

  /** @throws Error if the state file is unreadable */
  constructor(folder: string) {
    this.#file = join(folder, 'state.json')
    this.#sealed = join(folder, 'sealed')
    mkdirSync(this.#sealed, { recursive: true, mode: 0o700 })
    try {
      if (existsSync(this.#file)) this.#state = JSON.parse(readFileSync(this.#file, 'utf8')) as StationState
    } catch (cause) {
      throw new Error(
        `${this.#file} 无法读取。请移走该文件后重启，各电脑将重新提交待同步的办件。\n` +
          `${this.#file} cannot be read. Move it away and start again: each computer will resubmit its unsent items.`,
        { cause },
      )
    }
  }

  get state(): Readonly<StationState> {
    return this.#state
  }

  /**
   * Saves a change to disk, and then to memory.
   * @throws Error if the disk is full
   */
  keep(change: Partial<StationState>): void {
    const state = { ...this.#state, ...change }
    const text = JSON.stringify(state)
    if (text !== JSON.stringify(this.#state)) writeFileAtomically(this.#file, text)
    this.#state = state
  }

  /** @throws Error when the disk is full */
  keepParcel(parcel: StoredParcel, sealed: string): void {
    writeFileAtomically(join(this.#sealed, parcel.id), sealed)
    this.keep({ parcels: [...this.#state.parcels, parcel] })
  }

  /** Returns a parcel's encrypted content, or undefined if its file is missing. */
  findSealed(id: string): string | undefined {
    const path = join(this.#sealed, id)
    return existsSync(path) ? readFileSync(path, 'utf8') : undefined
  }

  /** Deletes the content of delivered and removed parcels. */
  sweep(): void {
    const neededIds = new Set(this.#state.parcels.flatMap(({ id, stands }) => (stands === 'arrived' ? [] : id)))
    for (const name of readdirSync(this.#sealed)) if (!neededIds.has(name)) rmSync(join(this.#sealed, name))
  }
}
