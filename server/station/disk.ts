/**
 * All that a node keeps. Whoever takes the disk away reads ids and ticket numbers: parcels are sealed to the platform, notes to the clerks, and of a session
 * or an account there is only a hash. Writing is synchronous, so that changes never overtake each other.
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

export interface Held extends z.output<typeof Parcel> {
  officeId: string
  /** Hash of the account that gave it. */
  owner: string
  /** When it was given, by the platform's clock as far as the node knew it; in milliseconds since 1970. */
  cameAt: number
  /** Null: it is a file. */
  packageId: string | null
  /** Of its content, while that is kept. */
  bytes: number
  /** Since when it stands so, in milliseconds since 1970. */
  since: number
  /** When the platform last answered to it; 0: not yet. */
  triedAt: number
  /** Hash of the session in which it was carried then. */
  triedIn?: string
}

export interface State {
  /** By the hash of session, device, post and office: the day on which the platform last let them in, and the hash of their account. */
  admitted: Record<string, { day: string; owner: string }>
  /** By office. */
  queues: Record<string, Kept>
  /** In the order in which they came. */
  parcels: Held[]
  /** Milliseconds by which the platform's clock is ahead of this computer's. */
  offsetMs: number
}

/** Writes beside, flushes, renames, and flushes the folder: after a power cut a file is there whole or as it was. */
export function writeWhole(path: string, content: string): void {
  writeFileSync(`${path}.part`, content, { flush: true, mode: 0o600 })
  renameSync(`${path}.part`, path)
  // Windows cannot open a folder.
  if (process.platform === 'win32') return
  const folder = openSync(dirname(path), 'r')
  fsyncSync(folder)
  closeSync(folder)
}

export class Disk {
  readonly #file: string
  readonly #sealed: string
  #state: State = { admitted: {}, queues: {}, parcels: [], offsetMs: 0 }

  /** @throws Error when what is there cannot be read */
  constructor(folder: string) {
    this.#file = join(folder, 'state.json')
    this.#sealed = join(folder, 'sealed')
    mkdirSync(this.#sealed, { recursive: true, mode: 0o700 })
    try {
      if (existsSync(this.#file)) this.#state = JSON.parse(readFileSync(this.#file, 'utf8')) as State
    } catch (cause) {
      throw new Error(
        `${this.#file} 读不了。请把它移走再启动：各台电脑会把没送出的件重新交来。\n` +
          `${this.#file} cannot be read. Move it away and start again: each computer hands over anew what it has not sent.`,
        { cause },
      )
    }
  }

  get state(): Readonly<State> {
    return this.#state
  }

  /** On the disk first, then in memory. @throws Error when the disk is full */
  keep(change: Partial<State>): void {
    const state = { ...this.#state, ...change }
    const text = JSON.stringify(state)
    if (text !== JSON.stringify(this.#state)) writeWhole(this.#file, text)
    this.#state = state
  }

  /** @throws Error when the disk is full */
  keepParcel(parcel: Held, sealed: string): void {
    writeWhole(join(this.#sealed, parcel.id), sealed)
    this.keep({ parcels: [...this.#state.parcels, parcel] })
  }

  /** Undefined: the file is gone. */
  findSealed(id: string): string | undefined {
    const path = join(this.#sealed, id)
    return existsSync(path) ? readFileSync(path, 'utf8') : undefined
  }

  /** Deletes the content of every parcel that has arrived or is gone. */
  sweep(): void {
    const kept = new Set(this.#state.parcels.flatMap(({ id, stands }) => (stands === 'arrived' ? [] : id)))
    for (const name of readdirSync(this.#sealed)) if (!kept.has(name)) rmSync(join(this.#sealed, name))
  }
}
