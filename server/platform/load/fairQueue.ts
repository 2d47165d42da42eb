/**
 * Concurrency limiter with a bounded queue; overflow gets BUSY. Clients are served round-robin, so a busy client delays only itself and
 * cannot fill the queue.
 */
import { DomainError } from '../runtime/errors.ts'

export const busyYourself = {
  zh: '您前面的几项还没有办完，请等它们完成后再继续。',
  en: 'What you asked for before is still being done; wait until it is finished.',
}

/** Created once, because a flood triggers them hundreds of times a second. */
const ownAreTaken = new DomainError('BUSY', { retryAfter: 5, sentence: busyYourself })
const allAreTaken = new DomainError('BUSY', { retryAfter: 5 })

/** Waiting items, grouped by client. One client may use a quarter of the capacity. */
export class Line<T> {
  readonly #most: number
  /** In round-robin order. */
  readonly #waiting = new Map<string, T[]>()
  #length = 0

  constructor(most: number) {
    this.#most = most
  }

  get length(): number {
    return this.#length
  }

  has(who: string): boolean {
    return this.#waiting.has(who)
  }

  /** The error that `add` would throw for this client, or undefined. */
  refusalOf(who: string): DomainError | undefined {
    if ((this.#waiting.get(who)?.length ?? 0) >= Math.ceil(this.#most / 4)) return ownAreTaken
    return this.#length >= this.#most ? allAreTaken : undefined
  }

  /** @throws DomainError BUSY when too many wait */
  add(who: string, what: T): void {
    const refusal = this.refusalOf(who)
    if (refusal !== undefined) throw refusal
    const own = this.#waiting.get(who)
    if (own === undefined) this.#waiting.set(who, [what])
    else own.push(what)
    this.#length += 1
  }

  /** Takes the next items round-robin. @param most maximum count @param isReady whether this client may run now */
  take(most: number, isReady: (who: string) => boolean = () => true): T[] {
    const taken: T[] = []
    if (this.#length === 0) return taken
    // A client that is moved to the end of the map is visited again in the same loop.
    for (const [who, own] of this.#waiting) {
      if (!isReady(who)) continue
      taken.push(own.shift() as T)
      this.#waiting.delete(who)
      if (own.length > 0) this.#waiting.set(who, own)
      if (taken.length === most) break
    }
    this.#length -= taken.length
    return taken
  }
}

export class FairQueue {
  readonly #atOnce: number
  readonly #mostOfOne: number
  readonly #line: Line<() => void>
  readonly #working = new Map<string, number>()
  #running = 0

  /** @param mostOfOne concurrent slots per client; default: all but one, which is left for other clients */
  constructor(atOnce: number, mostWaiting: number, mostOfOne = Math.max(1, atOnce - 1)) {
    this.#atOnce = atOnce
    this.#mostOfOne = mostOfOne
    this.#line = new Line(mostWaiting)
  }

  /** Runs the work when a slot is free. @param who an account or a network @throws DomainError BUSY when the queue is full */
  async run<T>(who: string, work: () => Promise<T>): Promise<T> {
    if (this.#running < this.#atOnce && this.#isReady(who) && !this.#line.has(who)) this.#begin(who)
    else {
      await new Promise<void>((resolve) =>
        this.#line.add(who, () => {
          this.#begin(who)
          resolve()
        }),
      )
    }
    try {
      return await work()
    } finally {
      this.#end(who)
    }
  }

  /** The error for this client if the queue has no room for it, or undefined. */
  refusalOf(who: string): DomainError | undefined {
    return this.#line.refusalOf(who)
  }

  readonly #isReady = (who: string): boolean => (this.#working.get(who) ?? 0) < this.#mostOfOne

  #begin(who: string): void {
    this.#running += 1
    this.#working.set(who, (this.#working.get(who) ?? 0) + 1)
  }

  /** Passes the slot directly to the next eligible client, so that a new arrival cannot jump the queue. */
  #end(who: string): void {
    this.#running -= 1
    const left = (this.#working.get(who) ?? 1) - 1
    if (left === 0) this.#working.delete(who)
    else this.#working.set(who, left)
    while (this.#running < this.#atOnce) {
      const [next] = this.#line.take(1, this.#isReady)
      if (next === undefined) return
      next()
    }
  }
}
