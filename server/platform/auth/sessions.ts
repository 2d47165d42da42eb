/**
 * Looks up sessions by cookie and device, with a ten-second cache. Cache misses are batched, so a thousand users opening the app in the
 * same second cause only a few queries.
 */
import { GroupCommit } from '../load/groupCommit.ts'
import type { Account } from '../db/caller.ts'
import type { Pool } from '../db/database.ts'
import type { SessionLookup, Identity } from './identity.ts'

const cacheMilliseconds = 10_000
const maxCacheEntries = 20_000
/** Maximum lookups per transaction. */
const maxBatchSize = 200

export class Sessions {
  readonly #identity: Identity
  readonly #listeners = new Set<(accountId?: string) => void>()
  readonly #batch: GroupCommit<SessionLookup, Account | undefined>
  readonly #kept = new Map<string, { account: Account; until: number }>()
  readonly #asking = new Map<string, Promise<Account | undefined>>()
  /** Cache generation: a lookup that started before `forget` is not cached after it. */
  #age = 0

  constructor(pool: Pool, identity: Identity) {
    this.#identity = identity
    this.#batch = new GroupCommit(
      pool,
      maxBatchSize,
      (ctx, input) => identity.recognise(ctx, input),
      () => null,
    )
  }

  /** Did this installation issue the token? */
  isOurs(token: string): boolean {
    return this.#identity.accountOf(token) !== undefined
  }

  /** The account of this token on this device, or undefined. A revocation elsewhere is seen within ten seconds. */
  async recognise(token: string, deviceId: string): Promise<Account | undefined> {
    const key = `${deviceId}:${token}`
    const cached = this.#kept.get(key)
    if (cached !== undefined && cached.until > Date.now()) return cached.account
    const pending = this.#asking.get(key)
    if (pending !== undefined) return pending
    // Reject a forged token without a query: a database row alone must not create a session.
    const accountId = this.#identity.accountOf(token)
    return accountId === undefined ? undefined : this.#ask(key, { token, accountId, deviceId })
  }

  #ask(key: string, input: SessionLookup): Promise<Account | undefined> {
    const generation = this.#age
    const pending = this.#batch
      .add(input.accountId, input)
      .then((account) => {
        if (account !== undefined && generation === this.#age) {
          this.#makeRoom()
          this.#kept.delete(key)
          this.#kept.set(key, { account, until: Date.now() + cacheMilliseconds })
        }
        return account
      })
      .finally(() => {
        if (this.#asking.get(key) === pending) this.#asking.delete(key)
      })
    this.#asking.set(key, pending)
    return pending
  }

  /** Evicts the oldest entries, which have expired or soon will. */
  #makeRoom(): void {
    const now = Date.now()
    for (const [key, { until }] of this.#kept) {
      if (until > now && this.#kept.size < maxCacheEntries) return
      this.#kept.delete(key)
    }
  }

  /** Invalidates one account in this process (sign-out, revocation, changed posts), or all accounts when nodes change. */
  forget(accountId?: string): void {
    this.#age += 1
    this.#asking.clear()
    if (accountId === undefined) this.#kept.clear()
    else for (const [key, { account }] of this.#kept) if (account.id === accountId) this.#kept.delete(key)
    for (const listener of this.#listeners) listener(accountId)
  }

  /**
   * Calls the listener when sessions or posts change in this process, with the account id, or undefined for all accounts.
   * @returns an unsubscribe function
   */
  onChange(listener: (accountId?: string) => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }
}
