/**
 * `ctx` is the transaction: every handler, projection and job gets one, and no write happens outside it.
 * Events and audit rows are buffered and written in one statement right before the commit.
 */
import { randomUUID } from 'node:crypto'
import type pg from 'pg'
import { type Account, type Caller, type Node, ownRecordIds, type Post, Scope, rowSecuritySettings } from './caller.ts'
import { type RawBuilder, runQuery, batchSocketWrites, sql } from './database.ts'
import { type HookRegistry, processWideHooks } from '../hooks/registry.ts'
import { DomainError } from '../runtime/errors.ts'

/** A domain event, named in the past tense: `module.thing.done`. */
export interface EventInput {
  type: string
  county: string
  /** The node it happened at. */
  nodeId: string
  path: string
  /** The affected record. */
  subjectId: string
  data?: Record<string, unknown>
}

export interface AuditInput {
  operation: string
  county: string
  subjectId: string | null
  /** How many rows came back or were written. */
  rows: number
}

interface HappenedOptions {
  data?: Record<string, unknown>
  person?: string | null
  rows?: number
  /** The actor, when a batch serves several callers. */
  by?: Caller
}

/** Awaited after each statement of low-priority work (../load/lowPriority.ts). */
export type Pause = () => Promise<void> | undefined

interface ContextOptions {
  isPart?: boolean
  plansAnew?: boolean
  pause?: Pause | undefined
  hooks?: HookRegistry | undefined
  /** For a transaction with a snapshot: the SQL that commits it and begins one without. */
  restartSql?: string | undefined
}

export class Context {
  readonly caller: Caller
  readonly now: Date
  /** The hook implementations of the app that this transaction belongs to. */
  readonly hooks: HookRegistry
  readonly #client: pg.ClientBase
  readonly #events: (EventInput & Actor)[] = []
  readonly #audits: (AuditInput & Actor)[] = []
  readonly #after: (() => void)[] = []
  readonly #lasting: RollbackSafeWrite[] = []
  readonly #isPart: boolean
  #pause: Pause | undefined
  /** Is every statement planned for its own values? */
  #plansAnew: boolean
  #restartSql: string | undefined
  #ended = false
  #closing: Promise<void> | undefined

  constructor(client: pg.ClientBase, caller: Caller, now: Date, options: ContextOptions = {}) {
    const { isPart = false, plansAnew = false, pause, hooks, restartSql } = options
    this.#client = client
    this.caller = caller
    this.now = now
    this.hooks = hooks ?? processWideHooks
    this.#isPart = isPart
    this.#plansAnew = plansAnew
    this.#pause = pause
    this.#restartSql = restartSql
  }

  /**
   * Ends the snapshot of a read, so that it can take a lock or update a counter that parallel reads share. Call it before any write.
   * It does nothing in other transactions and inside `as`.
   */
  async endSnapshot(): Promise<void> {
    const restartSql = this.#restartSql
    this.#restartSql = undefined
    if (restartSql === undefined) return
    this.#mustBeOpen()
    // A commit after a failed statement rolls back without an error, so a statement must come first.
    await this.#client.query(`select; ${restartSql}`)
  }

  /**
   * Lets PostgreSQL reuse cached plans, since planning costs as much as execution. Call it when no remaining statement depends on the size
   * of a scope. It has an effect only with `planned: 'each'`.
   */
  keepPlans(): void {
    if (!this.#plansAnew) return
    this.#plansAnew = false
    batchSocketWrites(this.#client)
    // If it fails, so does everything after it.
    this.#client.query('set local plan_cache_mode = auto').catch(() => {})
  }

  /** Disables low-priority pauses. Call it before taking a lock that other requests need, or each would wait for the other. */
  hurry(): void {
    this.#pause = undefined
  }

  /** Rows of a query. */
  query<Row>(query: RawBuilder<Row>): Promise<Row[]> {
    // A forgotten `await` would otherwise run inside another request's transaction.
    if (this.#ended) return Promise.reject(new Error('the transaction of this context has ended'))
    const rows = runQuery(this.#client, query)
    return this.#pause === undefined ? rows : rows.finally(this.#pause)
  }

  /** The first row, or undefined. */
  async find<Row>(query: RawBuilder<Row>): Promise<Row | undefined> {
    return (await this.query(query))[0]
  }

  /** The first row. @throws DomainError NOT_FOUND */
  async get<Row>(query: RawBuilder<Row>): Promise<Row> {
    const row = await this.find(query)
    if (row === undefined) throw new DomainError('NOT_FOUND')
    return row
  }

  /**
   * Runs the final query, sending it with the buffered events and the commit in one round trip. A later throw rolls nothing back, so throw
   * only if its rows show that nothing was written. Inside `as` it is an ordinary query.
   */
  last<Row>(query: RawBuilder<Row>): Promise<Row[]> {
    const rows = this.query(query)
    if (this.#isPart) return rows
    this.end()
    this.#closing = flushAndCommit(this.#client, this)
    this.#closing.catch(() => {})
    return rows
  }

  /** The commit that `last` has sent. */
  get closing(): Promise<void> | undefined {
    return this.#closing
  }

  /** The signed-in person. @throws DomainError NOT_SIGNED_IN */
  get account(): Account {
    if (this.caller.account === null) throw new DomainError('NOT_SIGNED_IN')
    return this.caller.account
  }

  /** The post the person acts in. @throws DomainError NOT_ALLOWED */
  get post(): Post {
    if (this.caller.post === null) throw new DomainError('NOT_ALLOWED')
    return this.caller.post
  }

  /** The subtree in which the caller may act. @throws DomainError NOT_ALLOWED without a post */
  get scope(): Scope {
    return new Scope(this.post.node.path)
  }

  /** Appends an event, written before the commit. `by` names the actor when a batch serves several callers. */
  emit(event: EventInput, by: Caller = this.caller): void {
    this.#mustBeOpen()
    this.#events.push({ ...event, ...actorOf(by) })
  }

  /** Appends an audit row, written before the commit. */
  audit(entry: AuditInput, by: Caller = this.caller): void {
    this.#mustBeOpen()
    this.#audits.push({ ...entry, ...actorOf(by) })
  }

  /**
   * Records an event and an audit row under the same name. Its label is in the contract's `auditNames`.
   *
   *     ctx.happened('plans.kit.published', node, kitId)
   *
   * @param at the record's node, which may differ from the actor's
   * @param options.person the affected person, if not the subject; the row appears in their access log
   * @param options.rows number of rows written; default 1
   */
  happened(type: string, at: Pick<Node, 'id' | 'county' | 'path'>, subjectId: string, options: HappenedOptions = {}): void {
    const { data = {}, person = subjectId, rows = 1, by } = options
    const { id: nodeId, county, path } = at
    this.emit({ type, county, nodeId, path, subjectId, data }, by)
    this.audit({ operation: type, county, subjectId: person, rows }, by)
  }

  /** An event or audit row added after the transaction ends would be lost silently. */
  #mustBeOpen(): void {
    if (this.#ended) throw new Error('the transaction of this context has ended')
  }

  /**
   * Runs `work` in a savepoint as another caller, with that caller's scope and own records. A DomainError rolls back only the savepoint,
   * and this context stays usable.
   * @param now overrides the time, for historical demo data
   * @throws whatever `work` throws; anything but a DomainError aborts the whole transaction
   */
  async as<T>(caller: Caller, work: (nested: Context) => Promise<T>, now = this.now): Promise<T> {
    const nested = new Context(this.#client, caller, now, { isPart: true, pause: this.#pause, hooks: this.hooks })
    await this.#client.query(`savepoint part; ${rowSecuritySettings(caller, ownRecordIds(caller))}`)
    try {
      const result = await work(nested)
      nested.end()
      await this.#client.query(`release savepoint part; ${rowSecuritySettings(this.caller, ownRecordIds(this.caller))}`)
      this.#events.push(...nested.#events)
      this.#audits.push(...nested.#audits)
      this.#after.push(...nested.#after)
      return result
    } catch (error) {
      nested.end()
      // Rolling back to the savepoint also restores the row-level security settings.
      if (error instanceof DomainError) {
        await this.#client.query('rollback to savepoint part; release savepoint part')
        await this.doLasting(nested)
      }
      throw error
    }
  }

  /** Calls the listener after commit, never after rollback. Use it to update in-process state such as caches. */
  after(listener: () => void): void {
    this.#after.push(listener)
  }

  /**
   * Registers a write that must survive a DomainError, such as an attempt counter or the audit row of an out-of-scope access. It runs
   * separately after the rollback, and is not called on success.
   */
  writeDespiteRollback(write: RollbackSafeWrite): void {
    this.#lasting.push(write)
  }

  /** @deprecated Use `writeDespiteRollback`. */
  evenIfRefused(write: RollbackSafeWrite): void {
    this.writeDespiteRollback(write)
  }

  /** Runs the `writeDespiteRollback` writes of a rolled-back context in this one. */
  async doLasting(rolledBack: Context): Promise<void> {
    for (const write of rolledBack.#lasting) {
      await write(this)
      this.#lasting.push(write)
    }
  }

  get hasLasting(): boolean {
    return this.#lasting.length > 0
  }

  get wrote(): boolean {
    return this.#events.length > 0 || this.#audits.length > 0
  }

  get emitted(): boolean {
    return this.#events.length > 0
  }

  /** No query may use this context any more. */
  end(): void {
    this.#ended = true
  }

  /** Calls the after-commit listeners. */
  committed(): void {
    for (const listener of this.#after) listener()
    if (this.emitted) for (const listener of commitListeners) listener()
  }

  /**
   * Writes all events and audit rows in one statement. A trigger could drop audit rows and leave the action without a trace. The commit is
   * already pipelined, so the statement itself must fail: it divides by zero if any row is missing.
   */
  flush(): Promise<unknown> {
    this.keepPlans()
    const e = this.#events
    const a = this.#audits
    // Reads write only audit rows; omitting the event insert halves their cost.
    const events =
      e.length === 0
        ? sql``
        : sql`events as (
        insert into platform.event (county, id, type, node_id, path, subject_id, account_id, post_id, data)
        select * from unnest(
          ${e.map((x) => x.county)}::text[], ${e.map(uuidV7)}::uuid[], ${e.map((x) => x.type)}::text[],
          ${e.map((x) => x.nodeId)}::uuid[], ${e.map((x) => x.path)}::text[], ${e.map((x) => x.subjectId)}::uuid[],
          ${e.map((x) => x.accountId)}::uuid[], ${e.map((x) => x.postId)}::uuid[], ${e.map((x) => JSON.stringify(x.data ?? {}))}::jsonb[])),`
    return runQuery(
      this.#client,
      sql`with ${events} audits as (
        insert into platform.audit (county, id, operation, account_id, actor_name, post_id, post_role, purpose, subject_id, row_count, post_node_id)
        select * from unnest(
          ${a.map((x) => x.county)}::text[], ${a.map(uuidV7)}::uuid[], ${a.map((x) => x.operation)}::text[],
          ${a.map((x) => x.accountId)}::uuid[], ${a.map((x) => x.actorName)}::text[], ${a.map((x) => x.postId)}::uuid[],
          ${a.map((x) => x.postRole)}::text[], ${a.map((x) => x.purpose)}::text[], ${a.map((x) => x.subjectId)}::uuid[], ${a.map((x) => x.rows)}::int[],
          ${a.map((x) => x.postNodeId)}::uuid[])
        returning 1)
      select 1 / (count(*) = ${a.length}::int)::int as whole from audits`,
    ).catch((error: unknown) => {
      if ((error as { code?: unknown }).code !== '22012') throw error
      throw new Error('the audit did not take every row, so nothing was committed: run `npm run audit:verify` to find the cause', {
        cause: error,
      })
    })
  }
}

/** UUIDv7 (RFC 9562): rows written together are adjacent in the index, so peak load touches few index pages. */
function uuidV7(): string {
  const time = Date.now().toString(16).padStart(12, '0')
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`
}

type RollbackSafeWrite = (ctx: Context) => void | Promise<unknown>

interface Actor {
  accountId: string | null
  actorName: string
  postId: string | null
  postRole: string | null
  postNodeId: string | null
  purpose: string | null
}

function actorOf(caller: Caller): Actor {
  return {
    accountId: caller.account?.id ?? null,
    actorName: caller.account?.name ?? '系统',
    postId: caller.post?.id ?? null,
    postRole: caller.post?.role ?? null,
    postNodeId: caller.post?.node.id ?? null,
    purpose: caller.purpose,
  }
}

const commitListeners = new Set<() => void>()

/**
 * Calls `listener` after each commit that emitted events in this process, so that subscribers need not wait for their next poll.
 * @returns an unsubscribe function
 */
export function onCommit(listener: () => void): () => void {
  commitListeners.add(listener)
  return () => void commitListeners.delete(listener)
}

/** Writes events and audit rows, then commits. Throws if PostgreSQL turned the commit into a rollback. */
export async function flushAndCommit(client: pg.ClientBase, ctx: Context): Promise<void> {
  const flushed = ctx.wrote ? ctx.flush() : Promise.resolve()
  flushed.catch(() => {})
  batchSocketWrites(client)
  const committed = client.query('commit')
  committed.catch(() => {})
  await flushed
  const { command } = await committed
  if (command !== 'COMMIT') throw new Error(`the transaction ended with ${command}`)
}
