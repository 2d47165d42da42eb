/** Grant tokens, in the format `room.content.signature`. The page parses only the room. */
import { createHmac, timingSafeEqual } from 'node:crypto'
import type { ToPage } from '#contract/video'
import type { Grant } from './engine.ts'

/** A keyed hash that is the same in every process of the app. */
export type Sign = (text: string) => Buffer

/** A token's content. Times are epoch milliseconds. */
export type GrantClaims = Omit<Grant, 'until'> & { issuedAt: number; until?: number | undefined }

export const grantTtlMs = 60_000

/**
 * Validates a room id, which is also used as a folder name.
 * @throws RangeError if it is invalid
 */
export function assertRoomId(room: string): string {
  if (!/^[\w-]{1,64}$/.test(room)) throw new RangeError('a room is named by up to 64 letters, digits, - and _')
  return room
}

export function writeGrant(sign: Sign, { room, person, name, mayPublish, until, basis }: Grant): string {
  if (person === '' || person.length > 100) throw new RangeError('the key of a person has 1 to 100 characters')
  const granted: GrantClaims = { room, person, name: name.slice(0, 200), mayPublish, basis, issuedAt: Date.now(), until: until?.getTime() }
  const text = `${assertRoomId(room)}.${Buffer.from(JSON.stringify(granted)).toString('base64url')}`
  return `${text}.${sign(text).toString('base64url')}`
}

/** Verifies a token. Returns undefined if its signature is wrong or it has expired. */
export function readGrant(sign: Sign, grant: string): GrantClaims | undefined {
  const [room = '', content = '', signature = ''] = grant.split('.')
  const [actual, expected] = [Buffer.from(signature, 'base64url'), sign(`${room}.${content}`)]
  if (actual.length !== expected.length || !timingSafeEqual(actual, expected)) return undefined
  const granted = JSON.parse(Buffer.from(content, 'base64url').toString()) as GrantClaims
  return Date.now() < Math.min(granted.issuedAt + grantTtlMs, granted.until ?? Infinity) ? granted : undefined
}

/** A TURN server, for networks that block outgoing UDP. */
export interface Relay {
  urls: string[]
  secret: string
}

/** Creates TURN credentials valid for one day, in the format of coturn's `use-auth-secret`. */
export function relaysFor(relay: Relay | undefined, seat: string): Extract<ToPage, { type: 'welcome' }>['relays'] {
  if (relay === undefined) return []
  const username = `${Math.floor(Date.now() / 1000) + 86_400}:${seat}`
  return [{ urls: relay.urls, username, credential: createHmac('sha1', relay.secret).update(username).digest('base64') }]
}
