/** What a page and the server say to each other in a video room, as JSON over one WebSocket. Types only: the server judges what comes (server/video). */

/** Why somebody is not in a room any more and does not come back by themselves. */
export type Ending = 'closed' | 'thrownOut' | 'elsewhere' | 'full'

/** What somebody's picture shows. */
export type Shows = 'camera' | 'screen' | 'document'

/** What participants say about themselves and everybody sees, whoever comes later too: a raised hand. At most 1,000 characters as JSON. */
export type Signs = Record<string, string | number | boolean | null>

/** Somebody in a room. Key, name, `mayPublish` and `isRecorded` are the server's word, the rest their own. */
export interface Participant {
  key: string
  name: string
  mayPublish: boolean
  isRecorded: boolean
  /** Also without a microphone. */
  isMuted: boolean
  /** Null: they send no picture. */
  shows: Shows | null
  signs: Signs
}

/** What a line carries: everything, small pictures, or sound alone. */
export type Line = 'good' | 'poor' | 'sound'

/** Which page knocks: its `id` stays over a lost line. One that `isBack` by itself takes the seat from no other page of the same person. */
export interface Knocking {
  id: string
  isBack: boolean
}

export type FromPage =
  /** The first word. The grant is not in the address, which proxies write down. */
  | { type: 'hello'; grant: string; page?: Knocking | undefined }
  | { type: 'pong' }
  /** Offers what goes up: sound, picture and the same picture small, in this order. Once. */
  | { type: 'offer'; sdp: string }
  /** Answers an offer of what comes down. */
  | { type: 'answer'; sdp: string }
  | { type: 'self'; isMuted: boolean; shows: Shows | null; signs: Signs }
  /** Whose pictures are wanted large (null: the server chooses), and what the line down carries. */
  | { type: 'want'; large: string[] | null; line: Line }
  | { type: 'say'; data: unknown }

export type ToPage =
  | { type: 'welcome'; key: string; mayPublish: boolean; relays: { urls: string[]; username: string; credential: string }[] }
  | { type: 'ping' }
  | { type: 'participants'; all: Participant[] }
  | { type: 'answer'; sdp: string }
  /** Whose sound or picture comes down under which `mid`; with an offer when the connection itself changes. */
  | { type: 'down'; sdp?: string; mids: Record<string, string> }
  /** Which of one's own pictures anybody takes; the others need not be made. */
  | { type: 'taken'; large: boolean; small: boolean }
  /** @param from the key of a participant; null: the server */
  | { type: 'message'; from: string | null; data: unknown }
  | { type: 'end'; why: Ending }
