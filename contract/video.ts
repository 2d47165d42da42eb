/**
 * Signalling messages between a page and the server in a video room, sent as JSON over one WebSocket. Types only; server/video validates
 * incoming messages.
 */

/** The reason why a participant was disconnected and must not reconnect automatically. */
export type Ending = 'closed' | 'thrownOut' | 'elsewhere' | 'full'

/** The source of a participant's video. */
export type Shows = 'camera' | 'screen' | 'document'

/** State that a participant shares with the room, including late joiners, such as a raised hand. At most 1,000 characters as JSON. */
export type Signs = Record<string, string | number | boolean | null>

/** The server sets `key`, `name`, `mayPublish` and `isRecorded`. The participant reports the other fields. */
export interface Participant {
  key: string
  name: string
  mayPublish: boolean
  isRecorded: boolean
  /** Also true without a microphone. */
  isMuted: boolean
  /** Null if the participant sends no video. */
  shows: Shows | null
  signs: Signs
}

/** Connection quality: full video, small video, or audio only. */
export type Line = 'good' | 'poor' | 'sound'

/**
 * Identifies the connecting page; `id` survives a lost connection. A page that reconnects automatically (`isBack`) does not displace
 * another page of the same user. A page that may publish is present only once its uplink has connected.
 */
export interface Knocking {
  id: string
  isBack: boolean
}

export type FromPage =
  /** The first message. The grant is sent here because proxies log URLs. */
  | { type: 'hello'; grant: string; page?: Knocking | undefined }
  | { type: 'pong' }
  /** The uplink offer, sent once: audio, video and low-resolution video, in this order. */
  | { type: 'offer'; sdp: string }
  /** The answer to a downlink offer. */
  | { type: 'answer'; sdp: string }
  | { type: 'self'; isMuted: boolean; shows: Shows | null; signs: Signs }
  /** The participants to receive in high resolution (null lets the server choose), and the downlink quality. */
  | { type: 'want'; large: string[] | null; line: Line }
  | { type: 'say'; data: unknown }
  /** Whether the page has found that its audio and video do not connect, or have stopped. */
  | { type: 'media'; hasNoMedia: boolean }

export type ToPage =
  | { type: 'welcome'; key: string; mayPublish: boolean; relays: { urls: string[]; username: string; credential: string }[] }
  | { type: 'ping' }
  /** `all` has those who are present, and the receiver. `withoutMedia` has those whose audio and video do not get through. */
  | { type: 'participants'; all: Participant[]; withoutMedia?: Pick<Participant, 'key' | 'name'>[] }
  | { type: 'answer'; sdp: string }
  /** Maps each downlink `mid` to its participant. Includes an offer when the connection must be renegotiated. */
  | { type: 'down'; sdp?: string; mids: Record<string, string> }
  /** Which of the page's video sizes have a receiver. The others need not be encoded. */
  | { type: 'taken'; large: boolean; small: boolean }
  /** @param from the sender's participant key; null for the server */
  | { type: 'message'; from: string | null; data: unknown }
  | { type: 'end'; why: Ending }
