/**
 * Looks up sessions by cookie and device, with a ten-second cache. Cache misses are batched, so a thousand users opening the app in the
 * same second cause only a few queries.
 */
import { Batch } from '../load/groupCommit.ts'
import type { Account } from '../db/caller.ts'
import type { Pool } from '../db/database.ts'
import type { Asked, Identity } from './identity.ts'

const keepMilliseconds = 10_000
const most = 20_000
/** Maximum lookups per transaction. */
const together = 200

export class Sessions {
  readonly #identity: Identity
  readonly #listeners = new Set<(accountId?: string) => void>()
  readonly #batch: Batch<Asked, Account | undefined>
  readonly #kept = new Map<string, { account: Account; until: number }>()
  readonly #asking = new Map<string, Promise<Account | undefined>>()
  /** Cache generation: a lookup that started before `forget` is not cached after it. */
  #age = 0

  constructor(pool: Pool, identity: Identity) {
    this.#identity = identity
    this.#batch = new Batch(
      pool,
      together,
      (ctx, asked) => identity.recognise(ctx, asked),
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
    const kept = this.#kept.get(key)
    if (kept !== undefined && kept.until > Date.now()) return kept.account
    const asking = this.#asking.get(key)
    if (asking !== undefined) return asking
    // Reject a forged token without a query: a database row alone must not create a session.
    const accountId = this.#identity.accountOf(token)
    return accountId === undefined ? undefined : this.#ask(key, { token, accountId, deviceId })
  }

  #ask(key: string, asked: Asked): Promise<Account | undefined> {
    const age = this.#age
    const asking = this.#batch
      .add(asked.accountId, asked)
      .then((account) => {
        if (account !== undefined && age === this.#age) {
          this.#makeRoom()
          this.#kept.delete(key)
          this.#kept.set(key, { account, until: Date.now() + keepMilliseconds })
        }
        return account
      })
      .finally(() => {
        if (this.#asking.get(key) === asking) this.#asking.delete(key)
      })
    this.#asking.set(key, asking)
    return asking
  }

  /** Evicts the oldest entries, which have expired or soon will. */
  #makeRoom(): void {
    const now = Date.now()
    for (const [key, { until }] of this.#kept) {
      if (until > now && this.#kept.size < most) return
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
