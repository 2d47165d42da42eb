/**
 * Tells all processes to drop cached sessions, posts and nodes, so that a revocation takes effect everywhere within milliseconds. If a
 * message is lost, the caches still expire after ten seconds.
 */
import { randomUUID } from 'node:crypto'
import type { PubSub } from '../db/pubsub.ts'

/** More ids would approach NOTIFY's limit of 8,000 bytes, so all accounts are dropped instead. */
const maxAccountsPerMessage = 150
const reconnectMilliseconds = 1000
const allAccounts = '*'

export class CacheInvalidation {
  readonly #processId = randomUUID()
  readonly #pubsub: PubSub
  readonly #drop: (accountId?: string) => void
  readonly #unsent = new Set<string>()
  #sending: Promise<void> | undefined
  #reconnectTimer: NodeJS.Timeout | undefined

  /** @param drop clears this process's caches for one account, or all caches */
  constructor(pubsub: PubSub, drop: (accountId?: string) => void) {
    this.#pubsub = pubsub
    this.#drop = drop
  }

  /** Starts receiving, and reconnects after an outage. */
  async start(): Promise<void> {
    this.#reconnectTimer = setInterval(() => void this.#connect(), reconnectMilliseconds).unref()
    await this.#connect()
  }

  async #connect(): Promise<void> {
    const isNew = await this.#pubsub.listen(this.#receive).catch(() => false)
    // Messages may have been missed while there was no connection.
    if (isNew) this.#drop()
  }

  readonly #receive = (text: string): void => {
    const [sender, ...accountIds] = text.split(' ')
    if (sender !== this.#processId) for (const id of accountIds) this.#drop(id === allAccounts ? undefined : id)
  }

  /** Clears this process's caches now, and those of the others soon. Without an id, clears all accounts and nodes. */
  invalidate(accountId?: string): void {
    this.#drop(accountId)
    this.#unsent.add(accountId ?? allAccounts)
    this.#sending ??= this.#send()
  }

  /** Changes made while a message is on its way share the next one. */
  async #send(): Promise<void> {
    while (this.#unsent.size > 0) {
      const ids = this.#unsent.has(allAccounts) || this.#unsent.size > maxAccountsPerMessage ? [allAccounts] : [...this.#unsent]
      this.#unsent.clear()
      await this.#pubsub.say([this.#processId, ...ids].join(' ')).catch(() => {})
    }
    this.#sending = undefined
  }

  /** Sends the remaining messages first, so that a change made by a short command is not missed. */
  async close(): Promise<void> {
    clearInterval(this.#reconnectTimer)
    await this.#sending
    await this.#pubsub.close()
  }
}
