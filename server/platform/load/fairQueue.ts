/**
 * Concurrency limiter with a bounded queue; overflow gets BUSY. Clients are served round-robin, so a busy client delays only itself and
 * cannot fill the queue.
 */
import { DomainError } from '../runtime/errors.ts'

export const clientBusyMessage = {
  zh: '您有操作正在处理中，请稍后再试。',
  en: 'Your earlier requests are still being processed. Please wait.',
}

/** Created once, because a flood triggers them hundreds of times a second. */
const clientQueueFullError = new DomainError('BUSY', { retryAfter: 5, sentence: clientBusyMessage })
const queueFullError = new DomainError('BUSY', { retryAfter: 5 })

/** Waiting items, grouped by client. One client may use a quarter of the capacity. */
export class RoundRobinQueue<T> {
  readonly #most: number
  /** In round-robin order. */
  readonly #waiting = new Map<string, T[]>()
  #length = 0

  constructor(limit: number) {
    this.#most = limit
  }

  get length(): number {
    return this.#length
  }

  has(clientKey: string): boolean {
    return this.#waiting.has(clientKey)
  }

  /** The error that `add` would throw for this client, or undefined. */
  refusalOf(clientKey: string): DomainError | undefined {
    if ((this.#waiting.get(clientKey)?.length ?? 0) >= Math.ceil(this.#most / 4)) return clientQueueFullError
    return this.#length >= this.#most ? queueFullError : undefined
  }

  /** @throws DomainError BUSY when too many wait */
  add(clientKey: string, item: T): void {
    const error = this.refusalOf(clientKey)
    if (error !== undefined) throw error
    const items = this.#waiting.get(clientKey)
    if (items === undefined) this.#waiting.set(clientKey, [item])
    else items.push(item)
    this.#length += 1
  }

  /** Takes the next items round-robin. @param limit maximum count @param isReady whether this client may run now */
  take(limit: number, isReady: (clientKey: string) => boolean = () => true): T[] {
    const taken: T[] = []
    if (this.#length === 0) return taken
    // A client that is moved to the end of the map is visited again in the same loop.
    for (const [clientKey, items] of this.#waiting) {
      if (!isReady(clientKey)) continue
      taken.push(items.shift() as T)
      this.#waiting.delete(clientKey)
      if (items.length > 0) this.#waiting.set(clientKey, items)
      if (taken.length === limit) break
    }
    this.#length -= taken.length
    return taken
  }
}

export class FairQueue {
  readonly #atOnce: number
  readonly #mostOfOne: number
  readonly #line: RoundRobinQueue<() => void>
  readonly #working = new Map<string, number>()
  #running = 0

  /** @param maxPerClient concurrent slots per client; default: all but one, which is left for other clients */
  constructor(concurrency: number, maxWaiting: number, maxPerClient = Math.max(1, concurrency - 1)) {
    this.#atOnce = concurrency
    this.#mostOfOne = maxPerClient
    this.#line = new RoundRobinQueue(maxWaiting)
  }

  /** Runs the work when a slot is free. @param clientKey an account or a network @throws DomainError BUSY when the queue is full */
  async run<T>(clientKey: string, work: () => Promise<T>): Promise<T> {
    if (this.#running < this.#atOnce && this.#isReady(clientKey) && !this.#line.has(clientKey)) this.#begin(clientKey)
    else {
      await new Promise<void>((resolve) =>
        this.#line.add(clientKey, () => {
          this.#begin(clientKey)
          resolve()
        }),
      )
    }
    try {
      return await work()
    } finally {
      this.#end(clientKey)
    }
  }

  /** The error for this client if the queue has no room for it, or undefined. */
  refusalOf(clientKey: string): DomainError | undefined {
    return this.#line.refusalOf(clientKey)
  }

  readonly #isReady = (clientKey: string): boolean => (this.#working.get(clientKey) ?? 0) < this.#mostOfOne

  #begin(clientKey: string): void {
    this.#running += 1
    this.#working.set(clientKey, (this.#working.get(clientKey) ?? 0) + 1)
  }

  /** Passes the slot directly to the next eligible client, so that a new arrival cannot jump the queue. */
  #end(clientKey: string): void {
    this.#running -= 1
    const left = (this.#working.get(clientKey) ?? 1) - 1
    if (left === 0) this.#working.delete(clientKey)
    else this.#working.set(clientKey, left)
    while (this.#running < this.#atOnce) {
      const [next] = this.#line.take(1, this.#isReady)
      if (next === undefined) return
      next()
    }
  }
}
