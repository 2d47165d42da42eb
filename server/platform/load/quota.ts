/** In-flight quota with a total limit and a limit per client, so that no client fills it alone. Excess is rejected immediately. */
import { DomainError } from '../runtime/errors.ts'
import { busyYourself } from './fairQueue.ts'

export class Quota {
  readonly #most: number
  readonly #mostOfOne: number
  readonly #taken = new Map<string, number>()
  #sum = 0

  constructor(most: number, mostOfOne: number) {
    this.#most = most
    this.#mostOfOne = mostOfOne
  }

  /** @param who an account, or a network @returns a release function @throws DomainError BUSY */
  take(who: string, amount: number): () => void {
    const own = (this.#taken.get(who) ?? 0) + amount
    if (own > this.#mostOfOne) throw new DomainError('BUSY', { retryAfter: 5, sentence: busyYourself })
    if (this.#sum + amount > this.#most) throw new DomainError('BUSY', { retryAfter: 2 })
    this.#sum += amount
    this.#taken.set(who, own)
    return () => {
      this.#sum -= amount
      const left = (this.#taken.get(who) ?? 0) - amount
      if (left === 0) this.#taken.delete(who)
      else this.#taken.set(who, left)
    }
  }
}
