/** Types for a page's connection to a video room, without any UI. `view` and `subscribe` fit `useSyncExternalStore`. */
import type { Ending, Line, Participant, Shows, Signs } from '#contract/video'

/** A video source (see sources.ts). The connection opens and stops it, and reopens a camera after the phone was locked. */
export interface VideoSource {
  shows: Shows
  open: () => Promise<MediaStreamTrack>
}

/** Audio and video are separate streams, so stalled video never blocks audio. A stream keeps its identity until its track changes. */
export interface RoomParticipant extends Participant {
  isMe: boolean
  /** For an `<audio autoplay>`. Always undefined for the local user. */
  sound: MediaStream | undefined
  /** For a `<video autoplay muted playsinline>`. Undefined if the participant sends no video or the connection is too slow. */
  picture: MediaStream | undefined
}

/** A snapshot of the connection. Each change creates a new object. */
export interface ConnectionSnapshot {
  /** `reconnecting`: the connection was lost and is retried without limit. */
  state: 'connecting' | 'connected' | 'reconnecting' | 'ended'
  /** `refused`: no grant was issued. `left`: `leave` was called. */
  ending: Ending | 'refused' | 'left' | undefined
  /** Participants in join order, including the local user. Empty until admitted, and unchanged while reconnecting. */
  people: RoomParticipant[]
  /** Audio and video do not connect, or have stopped, as on a network that blocks UDP. It stays true through the retries. */
  hasNoMedia: boolean
  /** The other people for whom that is so. */
  withoutMedia: Pick<Participant, 'key' | 'name'>[]
  /** The connection quality: the worse of uplink and downlink. */
  line: Line
}

export interface JoinOptions {
  /** Fetches a new grant for each attempt. Null means access is denied and ends the connection. A rejected promise is retried. */
  grant: () => Promise<string | null>
  /** @param from the sender's key as verified by the server, or null for a message from the server */
  onMessage?: (data: unknown, from: string | null) => void
}

/** Starts muted and without video. Settings can be changed immediately and survive a reconnection. */
export interface Connection {
  view: () => ConnectionSnapshot
  /** @returns a function that unsubscribes */
  subscribe: (changed: () => void) => () => void
  /**
   * Requests the microphone on first unmute.
   * @throws DOMException from `getUserMedia`, in which case the user stays muted
   */
  setMuted: (isMuted: boolean) => Promise<void>
  /**
   * Replaces the video source, or turns video off with null. When screen sharing ends, the previous camera resumes.
   * @throws DOMException from the source
   */
  setPicture: (source: VideoSource | null) => Promise<void>
  /** Replaces all of the user's status flags, such as a raised hand. */
  setSigns: (signs: Signs) => void
  /**
   * Sends JSON to all other current participants. Messages over 2,000 characters or above five per second are dropped.
   * @returns false while disconnected
   */
  say: (data: unknown) => boolean
  /**
   * Selects up to four participants to receive in high resolution. Null, the default, selects screens and documents, and all participants
   * in a room of up to five.
   */
  enlarge: (keys: readonly string[] | null) => void
  /** Leaves the room and releases the camera and microphone. */
  leave: () => void
}
