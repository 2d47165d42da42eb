/**
 * After a sign-in, a device gets a cookie with a MAC that can be checked without a query. Known devices have their own rate limit, so an
 * attacker who uses up a phone number's limit does not lock out its owner.
 */
import type { Secrets } from '../runtime/secrets.ts'

export const knownDeviceCookie = 'yigongli_known'
/** Phone numbers per device, latest first. Several people may share a service desk. */
const maxPhoneNumbers = 6

const encodeMac = (hash: Buffer) => hash.subarray(0, 18).toString('base64url')

export class KnownDevice {
  readonly #secrets: Secrets
  /** The id that the device sent; empty if none. */
  readonly id: string
  readonly #cookie: string
  #checkedMarks: readonly string[] | undefined

  /** @param id the id that the device sent @param cookie the device's MAC, then one MAC per phone number */
  constructor(secrets: Secrets, id: string | undefined, cookie: string | undefined) {
    this.#secrets = secrets
    this.id = id ?? ''
    this.#cookie = cookie ?? ''
  }

  /** The phone numbers' MACs, if the device's own is right. Checked on first use, because most signed-in requests never ask. */
  get #marks(): readonly string[] {
    const macs = this.#cookie.split('.').slice(0, maxPhoneNumbers + 1)
    return (this.#checkedMarks ??= this.id !== '' && this.#marksOf('').includes(macs[0] ?? '') ? macs.slice(1) : [])
  }

  #marksOf(phone: string): string[] {
    return this.#secrets.lookups('known-device', `${this.id} ${phone}`).map(encodeMac)
  }

  /** Has any user signed in on this device before? */
  get isKnown(): boolean {
    return this.#marks.length > 0
  }

  /** Has the owner of this number signed in on this device before? */
  has(phone: string): boolean {
    return this.isKnown && this.#marksOf(phone).some((mac) => this.#marks.includes(mac))
  }

  /** The cookie after the owner of this number has signed in. */
  remember(phone: string): string {
    const [deviceMac = '', phoneMac = ''] = ['', phone].map((text) => encodeMac(this.#secrets.lookup('known-device', `${this.id} ${text}`)))
    return [deviceMac, phoneMac, ...this.#marks.filter((mac) => mac !== phoneMac)].slice(0, maxPhoneNumbers + 1).join('.')
  }
}
