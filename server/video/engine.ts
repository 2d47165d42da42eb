/** What modules know of video. Who may come in, what is announced and what is kept is their business; this carries sound, pictures and a few words. */
import type { Ending } from '#contract/video'

/** Leave to come into a room. */
export interface Grant {
  room: string
  /** Any key the module knows them by, up to 100 characters; the others see it. Whoever comes in again under it takes the place: a second screen needs its own. */
  person: string
  name: string
  /** False: they only watch and listen, and may still raise a hand. */
  mayPublish: boolean
  /** Their stay ends then at the latest, and the page asks for a new grant. Default: it does not end. */
  until?: Date
  /** What it was given on, such as a session: `list` says it again, so that the module can ask whether that still holds. The page can read it. */
  basis?: string | undefined
}

interface OfPerson {
  room: string
  person: string
  /** A UUID: of one stay in `joined` and `left`, of one part in `recorded`. */
  id: string
}

/** Moments are those of the house's clock. */
export type VideoEvent =
  | (OfPerson & { type: 'joined'; at: Date })
  /** `lost`: the line, the device or one of our processes went; `at` is when they were last heard. It may come without its `joined`. */
  | (OfPerson & { type: 'left'; joinedAt: Date; at: Date; why: Ending | 'left' | 'lost' })
  /**
   * One person's sound and picture from `startedAt` on, without a gap: the moment `m` is at `(m − startedAt) / 1000` seconds in it. A part ends when
   * they leave or are no longer recorded. The file at `path` is deleted once the listener has resolved: keep it by `files.make`.
   */
  | (OfPerson & { type: 'recorded'; startedAt: Date; seconds: number; path: string; bytes: number; mediaType: 'video/webm' | 'audio/webm' })

export interface OpenRoom {
  room: string
  present: { person: string; since: Date; basis: string | undefined }[]
  /** Who is recorded whenever they are there. */
  recorded: string[]
}

/**
 * Every process of the house may call any of this, web or worker, wherever the room is served; open rooms stay open over a restart. Doing something
 * twice is doing it once, and a room that is not open takes no notice. None of it is undone with a transaction: call it by `ctx.after`, or before.
 */
export interface VideoEngine {
  /** Costs nothing until somebody comes in. @param room up to 64 letters, digits, `-` and `_`: a UUID */
  open(room: string): Promise<void>
  /** Everybody is told and leaves, recordings end. */
  close(room: string): Promise<void>
  list(): Promise<OpenRoom[]>
  /** A signed text for `joinRoom` of the page (web/shared/video). It lets in once, within one minute, while the room is open. */
  grant(grant: Grant): string
  /** They are told and leave, and grants given so far let them in no more. A new one does. */
  throwOut(room: string, person: string): Promise<void>
  /** From now on exactly these are recorded, also when they come later or again; an empty list stops it. Who only watches is never recorded. */
  record(room: string, persons: readonly string[]): Promise<void>
  /**
   * Sends JSON of up to 6,000 bytes to whoever is there now; nothing is kept for who is not. @param to only these
   * @throws RangeError when it is larger
   */
  send(room: string, data: unknown, to?: readonly string[]): Promise<void>
  /**
   * Hears what happens, in order; call it in `Module.whileOpen`. `left` and `recorded` come at least once: again when the listener rejects, and after
   * a restart when this process was killed. @returns stops it
   */
  listen(listener: (event: VideoEvent) => Promise<void>): () => void
}
