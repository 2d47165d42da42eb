/** What a page knows of a video room. No user interface: `view` and `subscribe` fit `useSyncExternalStore`. */
import type { Ending, Line, Participant, Shows, Signs } from '#contract/video'

/** Where a picture comes from (sources.ts). The connection opens it, opens a camera again that a locked phone took away, and stops it. */
export interface Source {
  shows: Shows
  open: () => Promise<MediaStreamTrack>
}

/** Sound and picture come apart, so that a picture that does not come never holds the sound back. Each stays the same object while its track does. */
export interface Person extends Participant {
  isMe: boolean
  /** For an `<audio autoplay>`; never one's own. */
  sound: MediaStream | undefined
  /** For a `<video autoplay muted playsinline>`; undefined while they send none or the line carries none. */
  picture: MediaStream | undefined
}

/** A new object after each change. */
export interface View {
  /** `reconnecting`: it was lost and is being tried again, for as long as it takes. */
  state: 'connecting' | 'connected' | 'reconnecting' | 'ended'
  /** `refused`: there was no grant; `left`: by `leave`. */
  ending: Ending | 'refused' | 'left' | undefined
  /** In the order in which they came, oneself among them; empty until one is let in, and as it was while reconnecting. */
  people: Person[]
  /** The worse of both directions. */
  line: Line
}

export interface JoinOptions {
  /** Fetches a fresh grant, for each attempt. Null: not let in, it ends. When it rejects, it is tried again. */
  grant: () => Promise<string | null>
  /** @param from the key of a participant, as the server knows it; null: the server itself */
  onMessage?: (data: unknown, from: string | null) => void
}

/** It begins muted and without a picture. What is set stays so over a reconnection, and may be set at once. */
export interface Connection {
  view: () => View
  /** @returns stops it */
  subscribe: (changed: () => void) => () => void
  /** The microphone is asked for when it is first needed. @throws DOMException as `getUserMedia` does; it stays muted then */
  setMuted: (isMuted: boolean) => Promise<void>
  /** Replaces the picture; null: none. When a shared screen ends, the camera before it is back. @throws DOMException as the source does */
  setPicture: (source: Source | null) => Promise<void>
  /** Replaces all one's signs. */
  setSigns: (signs: Signs) => void
  /** To all others who are there now: JSON of up to 2,000 characters, five a second; more is dropped. @returns false while there is no line */
  say: (data: unknown) => boolean
  /** Whose pictures are shown large, at most four; the others come small. Null, as at first: screens and documents, and everybody in a room of up to five. */
  enlarge: (keys: readonly string[] | null) => void
  /** Ends it, and gives camera and microphone back. */
  leave: () => void
}
