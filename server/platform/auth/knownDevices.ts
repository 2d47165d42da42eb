/**
 * After a sign-in, a device gets a cookie with a MAC that can be checked without a query. Known devices have their own rate limit, so an
 * attacker who uses up a phone number's limit does not lock out its owner.
 */
import type { Secrets } from '../runtime/secrets.ts'

export const knownCookie = 'yigongli_known'
/** Phone numbers per device, latest first. Several people may share a service desk. */
const mostNumbers = 6

const markOf = (hash: Buffer) => hash.subarray(0, 18).toString('base64url')

export class KnownDevice {
  readonly #secrets: Secrets
  /** The id that the device sent; empty if none. */
  readonly id: string
  readonly #marks: readonly string[]

  /** @param id the id that the device sent @param cookie the device's MAC, then one MAC per phone number */
  constructor(secrets: Secrets, id: string | undefined, cookie: string | undefined) {
    this.#secrets = secrets
    this.id = id ?? ''
    const marks = (cookie ?? '').split('.').slice(0, mostNumbers + 1)
    this.#marks = this.id !== '' && this.#marksOf('').includes(marks[0] ?? '') ? marks.slice(1) : []
  }

  #marksOf(phone: string): string[] {
    return this.#secrets.lookups('known-device', `${this.id} ${phone}`).map(markOf)
  }

  /** Has any user signed in on this device before? */
  get isKnown(): boolean {
    return this.#marks.length > 0
  }

  /** Has the owner of this number signed in on this device before? */
  has(phone: string): boolean {
    return this.isKnown && this.#marksOf(phone).some((mark) => this.#marks.includes(mark))
  }

  /** The cookie after the owner of this number has signed in. */
  remember(phone: string): string {
    const [own = '', number = ''] = ['', phone].map((text) => markOf(this.#secrets.lookup('known-device', `${this.id} ${text}`)))
    return [own, number, ...this.#marks.filter((mark) => mark !== number)].slice(0, mostNumbers + 1).join('.')
  }
}
