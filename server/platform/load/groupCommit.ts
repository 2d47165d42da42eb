/** Group commit: calls that arrive while one batch commits form the next. A busy client delays only itself. */
import type { Context } from '../db/context.ts'
import { transactWithRetry } from '../db/transact.ts'
import { isDatabaseUnavailable, type Pool } from '../db/database.ts'
import { DomainError } from '../runtime/errors.ts'
import { RoundRobinQueue } from './fairQueue.ts'

interface PendingCall<In, Out> {
  input: In
  resolve(value: Out): void
  reject(error: unknown): void
}

type BatchHandler<In, Out> = (ctx: Context, inputs: In[]) => Promise<(Out | DomainError)[]>

/** Queue capacity; further calls get BUSY. */
const maxWaiting = 5000
const minCallsForSecondBatch = 12

export class GroupCommit<In, Out> {
  readonly #pool: Pool
  readonly #most: number
  readonly #work: BatchHandler<In, Out>
  readonly #selfOf: (input: In) => string | null
  readonly #waiting = new RoundRobinQueue<PendingCall<In, Out>>(maxWaiting)
  /** Running batches. A second one starts only when enough calls wait, since it halves the batch size. */
  #running = 0

  /**
   * @param maxBatchSize maximum calls per batch
   * @param selfOf the caller's own record; row-level security shows a batch only its callers' own records
   */
  constructor(pool: Pool, maxBatchSize: number, work: BatchHandler<In, Out>, selfOf: (input: In) => string | null) {
    this.#pool = pool
    this.#most = maxBatchSize
    this.#work = work
    this.#selfOf = selfOf
  }

  /** @param clientKey an account or a network @throws DomainError BUSY when the queue is full, or this call's error from `work` */
  add(clientKey: string, input: In): Promise<Out> {
    const promise = new Promise<Out>((resolve, reject) => this.#waiting.add(clientKey, { input, resolve, reject }))
    if (this.#running === 0 || (this.#running === 1 && this.#waiting.length >= minCallsForSecondBatch)) {
      this.#running += 1
      setImmediate(() => void this.#drain())
    }
    return promise
  }

  async #drain(): Promise<void> {
    while (this.#waiting.length > 0) {
      const group = this.#waiting.take(this.#most)
      const settle = await this.#commit(group)
      // Defer the responses, so that PostgreSQL works on the next batch while they are sent.
      if (this.#waiting.length > 0) setImmediate(settle)
      else settle()
    }
    this.#running -= 1
  }

  /**
   * Commits a batch. On failure, retries each call alone so that one bad call cannot fail the others.
   * @returns a function that settles each call's promise
   */
  async #commit(group: PendingCall<In, Out>[]): Promise<() => void> {
    try {
      const outcomes = await this.#attempt(group.map((w) => w.input))
      return () =>
        group.forEach((waiting, i) => {
          const outcome = outcomes[i]
          if (outcome instanceof DomainError) waiting.reject(outcome)
          else waiting.resolve(outcome as Out)
        })
    } catch (error) {
      if (group.length === 1 || isDatabaseUnavailable(error)) return () => group.forEach((waiting) => waiting.reject(error))
      for (const waiting of group) (await this.#commit([waiting]))()
      return () => {}
    }
  }

  #attempt(inputs: In[]): Promise<(Out | DomainError)[]> {
    const selves = inputs.flatMap((input) => this.#selfOf(input) ?? [])
    return transactWithRetry(
      this.#pool,
      async (ctx) => {
        const outcomes = await this.#work(ctx, inputs)
        if (outcomes.length !== inputs.length) throw new Error('a batch handler must return one result per call')
        return outcomes
      },
      { selves, planned: 'once' },
    )
  }
}
