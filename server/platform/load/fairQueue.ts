/**
 * Taking turns: so many at once, so many waiting, the rest are asked to come back. Whoever asks for much waits behind themselves: turns go round
 * from one to the next, and nobody fills the places of all.
 */
import { DomainError } from '../runtime/errors.ts'

export const busyYourself = {
  zh: '您前面的几项还没有办完，请等它们完成后再继续。',
  en: 'What you asked for before is still being done; wait until it is finished.',
}

/** Made once: in a flood they are said hundreds of times a second. */
const ownAreTaken = new DomainError('BUSY', { retryAfter: 5, sentence: busyYourself })
const allAreTaken = new DomainError('BUSY', { retryAfter: 5 })

/** What waits, by whose it is. A quarter of the places is one's own. */
export class Line<T> {
  readonly #most: number
  /** In the order in which their next turn comes. */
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

  /** Why there is no place for this one; undefined when there is. */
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

  /** The next ones, one of each in turn. @param most so many at most @param isReady may this one have a turn now? */
  take(most: number, isReady: (who: string) => boolean = () => true): T[] {
    const taken: T[] = []
    if (this.#length === 0) return taken
    // Whoever is put behind the others comes up again in the same walk.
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

  /** @param mostOfOne how many of those at once may be of the same one; default: all but one place, which is left to others */
  constructor(atOnce: number, mostWaiting: number, mostOfOne = Math.max(1, atOnce - 1)) {
    this.#atOnce = atOnce
    this.#mostOfOne = mostOfOne
    this.#line = new Line(mostWaiting)
  }

  /** Runs the work when it is its turn. @param who takes the turn: an account, or a network @throws DomainError BUSY when too many wait */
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

  /** Why this one could not even wait now; undefined when they could. */
  refusalOf(who: string): DomainError | undefined {
    return this.#line.refusalOf(who)
  }

  readonly #isReady = (who: string): boolean => (this.#working.get(who) ?? 0) < this.#mostOfOne

  #begin(who: string): void {
    this.#running += 1
    this.#working.set(who, (this.#working.get(who) ?? 0) + 1)
  }

  /** The place passes to the next who may take it, so that no newcomer slips in between. */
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
