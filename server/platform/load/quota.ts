/** In-flight quota with a total limit and a limit per client, so that no client fills it alone. Excess is rejected immediately. */
import { DomainError } from '../runtime/errors.ts'
import { clientBusyMessage } from './fairQueue.ts'

export class Quota {
  readonly #most: number
  readonly #mostOfOne: number
  readonly #taken = new Map<string, number>()
  #sum = 0

  constructor(maxTotal: number, maxPerClient: number) {
    this.#most = maxTotal
    this.#mostOfOne = maxPerClient
  }

  /**
   * A client that holds nothing may exceed its own limit with one item, which would otherwise be refused for ever.
   * @param clientKey an account, or a network @returns a release function @throws DomainError BUSY
   */
  take(clientKey: string, amount: number): () => void {
    const clientTotal = (this.#taken.get(clientKey) ?? 0) + amount
    if (this.#taken.has(clientKey) && clientTotal > this.#mostOfOne)
      throw new DomainError('BUSY', { retryAfter: 5, sentence: clientBusyMessage })
    if (this.#sum + amount > this.#most) throw new DomainError('BUSY', { retryAfter: 2 })
    this.#sum += amount
    this.#taken.set(clientKey, clientTotal)
    return () => {
      this.#sum -= amount
      const left = (this.#taken.get(clientKey) ?? 0) - amount
      if (left === 0) this.#taken.delete(clientKey)
      else this.#taken.set(clientKey, left)
    }
  }
}
