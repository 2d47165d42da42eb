/**
 * At-least-once delivery of video events. Each stay or recording has a note file, which is touched while it runs and deleted after its end
 * event is delivered. A stale note means that a process died or a listener failed, and any process that finds it delivers the event.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { readdir, rm, stat, utimes } from 'node:fs/promises'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import type { Logger } from 'pino'
import type { VideoEvent } from './engine.ts'
import type { WebmResult } from './media/webm.ts'
import { readJson, ignoreMissingFile, writeJson } from './roomStore.ts'

export type LeaveReason = Extract<VideoEvent, { type: 'left' }>['why']

/** A stay or recording part whose end event is not yet delivered. Times are epoch milliseconds. */
export interface PendingNote {
  of: 'stay' | 'part'
  id: string
  room: string
  person: string
  since: number
  basis?: string | undefined
  end?: { at: number; why: LeaveReason }
}

export const touchMilliseconds = 5000
const staleAfterMs = 30_000

export class PendingEvents {
  readonly listeners = new Set<(event: VideoEvent) => Promise<void>>()
  readonly #folder: string
  readonly #log: Logger
  readonly #mine = new Set<string>()
  /** Separate queues, so that join and leave events do not wait for a recording to be converted. */
  readonly #last = { stay: Promise.resolve(), part: Promise.resolve() }
  /** Runs listeners outside the transaction of the caller that closed the room. */
  readonly #apart = AsyncLocalStorage.snapshot()
  #hasStopped = false

  constructor(folder: string, log: Logger) {
    this.#folder = folder
    this.#log = log
  }

  #path(id: string, kind: 'json' | 'tape' | 'webm'): string {
    return join(this.#folder, `${id}.${kind}`)
  }

  tapeOf({ id }: PendingNote): string {
    return this.#path(id, 'tape')
  }

  #inTurn(of: PendingNote['of'], work: () => Promise<void>): void {
    this.#last[of] = this.#last[of]
      .then(() => this.#apart(work))
      .catch((error: unknown) => this.#log.error({ error }, 'failed to deliver a video room event'))
  }

  async #write(note: PendingNote): Promise<void> {
    await writeJson(this.#path(note.id, 'json'), note)
    await this.#touch(note.id)
  }

  /** Sets the note's modification time from the app's clock. */
  #touch(id: string): Promise<void> {
    return utimes(this.#path(id, 'json'), new Date(), new Date()).catch(ignoreMissingFile)
  }

  begin(note: PendingNote): void {
    if (this.#mine.size === 0) mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
    this.#mine.add(note.id)
    this.#inTurn('stay', () => this.#write(note))
    const { id, room, person, since } = note
    if (note.of === 'stay') this.#inTurn('stay', () => this.#tell({ type: 'joined', id, room, person, at: new Date(since) }))
  }

  /** @param written for a recording: resolves when its tape is complete */
  end(note: PendingNote, end: NonNullable<PendingNote['end']>, written?: Promise<void>): void {
    const { id, room, person, since } = note
    // The stay may have begun on another machine.
    if (this.#mine.size === 0) mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
    this.#mine.add(id)
    this.#inTurn('stay', () => this.#write({ ...note, end }))
    const noted = this.#last.stay
    this.#inTurn(note.of, async () => {
      try {
        await Promise.all([noted, written])
        if (note.of === 'part' && this.#hasStopped) return
        if (note.of === 'part') await this.#tellPart(note)
        else
          await this.#tell({
            type: 'left',
            id,
            room,
            person,
            joinedAt: new Date(since),
            at: new Date(Math.max(since, end.at)),
            why: end.why,
          })
        for (const kind of ['webm', 'tape', 'json'] as const) await rm(this.#path(id, kind), { force: true })
      } finally {
        this.#mine.delete(id)
      }
    })
  }

  async #tellPart({ id, room, person, since }: PendingNote): Promise<void> {
    const [tape, path] = [this.#path(id, 'tape'), this.#path(id, 'webm')]
    if ((await stat(tape).catch(ignoreMissingFile)) === undefined) return
    const worker = new Worker(new URL('media/webm.ts', import.meta.url), { workerData: { tape, path }, execArgv: [] })
    const [{ seconds, hasPicture }] = (await once(worker, 'message')) as [WebmResult]
    const { size: bytes } = await stat(path)
    const mediaType = hasPicture ? 'video/webm' : 'audio/webm'
    await this.#tell({ type: 'recorded', id, room, person, startedAt: new Date(since), seconds, path, bytes, mediaType })
  }

  async #tell(event: VideoEvent): Promise<void> {
    for (const listener of this.listeners) await listener(event)
  }

  /** Reads the notes of all processes, with their modification times. */
  async #notes(excludedIds?: ReadonlySet<string>): Promise<{ note: PendingNote; touchedAt: number }[]> {
    const names = (await readdir(this.#folder).catch(ignoreMissingFile)) ?? []
    const found = []
    for (const name of names) {
      if (!name.endsWith('.json') || excludedIds?.has(name.slice(0, -5)) === true) continue
      const path = join(this.#folder, name)
      const [note, file] = await Promise.all([readJson<PendingNote>(path), stat(path).catch(ignoreMissingFile)])
      if (note !== undefined && file !== undefined) found.push({ note, touchedAt: Math.round(file.mtimeMs) })
    }
    return found
  }

  /** Lists the active stays of all processes. */
  async stays(): Promise<PendingNote[]> {
    const all = await this.#notes()
    return all.flatMap(({ note, touchedAt }) =>
      note.of === 'stay' && note.end === undefined && (this.#mine.has(note.id) || Date.now() - touchedAt < staleAfterMs) ? note : [],
    )
  }

  /** Touches this process's notes, and delivers the events of stale ones. */
  async keep(): Promise<void> {
    await Promise.all([...this.#mine].map((id) => this.#touch(id)))
    for (const { note, touchedAt } of await this.#notes(this.#mine))
      if (Date.now() - touchedAt > staleAfterMs && !this.#mine.has(note.id) && !this.#hasStopped)
        this.end(note, note.end ?? { at: touchedAt, why: 'lost' })
  }

  /** Waits for leave events to be delivered. Recordings are left for the next start. */
  async stop(): Promise<void> {
    this.#hasStopped = true
    await Promise.all(Object.values(this.#last))
  }
}
