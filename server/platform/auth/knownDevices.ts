/**
 * Devices on which somebody has signed in before carry a mark of it, a keyed hash that needs no look-up. Strangers who try a number use up the budget
 * of strangers; its owner, on a known device, has one of their own and is let in all the same.
 */
import type { Secrets } from '../runtime/secrets.ts'

export const knownCookie = 'yigongli_known'
/** Numbers that one device remembers, the latest first: a counter is shared by a few. */
const mostNumbers = 6

const markOf = (hash: Buffer) => hash.subarray(0, 18).toString('base64url')

export class KnownDevice {
  readonly #secrets: Secrets
  /** What the device calls itself; empty when it says nothing. */
  readonly id: string
  readonly #marks: readonly string[]

  /** @param id what the device calls itself @param cookie what it carries: its own mark, then one for each number */
  constructor(secrets: Secrets, id: string | undefined, cookie: string | undefined) {
    this.#secrets = secrets
    this.id = id ?? ''
    const marks = (cookie ?? '').split('.').slice(0, mostNumbers + 1)
    this.#marks = this.id !== '' && this.#marksOf('').includes(marks[0] ?? '') ? marks.slice(1) : []
  }

  #marksOf(phone: string): string[] {
    return this.#secrets.lookups('known-device', `${this.id} ${phone}`).map(markOf)
  }

  /** Has anybody signed in here before? */
  get isKnown(): boolean {
    return this.#marks.length > 0
  }

  /** Has the owner of this number? */
  has(phone: string): boolean {
    return this.isKnown && this.#marksOf(phone).some((mark) => this.#marks.includes(mark))
  }

  /** The cookie after the owner of this number has signed in. */
  remember(phone: string): string {
    const [own = '', number = ''] = ['', phone].map((text) => markOf(this.#secrets.lookup('known-device', `${this.id} ${text}`)))
    return [own, number, ...this.#marks.filter((mark) => mark !== number)].slice(0, mostNumbers + 1).join('.')
  }
}
