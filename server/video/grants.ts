/** Grants as text: `room.content.signature`. The page reads the room from it, and nothing else. */
import { createHmac, timingSafeEqual } from 'node:crypto'
import type { ToPage } from '#contract/video'
import type { Grant } from './engine.ts'

/** A keyed hash that every process of the house makes alike. */
export type Sign = (text: string) => Buffer

/** Moments in milliseconds. */
export type Granted = Omit<Grant, 'until'> & { issuedAt: number; until?: number | undefined }

export const goodMilliseconds = 60_000

/** @throws RangeError when it is not the name of a room; it names a folder too */
export function mustBeRoom(room: string): string {
  if (!/^[\w-]{1,64}$/.test(room)) throw new RangeError('a room is named by up to 64 letters, digits, - and _')
  return room
}

export function writeGrant(sign: Sign, { room, person, name, mayPublish, until, basis }: Grant): string {
  if (person === '' || person.length > 100) throw new RangeError('the key of a person has 1 to 100 characters')
  const granted: Granted = { room, person, name: name.slice(0, 200), mayPublish, basis, issuedAt: Date.now(), until: until?.getTime() }
  const text = `${mustBeRoom(room)}.${Buffer.from(JSON.stringify(granted)).toString('base64url')}`
  return `${text}.${sign(text).toString('base64url')}`
}

/** Undefined: not ours, or no longer good. */
export function readGrant(sign: Sign, grant: string): Granted | undefined {
  const [room = '', content = '', signature = ''] = grant.split('.')
  const [given, right] = [Buffer.from(signature, 'base64url'), sign(`${room}.${content}`)]
  if (given.length !== right.length || !timingSafeEqual(given, right)) return undefined
  const granted = JSON.parse(Buffer.from(content, 'base64url').toString()) as Granted
  return Date.now() < Math.min(granted.issuedAt + goodMilliseconds, granted.until ?? Infinity) ? granted : undefined
}

/** A TURN server, for pages in networks that let no UDP out. */
export interface Relay {
  urls: string[]
  secret: string
}

/** Lets a seat use the relay for a day, as coturn's `use-auth-secret` reads it. */
export function relaysFor(relay: Relay | undefined, seat: string): Extract<ToPage, { type: 'welcome' }>['relays'] {
  if (relay === undefined) return []
  const username = `${Math.floor(Date.now() / 1000) + 86_400}:${seat}`
  return [{ urls: relay.urls, username, credential: createHmac('sha1', relay.secret).update(username).digest('base64') }]
}
