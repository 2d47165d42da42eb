/** Room for what is under way: so much in all, and of that so much for one, so that nobody fills it alone. What finds none is refused at once. */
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

  /** @param who an account, or a network @returns gives it back @throws DomainError BUSY */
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
