/** Holds the analytics answers of the boards, so that a board never waits long for one. An old answer is shown while it is renewed. */
import { notReadyCode } from '#contract/data/analytics'
import type { Answer, Question } from '#contract/data/question'
import { answerQuestion } from '#modules/data/analytics'
import { DomainError, type Node, type RunInTransaction, type Services, transact } from '#platform'

const freshMilliseconds = 120_000
/** While a subject's facts are being built. */
const retryMilliseconds = 2000
const unusedMilliseconds = 30 * 60_000

interface Entry {
  node: Node
  question: Question
  answer?: Answer | null
  dueAt: number
  readAt: number
}

export class AnswerCache {
  readonly #services: Services
  readonly #entries = new Map<string, Entry>()
  readonly #queue = new Set<Entry>()
  #running: Promise<void> | undefined

  constructor(services: Services) {
    this.#services = services
  }

  /**
   * Returns the last answer for a node's subtree, with small groups hidden, and queues the question if it is due.
   * @returns undefined until the first answer; null if the question has none
   */
  peek(node: Node, question: Question): Answer | null | undefined {
    const key = node.path + JSON.stringify(question)
    const entry = this.#entries.get(key) ?? { node, question, dueAt: 0, readAt: 0 }
    this.#entries.set(key, entry)
    entry.readAt = performance.now()
    if (entry.dueAt <= entry.readAt) this.#queue.add(entry)
    return entry.answer
  }

  /** Answers the queued questions one at a time. Call it outside a transaction. @returns undefined if there are none */
  refresh(): Promise<void> | undefined {
    if (this.#queue.size > 0) this.#running ??= this.#drain().finally(() => (this.#running = undefined))
    return this.#running
  }

  async #drain(): Promise<void> {
    for (const [key, { readAt }] of this.#entries) if (readAt < performance.now() - unusedMilliseconds) this.#entries.delete(key)
    for (;;) {
      const queued = [...this.#queue]
      const entry = queued.find(({ answer }) => answer === undefined) ?? queued[0]
      if (entry === undefined) return
      entry.dueAt = performance.now() + (await this.#load(entry))
      this.#queue.delete(entry)
    }
  }

  /** @returns the milliseconds until it is due again */
  async #load(entry: Entry): Promise<number> {
    const { pool, dataDir, files, log } = this.#services
    const within: RunInTransaction = (work) => transact(pool, work)
    try {
      entry.answer = await answerQuestion({ within, dataDir, files, node: entry.node, isPublic: true }, entry.question)
      return freshMilliseconds
    } catch (error) {
      if (error instanceof DomainError && error.code === notReadyCode) return retryMilliseconds
      if (!(error instanceof DomainError)) log.warn({ error }, 'cannot answer the question of a board')
      entry.answer ??= null
      return freshMilliseconds
    }
  }
}
